package io.bourse.simulator.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Command.Block.Kind;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.schema.ResultCode;
import io.bourse.simulator.host.JdkCalls;
import io.bourse.simulator.host.Scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.identity.Access.WITHDRAW;

/**
 * An imported customer whose money moves through a bank. Requests come in any order and are repeated, and the bank pays every
 * file that it gets. All methods block.
 */
final class BankDesk {
    private static final String ASSET = "EUR";
    private static final String NAME = "imported";
    private static final long IMPORTED = 1_000_000;
    private static final int BATCH_NAMES = 3;
    private static final UUID USER_ID = new UUID(2, 1);
    private static final UUID FIRST_ID = new UUID(2, 2);

    /** The batch in which the bank has got each withdrawal, unless it has returned it. */
    private final Map<Long, String> atBank = new TreeMap<>();
    private final List<Long> requested = new ArrayList<>();
    private final World world;
    private final Scheduler scheduler;
    private int assetId;
    private int attempt;
    private boolean mayBeBlocked;

    private enum Action {
        IMPORT, UNDO, LOG_IN, SET_TERMS, WITHDRAW, CANCEL, EXPORT, SETTLE, SETTLE_BATCH, REJECT, RETURN, DISPUTE, BLOCK
    }

    BankDesk(final World world) {
        this.world = world;
        scheduler = world.scheduler;
    }

    void setUp() {
        assetId = (int) RequestErrors.awaitOk(world.exchange().requests().operator().defineAsset(ASSET, 2)).subjectId();
        world.exchange().registry().execute(new Command.SetLimit(assetId, null, IMPORTED, IMPORTED, null));
        List.of(Action.SET_TERMS, Action.IMPORT, Action.UNDO, Action.IMPORT).forEach(this::take);
    }

    void act() {
        // A block whose end was interrupted must not stop all later requests.
        if (mayBeBlocked) {
            block(Kind.NONE);
        }
        check();
        final Action action = scheduler.chance(0.2) ? Action.WITHDRAW : scheduler.pick(List.of(Action.values()));
        scheduler.trace().note(NAME, "the bank desk tries " + action);
        take(action);
        scheduler.trace().count("request bank " + action);
    }

    private void take(final Action action) {
        final Registry registry = world.exchange().registry();
        final long id = requested.isEmpty() ? 0 : scheduler.pick(requested.reversed().stream().limit(4).toList());
        switch (action) {
            case IMPORT -> {
                registry.execute(new Command.ImportLevel(1));
                registry.executeUnless(Refusal.USERNAME_TAKEN, new Command.ImportUser(
                    new Command.CreateUser(USER_ID, NAME, NAME, "former", Row.User.TRADER, false, null), 1, false, "7"));
                registry.execute(balance(attempt));
                registry.executeUnless(Refusal.NOT_DUE, balance(scheduler.random().nextInt(attempt + 2)));
            }
            case UNDO -> {
                registry.execute(new Command.UndoBalanceImport(balance(attempt)));
                attempt++;
                registry.execute(new Command.UndoUserImport(USER_ID));
            }
            case LOG_IN -> {
                registry.executeUnless(Refusal.USED, new Command.RehashPassword(USER_ID, "former", "present"));
                registry.execute(new Command.SetPreference(new Row.Preference(USER_ID, Row.Preference.Language.DE)));
            }
            case SET_TERMS -> registry.execute(new Command.SetBank(new Command.SetBankTerms(assetId,
                new Row.BankTerms(ASSET, "Exchange", "1", "", "", 0, 100, scheduler.random().nextInt(100))),
                new Row.PostalAddress(ASSET, "Street", "", "", "Town", "DE")));
            case WITHDRAW -> withdraw(registry);
            case CANCEL -> registry.execute(new Command.CancelWithdrawal(USER_ID, id));
            case EXPORT -> export(registry, batch());
            case SETTLE_BATCH -> settle(registry, batch(), id);
            case BLOCK -> tryWhileBlocked(registry, id);
            case SETTLE -> registry.execute(new Command.Strictly(new Command.Finish(id, true, false, "reference")));
            case REJECT -> registry.execute(new Command.Strictly(new Command.Reject(id, "one operator")));
            case DISPUTE -> dispute(registry, id);
            case RETURN -> {
                atBank.put(id, Row.Payout.NO_BATCH);
                registry.execute(new Command.Reject(id, "two operators"));
            }
            default -> throw new IllegalArgumentException(action.name());
        }
    }

    private Command.ImportBalance balance(final int number) {
        return new Command.ImportBalance(FIRST_ID, number, USER_ID, assetId, IMPORTED);
    }

    private void withdraw(final Registry registry) {
        final long addressId = registry.get(Row.Address.class, Index.ADDRESS.path(USER_ID)).map(Row.Address::addressId)
            .orElseGet(() -> registry.execute(new Command.AddAddress(USER_ID, assetId, "2", "", 0)).id());
        final long feeMax = scheduler.random().nextInt(50, 150);
        final long id = registry.execute(new Command.WithdrawAtFee(new Command.Withdraw(
            JdkCalls.randomUUID(), USER_ID, assetId, scheduler.random().nextInt(1, 1_000), addressId, false), feeMax))
            .withdrawalId();
        requested.add(id);
        if (registry.get(Row.Payout.class, Index.PAYOUT.path(id)).filter(it -> it.fee() > feeMax).isPresent()) {
            scheduler.trace().violation(NAME, "Withdrawal " + id + " has a higher fee than its customer has accepted.");
        }
    }

    private String batch() {
        return "batch" + scheduler.random().nextInt(BATCH_NAMES);
    }

