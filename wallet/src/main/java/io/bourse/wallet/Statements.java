package io.bourse.wallet;

import io.bourse.wallet.store.Sql;
import io.bourse.wallet.store.Transfer;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/** Counts the coins on the chain and explains them to the exchange, which adds what its ledger says. */
final class Statements {
    private static final String LEFT = "select transfers.quantity from transfers left join versions using (transaction_id) " +
        "left join payments on id = payment_id where transfers.asset = ? and transfers.sender >= 0 and receiver = -1 and ";

    private final Link link;
    private final Sql sql;

    Statements(final Link link) {
        this.link = link;
        sql = link.sql();
    }

    /** Returns the coins on the chain beyond those that the books explain; empty if the node has moved on meanwhile. */
    Optional<BigDecimal> send(final String asset) {
        final BigDecimal[] onChain = {link.chain().balance(Transfer.HOT, asset)};
        sql.visit(row -> row.getLong(1), number -> onChain[0] = onChain[0].add(link.chain().balance(number, asset)),
            "select number from balances where asset = ? and about != 0 and number > 0", asset);
        final long tip = link.holdings().tip();
        // A node of Bitcoin knows only the coins of its newest block.
        if (!link.chain().hash(tip).equals(link.holdings().hash(tip)) || !link.settings().isEvm() && link.chain()
            .height() != tip) {
            return Optional.empty();
        }
        final Map<String, Object> fields = Map.of("asset", asset, "height", tip, "on_chain", Custodian.text(onChain[0]),
            "operator_float", Custodian.text(operatorFloat(asset)), "uncredited", Custodian.text(uncredited(asset)),
            "network_fees", Custodian.text(sql.sum("select quantity from transfers where asset = ? and receiver = -2", asset)),
            "unsettled", Custodian.text(sql.sum(LEFT + "withdrawal_id is not null and outcome is null", asset)));
        return Optional.of(new BigDecimal(link.exchange().post("/statements", fields).get("difference").asText()));
    }

    private BigDecimal operatorFloat(final String asset) {
        return sql.sum("select quantity from transfers where asset = ? and sender = -1 and receiver = 0", asset)
            .add(sql.sum("select withdrawal_fee from payments where asset = ? and outcome = 'SETTLED'", asset))
            .subtract(sql.sum(LEFT + "withdrawal_id is null and (id is not null or transfers.address = ?)",
                asset, link.settings().coldAddress()))
            .add(link.settings().assets().get(asset).adjustment());
    }

    private BigDecimal uncredited(final String asset) {
        final BigDecimal[] sum =
            {sql.sum("select quantity from transfers where asset = ? and sender = -1 and receiver > 0", asset)};
        sql.visit(row -> row.getBigDecimal(1), quantity -> sum[0] = sum[0].subtract(Deposits.creditable(link, asset, quantity)),
            "select quantity from deposits where asset = ? and height is not null and status = 'CREDITED'", asset);
        return sum[0];
    }
}
