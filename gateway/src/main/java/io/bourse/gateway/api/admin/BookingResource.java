package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.BankRows.BankBook;
import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.client.Asset;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.bank.BankAccount;
import io.bourse.gateway.business.bank.BankLedger;
import io.bourse.gateway.business.bank.BookingReview;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.persistence.query.Holdings;
import io.bourse.persistence.query.Overview;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;
import static io.bourse.gateway.transport.identity.Access.INSPECT;

/** The stored bookings of a bank account, the decisions of operators about them, and the comparison with the ledger. */
public final class BookingResource {
    private static final String OF_ASSET = "/api/v1/admin/assets/{symbol}";
    private static final int BOOKINGS = 100;
    private static final int BOOKINGS_MAX = 1_000;

    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final Overview overview;
    private final ReadYourWrites readYourWrites;

    public BookingResource(
        final Catalogue catalogue, final Registry registry, final Users users, final Overview overview,
        final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.overview = overview;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(OF_ASSET + "/bank-bookings", INSPECT, many(ShownBooking.class, this::list), Field.text("from_day"),
                Field.text("after_booking"), Field.integer("limit")),
            Route.post(OF_ASSET + "/bank-bookings/{booking_id}", CUSTODY, one(ShownBooking.class, this::decide),
                Field.text("booking_outcome"), Field.text("credited_to"), Field.text("partner")),
            Route.get(OF_ASSET + "/bank-reconciliation", INSPECT, one(Reconciliation.class, this::reconcile)),
            Route.get("/api/v1/admin/bank-bookings", INSPECT, many(Waiting.class, _ -> waiting())));
    }

    private List<Waiting> waiting() {
        return registry.list(BankBook.class, Index.BANK_BOOK.path()).stream()
            .map(book -> new Waiting(book.asset(), book.waitingCount())).toList();
    }

    private List<ShownBooking> list(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("symbol"));
        final String fromDay = call.parameters().text("from_day");
        final int limit = call.parameters().count("limit", BOOKINGS, BOOKINGS_MAX);
        if (fromDay != null && !fromDay.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
            throw RequestCode.OUT_OF_RANGE.error("The field from_day must be a date such as 2026-03-04.");
        }
        final BookingReview review = new BookingReview(registry, users, asset);
        final Optional<Booking> after = Optional.ofNullable(call.parameters().text("after_booking")).map(id -> find(asset, id));
        final Index index = fromDay == null ? Index.WAITING_BOOKING : Index.BOOKING;
        final byte[] afterPath = fromDay == null ? after.map(Booking::waitingPath).orElse(null)
            : after.map(it -> it.paths().getFirst()).orElse(Index.BOOKING.path(asset.symbol(), fromDay));
        return registry.list(Booking.class, index.path(asset.symbol()), afterPath, limit).stream()
            .map(booking -> ShownBooking.of(asset, booking, review)).toList();
    }

    private ShownBooking decide(final HttpCall call) {
        final Parameters given = call.parameters();
        final Asset asset = catalogue.asset(given.required("symbol"));
        final Booking booking = find(asset, given.required("booking_id"));
        given.required("booking_outcome");
        final Outcome outcome = BankStatementResource.word(
            given, "booking_outcome", List.copyOf(EnumSet.complementOf(EnumSet.of(Outcome.RECALLED))));
        final String userId = onlyIf(outcome == Outcome.CREDITED, given, "credited_to");
        final String partner = onlyIf(outcome == Outcome.SENT_BACK && booking.amount() < 0, given, "partner");
        call.was("booking_outcome", booking.outcome());
        registry.execute(new Command.DecideBooking(
            asset.assetId(), booking.reference(), outcome, userId == null ? null : UserLookup.id(userId), partner));
        return ShownBooking.of(asset, find(asset, booking.reference()), new BookingReview(registry, users, asset));
    }

    private static String onlyIf(final boolean isNeeded, final Parameters given, final String name) {
        if (!isNeeded && given.text(name) != null) {
            throw RequestCode.UNKNOWN_FIELD.error("This outcome of this booking takes no " + name + ".");
        }
        return isNeeded ? given.required(name) : null;
    }

    private Booking find(final Asset asset, final String id) {
        return Booking.pathOf(asset.symbol(), id).flatMap(path -> registry.get(Booking.class, path))
            .orElseThrow(() -> Refusals.of(Refusal.UNKNOWN_BOOKING));
    }

    private Reconciliation reconcile(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("symbol"));
        BankAccount.terms(registry, asset);
        final BankLedger bank = BankLedger.read(registry, asset);
        readYourWrites.awaitAll();
        final Holdings.BankTotals ledger = overview.holdings().bankTotals(asset);
        return new Reconciliation(asset.symbol(), asset.amountText(bank.balance()), bank.opening() != null,
            Objects.toString(bank.lastDay(), null), asset.amountText(ledger.held()),
            bank.differences(ledger).entrySet().stream().filter(part -> part.getValue() != 0)
                .map(part -> new Difference(part.getKey(), asset.amountText(part.getValue()))).toList(),
            bank.gaps().stream().map(gap -> new Gap(gap.from().toString(), gap.to().toString(), asset.amountText(gap.amount())))
                .toList());
    }

    record Waiting(String asset, long waitingBookings) {
    }

    record Reconciliation(
        String asset, String bankBalance, boolean hasBalances, @OrNull String toDay, String ledgerTotal,
        List<Difference> bankDifferences, List<Gap> statementGaps) {
    }

    record Difference(BankLedger.Cause differenceCause, String quantity) {
    }

    record Gap(String fromDay, String toDay, String quantity) {
    }
}
