package io.bourse.simulator.custody;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.bank.BankLedger;
import io.bourse.gateway.business.bank.StatementImport;
import io.bourse.gateway.business.sheets.Source;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.simulator.host.Scheduler;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * An operator who reads overlapping bank statements, and tries to credit any booking to anybody. Faults and restores interrupt
 * that at any point. No payment may be credited twice, and none that the bank has taken back. All methods block.
 */
final class StatementDesk {
    private static final String NAME = "statements";
    private static final UUID CLERK_ID = new UUID(3, 0);
    private static final List<UUID> CUSTOMER_IDS = List.of(new UUID(3, 1), new UUID(3, 2));
    private static final LocalDate FIRST_DAY = LocalDate.of(2020, 1, 1);
    /** Each day has two equal payments of this amount, and a larger one that is recalled. */
    private static final long AMOUNT = 10;
    private static final long RECALLED = 1_000_000;
    private static final int DAYS = 6;

    private final Set<Integer> shownDays = new HashSet<>();
    private final World world;
    private final Scheduler scheduler;
    private Asset asset;

    private enum Action { READ, CREDIT, DECIDE, FORGET }

    private record File(String text) implements Source {
        @Override
        public InputStream open() {
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void print(final String line) {
            // The operator reads no notes.
        }
    }

    StatementDesk(final World world) {
        this.world = world;
        scheduler = world.scheduler;
    }

    void setUp() {
        final Registry registry = world.exchange().registry();
        final long assetId = RequestErrors.awaitOk(world.exchange().requests().operator().defineAsset("JPY", 0)).subjectId();
        asset = new Asset((int) assetId, "JPY", 0);
        registry.execute(new Command.SetBankTerms(asset.assetId(), new Row.BankTerms("JPY", "Exchange", "1", "", "", 0, 1, 0)));
        registry.execute(new Command.CreateUser(CLERK_ID, NAME, NAME, "hash", "OPERATOR", false, null));
        CUSTOMER_IDS.forEach(id -> registry.execute(new Command.CreateUser(id, null, null, null, Row.User.TRADER, false, null)));
    }

    void act() {
        check();
        final Registry registry = world.exchange().registry();
        final List<Booking> bookings = registry.list(Booking.class, Index.BOOKING.path(asset.symbol()));
        final Action action = bookings.isEmpty() ? Action.READ : scheduler.pick(List.of(Action.values()));
        scheduler.trace().note(NAME, "the operator tries " + action);
        switch (action) {
            case READ -> read(registry);
            case FORGET -> registry.execute(new Command.ForgetBankDay(asset.assetId(), scheduler.pick(bookings).day()));
            case CREDIT -> credit(registry, scheduler.pick(bookings));
            case DECIDE -> decide(registry, scheduler.pick(bookings));
            default -> throw new IllegalArgumentException(action.name());
        }
        scheduler.trace().count("request statement " + action);
    }

    private void read(final Registry registry) {
        final StringBuilder text = new StringBuilder("Day,Amount,Payer,Reference,Balance\n");
        final int first = scheduler.random().nextInt(DAYS);
        final String remark = scheduler.pick(List.of("top up", "SVWZ+top up"));
        long balance = 2 * AMOUNT * first;
        for (int day = first; day < Math.min(DAYS, first + 2); day++) {
            shownDays.add(day);
            for (final long amount : List.of(AMOUNT, RECALLED, AMOUNT, -RECALLED)) {
                balance += amount;
                text.append("%s,%s,%s,%s,%s\n".formatted(FIRST_DAY.plusDays(day), amount, Math.abs(amount), remark, balance));
            }
        }
        final Spellings spellings = new Spellings();
        spellings.columns = List.of("date=Day");
        new StatementImport(registry, asset, new File(text.toString()), spellings).store(_ -> Map.of());
    }

    private void credit(final Registry registry, final Booking booking) {
        registry.execute(new Command.Pay(IdempotencyIds.of(Command.Pay.kind(false), asset.symbol(), booking.reference()), false,
            scheduler.pick(CUSTOMER_IDS), asset.assetId(), Math.abs(booking.amount()), booking.reference(), booking.reference(),
            CLERK_ID));
    }

    private void decide(final Registry registry, final Booking booking) {
        final boolean isRecall = booking.amount() < 0;
        registry.execute(new Command.DecideBooking(asset.assetId(), booking.reference(),
            isRecall ? Outcome.SENT_BACK : scheduler.pick(List.of(Outcome.OPEN, Outcome.OWN)), null,
            isRecall ? booking.reference().replace("_-", "_") : null));
    }

    private void check() {
        long credited = 0;
        for (final UUID id : CUSTOMER_IDS) {
            final long accountId = world.exchange().users().user(id).orElseThrow().accountId();
            credited += world.exchange().requests().balances(accountId).join().of(asset.assetId()).available();
        }
        final BankLedger bank = BankLedger.read(world.exchange().registry(), asset);
        final long stayed = 2 * AMOUNT * shownDays.size();
        if (credited > stayed || bank.balance() > 2 * AMOUNT * DAYS) {
            scheduler.trace().violation(NAME, "Customers have " + credited + " of " + stayed + ", and the books say " + bank);
        }
    }
}
