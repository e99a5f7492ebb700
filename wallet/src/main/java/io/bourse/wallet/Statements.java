package io.bourse.wallet;

import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Counts the coins on the chain and explains them to the exchange, which adds what its ledger says. */
final class Statements {
    /** While payments wait for a better statement, it is tried this often. */
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final int ADDRESSES_PER_REQUEST = 1_000;
    private static final String OUTGOING = "select * from transfers where asset = ? and sender >= 0 and receiver = -1";
    private static final String MADE = "select transaction_id, payment_id from versions where not is_cancel";

    private final ChainSettings settings;
    private final Sql sql;
    private final Holdings holdings;
    private final Chain chain;
    private final Custodian exchange;
    private final Findings findings;
    /** The coins on the chain beyond those that the books explain, by the newest statement of each asset. */
    private final Map<String, BigDecimal> differences = new TreeMap<>();
    private final Map<String, Long> sentNs = new HashMap<>();

    Statements(
        final ChainSettings settings, final Records records, final Chain chain, final Custodian exchange,
        final Findings findings) {
        this.settings = settings;
        this.chain = chain;
        this.exchange = exchange;
        this.findings = findings;
        sql = records.sql();
        holdings = records.holdings();
    }

    Map<String, BigDecimal> differences() {
        return new TreeMap<>(differences);
    }

    /** Makes the next statement of an asset due at once. */
    void hurry(final String asset) {
        sentNs.remove(asset);
    }

    /**
     * Returns the difference, if a statement was due and could be made.
     *
     * @param isUrgent whether the network waits for it
     */
    Optional<BigDecimal> sendIfDue(final String asset, final boolean isUrgent) {
        final Duration pause = Duration.ofSeconds(settings.statementSeconds());
        final boolean isSooner = (isUrgent || !isCovered(asset)) && RETRY.compareTo(pause) < 0;
        if (sentNs.containsKey(asset) && System.nanoTime() - sentNs.get(asset) < (isSooner ? RETRY : pause).toNanos()) {
            return Optional.empty();
        }
        try {
            return send(asset);
        } catch (final Problem.Refused refused) {
            findings.warn("the coins of " + asset + " cannot be counted: " + refused.getMessage());
            return Optional.empty();
        }
    }

    /** Whether a statement has shown that no coins of an asset are missing. Otherwise nothing of it is paid. */
    boolean isCovered(final String asset) {
        return differences.containsKey(asset) && differences.get(asset).signum() >= 0;
    }

    void warnOfMissingCoins(final List<String> assets) {
        assets.stream().filter(differences::containsKey).filter(asset -> !isCovered(asset)).forEach(asset ->
            findings.warn(Custodian.text(differences.get(asset).negate()) + " " + asset + " are missing on the chain, so its " +
                "payments have stopped: find the cause, and enter what you can explain as \"adjustment\""));
    }

    private Optional<BigDecimal> send(final String asset) {
        final BigDecimal onChain = sql.list(row -> row.getLong(1), "select 0 union select number from balances " +
            "where asset = ?1 and about != 0 union select number from mismatches where asset = ?1", asset).stream()
            .gather(Gatherers.windowFixed(ADDRESSES_PER_REQUEST)).map(numbers -> chain.balance(numbers, asset, holdings.tip()))
            .reduce(BigDecimal.ZERO, BigDecimal::add);
        if (!chain.isAtTip()) {
            return Optional.empty();
        }
        final Map<String, Object> fields = Map.of("asset", asset, "height", holdings.tip(), "on_chain", Custodian.text(onChain),
            "operator_float", Custodian.text(operatorFloat(asset)), "uncredited", Custodian.text(uncredited(asset)),
            "network_fees", Custodian.text(sql.sum("select quantity from transfers where asset = ? and receiver = -2", asset)),
            "unsettled", Custodian.text(unsettled(asset)));
        differences.put(asset, new BigDecimal(exchange.post("/statements", fields).get("difference").asString()));
        sentNs.put(asset, System.nanoTime());
        return Optional.of(differences.get(asset));
    }

    /** The wallet's own payments to others are those to a cold address. Lost records know only the present one. */
    private BigDecimal operatorFloat(final String asset) {
        final String cold = Optional.ofNullable(settings.coldAddress()).flatMap(chain::spelling).orElse(null);
        final BigDecimal toCold = sql.sum("select quantity from (" + OUTGOING + ") where transaction_id in " +
            "(select transaction_id from versions join payments on id = payment_id where withdrawal_id is null) " +
            "or address = ? and transaction_id not in (select transaction_id from versions)", asset, cold);
        return sql.sum("select quantity from transfers where asset = ? and sender = -1 and receiver = 0", asset)
            .add(sql.sum("select withdrawal_fee from payments where asset = ? and outcome = 'SETTLED'", asset))
            .subtract(toCold).add(settings.assets().get(asset).adjustment());
    }

    private BigDecimal unsettled(final String asset) {
        return sql.sum("select quantity from payments where is_open and outcome is null and withdrawal_id is not null " +
            "and id in (select payment_id from (" + MADE + ") join (" + OUTGOING + ") using (transaction_id))", asset);
    }

    private BigDecimal uncredited(final String asset) {
        final BigDecimal[] sum =
            {sql.sum("select quantity from transfers where asset = ? and sender = -1 and receiver > 0", asset)};
        sql.visit(row -> Deposits.credited(exchange, asset, row.getBigDecimal(1), row.getBigDecimal(2)),
            credited -> sum[0] = sum[0].subtract(credited),
            "select quantity, reported from deposits where asset = ? and height is not null and status = 'CREDITED'", asset);
        return sum[0];
    }
}