    private void block(final Kind kind) {
        mayBeBlocked = true;
        world.exchange().registry().execute(new Command.Block(USER_ID, kind, Kind.FROZEN));
        mayBeBlocked = kind != Kind.NONE;
    }

    /** Names the withdrawals of a batch, and sometimes one that may belong to another. */
    private void settle(final Registry registry, final String batch, final long otherId) {
        final List<Long> ids = Stream.concat(open(registry, batch).stream(),
            scheduler.chance(0.3) ? Stream.of(otherId) : Stream.empty()).toList();
        final Set<Long> before = registry.clearances(ids).keySet();
        final boolean isSettled = isExecuted(registry, new Command.SettleBatch(assetId, batch, ids, "reference"));
        if (!registry.clearances(ids).keySet().equals(isSettled ? Set.of() : before)) {
            scheduler.trace().violation(NAME, "A part of the withdrawals " + ids + " was settled.");
        }
    }

    /** Nothing moves for a blocked customer, except a payment of the bank that two operators record. */
    private void tryWhileBlocked(final Registry registry, final long id) {
        withdraw(registry);
        export(registry, batch());
        withdraw(registry);
        block(Kind.FROZEN);
        final List<Long> exported = exported(registry);
        final Map<Long, Message.Clearance> before = registry.clearances(requested);
        isExecuted(registry, new Command.ExportBatch(assetId, "blocked", open(registry, Row.Payout.NO_BATCH)));
        isExecuted(registry, new Command.Finish(exported.isEmpty() ? id : scheduler.pick(exported), true, false, "reference"));
        settle(registry, batch(), id);
        if (!exported.equals(exported(registry)) || !before.equals(registry.clearances(requested)) ||
            before.values().stream().anyMatch(it -> it.mayPay() || it.maySettle())) {
            scheduler.trace().violation(NAME, "A withdrawal of a blocked customer was cleared, exported or settled.");
        }
        if (exported.contains(id)) {
            Operator.IDS.forEach(operator -> isExecuted(registry, new Command.Agree(new Command.Propose(new UUID(4, id), operator,
                "POST /api/v1/admin/withdrawals/" + id + "/payment?", false), new Command.RecordPayment(id, "reference"))));
        }
        block(Kind.NONE);
    }

    private static List<Long> exported(final Registry registry) {
        return registry.list(Row.Payout.class, Index.BANK_PAYOUT.path(ASSET)).stream().filter(it -> it.slot() != null)
            .map(Row.Payout::withdrawalId).toList();
    }

    private static List<Long> open(final Registry registry, final String batch) {
        return registry.list(Row.Payout.class, Index.BANK_PAYOUT.path(ASSET, batch), null, Row.Payout.PER_BATCH_MAX).stream()
            .map(Row.Payout::withdrawalId).toList();
    }

    private static boolean isExecuted(final Registry registry, final Command command) {
        try {
            registry.execute(command);
            return true;
        } catch (final RefusedException refused) {
            if (refused.refusal() == null && refused.code() != ResultCode.UNKNOWN_WITHDRAWAL) {
                throw refused;
            }
            return false;
        }
    }

    /** The bank returns a payment. An operator proposes or approves its rejection, and the batch is settled right afterwards. */
    private void dispute(final Registry registry, final long id) {
        if (!atBank.containsKey(id)) {
            return;
        }
        atBank.put(id, Row.Payout.NO_BATCH);
        final Command.Propose proposal = new Command.Propose(new UUID(3, id), scheduler.pick(Operator.IDS),
            "POST /api/v1/admin/withdrawals/" + id + "?outcome=reject", false);
        registry.execute(new Command.Agree(proposal, new Command.Reject(id, "returned")));
        if (registry.executeUnless(Refusal.REJECTION_WAITS, new Command.Finish(id, true, false, "reference"))) {
            scheduler.trace().violation(NAME, "Withdrawal " + id + " was settled, although the bank has returned it.");
        }
    }

    private void export(final Registry registry, final String batch) {
        registry.execute(new Command.ExportBatch(assetId, batch, open(registry, Row.Payout.NO_BATCH)));
        for (final Row.Payout payout : registry.list(Row.Payout.class, Index.BANK_PAYOUT.path(ASSET, batch))) {
            atBank.putIfAbsent(payout.withdrawalId(), batch);
            if (!List.of(batch, Row.Payout.NO_BATCH).contains(atBank.get(payout.withdrawalId()))) {
                scheduler.trace().violation(NAME, "The bank got withdrawal " + payout.withdrawalId() + " in two batches.");
            }
        }
    }

    private void check() {
        long settled = 0;
        for (final Row.Payout payout : world.books().bankPayouts.values()) {
            final boolean isPaid = !atBank.getOrDefault(payout.withdrawalId(), Row.Payout.NO_BATCH).equals(Row.Payout.NO_BATCH);
            if (isPaid && payout.status() == PaymentState.REJECTED) {
                scheduler.trace().violation(NAME, "Withdrawal " + payout.withdrawalId() + " is both paid and refunded.");
            }
            settled += payout.status() == PaymentState.SETTLED ? payout.amount() : 0;
        }
        final long accountId = world.exchange().users().user(USER_ID).orElseThrow().accountId();
        final ClusterRequests.Balance held = world.exchange().requests().balances(accountId).join().of(assetId);
        if (held.available() + held.locked() + settled > IMPORTED) {
            scheduler.trace().violation(NAME, "The customer has " + held + " after paying " + settled + " of " + IMPORTED + ".");
        }
    }
}
