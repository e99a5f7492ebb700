package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Instrument;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.persistence.query.Overview;
import io.netty.handler.codec.http.QueryStringDecoder;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out which money a proposed request moves. An instance serves one list, and reads each of its customers once. */
final class ProposedPayments {
    private static final Pattern PATH = Pattern.compile("POST /api/v1/admin/(\\w+)/([^/]+)(.*)");
    private static final int NAMED_PAYERS_MAX = 5;

    private final Map<UUID, Optional<Users.User>> customers = new HashMap<>();
    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final Futures futures;

    /** Where money is before or after a payment. */
    enum Place { USER, OUTSIDE, FEES, FUND }

    ProposedPayments(final Catalogue catalogue, final Registry registry, final Users users, final Futures futures) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.futures = futures;
    }

    /** Empty for a request that moves no money of a customer. */
    Optional<Payment> of(final String request) {
        final QueryStringDecoder decoded = new QueryStringDecoder(request);
        final Matcher path = PATH.matcher(decoded.path());
        if (!path.matches()) {
            return Optional.empty();
        }
        final String subject = path.group(2);
        final UnaryOperator<String> field = name -> decoded.parameters().get(name).getFirst();
        return switch (path.group(1) + path.group(3)) {
            case "approvals", "withdrawals/payment" -> ofWithdrawal(Long.parseLong(subject), Place.USER, Place.OUTSIDE);
            case "withdrawals" -> ofWithdrawal(Long.parseLong(subject), Place.OUTSIDE, Place.USER);
            case "users/deposit" -> ofUser(subject, field, Place.OUTSIDE, Place.USER, booking(field));
            case "users/fees" -> ofUser(subject, field, Place.FEES, Place.USER, null);
            case "users/corrections" -> "CREDIT".equals(field.apply("direction"))
                ? ofUser(subject, field, Place.OUTSIDE, Place.USER, null)
                : ofUser(subject, field, Place.USER, Place.OUTSIDE, null);
            case "perpetuals/fund" ->
                decoded.parameters().containsKey("other_user_id") ? ofFund(subject, field) : Optional.empty();
            default -> Optional.empty();
        };
    }

    /** Empty unless the request closes a position. */
    Optional<AffectedPosition> position(final String request) {
        return perpetual(request, "/close-position").flatMap(market -> {
            final UUID userId = UUID.fromString(new QueryStringDecoder(request).parameters().get("customer_id").getFirst());
            return customers.computeIfAbsent(userId, users::user).map(user -> new AffectedPosition(userId.toString(),
                user.username(), user.blocked(),
                market.quantityText(futures.account(user.accountId(), false).position(futures.market(market)).holding().lots())));
        });
    }

    /** Empty unless the request shares a deficit. */
    Optional<String> deficit(final String request) {
        return perpetual(request, "/share-deficit")
            .map(market -> market.quoteText(Math.max(0, -futures.market(market).mark().fund().equity())));
    }

    /** Empty unless the request shares a deficit, which reaches everybody with money in the futures of its asset. */
    Optional<AffectedCustomers> payers(final String request, final Overview overview) {
        return perpetual(request, "/share-deficit").map(market -> {
            final Overview.FuturesHolders all = overview.futuresHolders(market.quote().assetId(), NAMED_PAYERS_MAX);
            final Map<Long, Overview.Person> people = overview.people(all.largestByAccountId().keySet());
            return new AffectedCustomers(market.quote().symbol(), all.count(), market.quoteText(all.balance()),
                all.largestByAccountId().entrySet().stream().map(it -> new Holder(people.get(it.getKey()).userId().toString(),
                    people.get(it.getKey()).username(), market.quoteText(it.getValue()))).toList());
        });
    }

    private Optional<Instrument> perpetual(final String request, final String action) {
        final Matcher path = PATH.matcher(new QueryStringDecoder(request).path());
        return path.matches() && action.equals(path.group(3)) ? catalogue.find(path.group(2)) : Optional.empty();
    }

    private Optional<Payment> ofWithdrawal(final long id, final Place from, final Place to) {
        return registry.get(Row.Target.class, Index.TARGET_BY_WITHDRAWAL.path(id)).flatMap(it ->
            payment(it.userId(), it.asset(), catalogue.asset(it.asset()).amountText(it.amount()), from, to, outside(id, it)));
    }

    /** A withdrawal to a custodian that was requested before release 0.10 has no payout. */
    private Outside outside(final long withdrawalId, final Row.Target target) {
        return registry.get(Row.Payout.class, Index.PAYOUT.path(withdrawalId))
            .map(it -> new Outside(it.address(), it.memo(), it.network(), catalogue.asset(it.asset()).amountText(it.fee()),
                it.status().name(), null, null))
            .or(() -> registry.get(Row.Address.class, Index.ADDRESS.path(target.userId(), target.addressId()))
                .map(it -> new Outside(it.address(), it.memo(), Row.Payout.CUSTODIAN, null, null, null, null)))
            .orElse(null);
    }

    private Outside booking(final UnaryOperator<String> field) {
        return Row.Booking.pathOf(field.apply("asset"), IdempotencyIds.plain(field.apply("reference")))
            .flatMap(path -> registry.get(Row.Booking.class, path))
            .map(it -> new Outside(null, null, Row.Payout.BANK, null, null, it.evidence().payer(), it.evidence().text()))
            .orElse(null);
    }

    private Optional<Payment> ofUser(
        final String userId, final UnaryOperator<String> field, final Place from, final Place to, final Outside outside) {
        return payment(UUID.fromString(userId), field.apply("asset"), field.apply("quantity"), from, to, outside);
    }

    private Optional<Payment> ofFund(final String market, final UnaryOperator<String> field) {
        final String amount = field.apply("amount");
        final boolean isOut = amount.startsWith("-");
        return catalogue.find(market)
            .flatMap(it -> payment(UUID.fromString(field.apply("other_user_id")), it.quote().symbol(), amount.replace("-", ""),
                isOut ? Place.FUND : Place.USER, isOut ? Place.USER : Place.FUND, null));
    }

    private Optional<Payment> payment(
        final UUID userId, final String asset, final String quantity, final Place from, final Place to, final Outside outside) {
        return customers.computeIfAbsent(userId, users::user).map(user ->
            new Payment(userId.toString(), user.username(), user.blocked(), asset, quantity, from.name(), to.name(), outside));
    }

    record Payment(
        String userId, @OrNull String username, boolean isBlocked, String asset, String quantity, String paidFrom, String paidTo,
        @OrMissing Outside outside) {
    }

    record AffectedPosition(String userId, @OrNull String username, boolean isBlocked, String positionQuantity) {
        /** Whether it is open, and has the quantity that the request may name. */
        boolean isClosedBy(final String request) {
            final BigDecimal now = new BigDecimal(positionQuantity);
            return now.signum() != 0 && new QueryStringDecoder(request).parameters().getOrDefault("position_quantity", List.of())
                .stream().allMatch(seen -> new BigDecimal(seen).compareTo(now) == 0);
        }
    }

    record AffectedCustomers(String asset, int customerCount, String futuresBalance, List<Holder> largestHolders) {
    }

    record Holder(String userId, @OrNull String username, String futuresBalance) {
    }

    /** The destination and the state of a withdrawal, or the payer of a booking. */
    record Outside(
        @OrMissing String address, @OrMissing String memo, String network, @OrMissing String withdrawalFee,
        @OrMissing String withdrawalStatus, @OrMissing String payer, @OrMissing String bookingText) {
    }
}
