package io.bourse.wallet;

import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Transfer;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Tells the exchange what has become of each deposit. It credits a reference once, so anything may be sent again. */
final class Deposits {
    private static final int PAGE = 1_000;
    private static final String CREDITED = "CREDITED";
    private static final String PENDING = "PENDING";
    private static final String DROPPED = "DROPPED";
    private static final String REVERSED = "REVERSED";
    private static final String BELOW_MINIMUM = "BELOW_MINIMUM";

    private final Link link;

    /** The height is 0 in no block. Status and confirmations are those that the exchange has. */
    private record Deposit(
        long id, String asset, String transactionId, String position, long number, BigDecimal quantity, long seenMs, long height,
        String status, long confirmations, String address, String userId) {
    }

    Deposits(final Link link) {
        this.link = link;
    }

    /** After a restore of the exchange. */
    void repeatAll() {
        link.sql().run("update deposits set is_open = 1, confirmations = -1 where height is not null");
    }

    /** @throws Problem if a credited deposit has left the chain; nothing more is credited then */
    void report() {
        final Set<String> unconfirmed = new HashSet<>();
        for (final Transfer each : link.chain().unconfirmed()) {
            link.holdings().see(each, null);
            unconfirmed.add(each.transactionId());
        }
        forEachOpen("height is null", deposit -> report(deposit, unconfirmed.contains(deposit.transactionId())));
        for (final String missing : link.sql().list(row -> row.getString(1),
            "select transaction_id from deposits where height is null and status = 'REVERSED'")) {
            if (!link.settings().accepted().contains(missing)) {
                throw new Problem("the credited deposit in " + missing + " has left the chain, and its account is frozen: " +
                    "correct the account, and add the transaction to \"accepted\"");
            }
        }
        forEachOpen("height is not null", deposit -> report(deposit, false));
    }

    private void forEachOpen(final String condition, final Consumer<Deposit> action) {
        List<Deposit> page = open(condition, 0);
        while (!page.isEmpty()) {
            for (final Deposit deposit : page) {
                try {
                    action.accept(deposit);
                } catch (final Problem.Refused refused) {
                    link.warn("the deposit in " + deposit.transactionId() + " waits: " + refused.getMessage());
                }
            }
            page = open(condition, page.getLast().id());
        }
    }

    private List<Deposit> open(final String condition, final long afterId) {
        return link.sql().list(row -> new Deposit(row.getLong("id"), row.getString("asset"), row.getString("transaction_id"),
            row.getString("position"), row.getLong("number"), row.getBigDecimal("quantity"), row.getLong("seen_ms"),
            row.getLong("height"), row.getString("status"), row.getLong("confirmations"), row.getString("address"),
            row.getString("user_id")), "select * from deposits indexed by deposits_open join addresses using (number) " +
            "where is_open and id > ? and user_id is not null and " + condition + " order by id limit " + PAGE, afterId);
    }

    private void report(final Deposit it, final boolean isInMempool) {
        final BigDecimal quantity = creditable(link, it.asset(), it.quantity());
        final long confirmations = it.height() == 0 ? 0 : link.holdings().tip() - it.height() + 1;
        final boolean isGone = it.height() == 0 && (!isInMempool || it.status().equals(CREDITED) || it.status().equals(REVERSED));
        final boolean isSmall =
            quantity.signum() == 0 || quantity.compareTo(link.settings().assets().get(it.asset()).minDeposit()) < 0;
        final String seen = isGone ? DROPPED : isSmall ? BELOW_MINIMUM
            : confirmations < link.settings().confirmations() ? PENDING : CREDITED;
        if (confirmations == it.confirmations() && (seen.equals(it.status()) || it.status().equals("HELD") && !isGone) &&
            (it.height() == 0 ? !isGone : !isSmall && !it.status().equals(CREDITED))) {
            return;
        }
        if (seen.equals(CREDITED) && !it.status().equals(CREDITED) && link.chain().balance(it.number(), it.asset())
            .compareTo(link.holdings().balance(it.number(), it.asset())) < 0) {
            link.warn(it.address() + " has less " + it.asset() + " than its transfers say, so its deposit waits: a token that " +
                "takes a fee or changes balances by itself cannot be listed");
            return;
        }
        final String status = quantity.signum() == 0 ? seen : link.exchange().post("/deposits", Map.of(
            "to_user_id", it.userId(), "asset", it.asset(), "quantity", Custodian.text(quantity), "address", it.address(),
            "reference", link.network() + ":" + it.transactionId() + ":" + it.position(), "transaction_id", it.transactionId(),
            "confirmations", confirmations, "deposit_status", seen, "timestamp", it.seenMs())).get("deposit_status").asText();
        final boolean isOver = isGone || it.height() != 0 && (isSmall || status.equals(CREDITED));
        link.sql().run("update deposits set status = ?, confirmations = ?, is_open = ? where id = ?",
            status, confirmations, !isOver, it.id());
    }

    /** The part of a quantity that the decimals of the exchange can show. */
    static BigDecimal creditable(final Link link, final String asset, final BigDecimal quantity) {
        return quantity.setScale(link.exchange().decimals(asset), RoundingMode.DOWN);
    }
}
