package io.bourse.wallet;

import io.bourse.accounts.data.DepositState;
import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;
import io.bourse.wallet.store.Transfer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import static io.bourse.accounts.data.DepositState.BELOW_MINIMUM;
import static io.bourse.accounts.data.DepositState.CREDITED;
import static io.bourse.accounts.data.DepositState.DROPPED;
import static io.bourse.accounts.data.DepositState.HELD;
import static io.bourse.accounts.data.DepositState.PENDING;

/** Tells the exchange what has become of each deposit. It credits a reference once, so anything may be sent again. */
final class Deposits {
    private static final Logger LOGGER = LoggerFactory.getLogger(Deposits.class);
    private static final int PAGE = 1_000;

    private final ChainSettings settings;
    private final Sql sql;
    private final Holdings holdings;
    private final Chain chain;
    private final Custodian exchange;
    private final Findings findings;
    /** The transfer steps that the present round has asked for. */
    private final Map<String, BigDecimal> steps = new HashMap<>();
    /** The results of {@link #unrecorded} in the present round, by asset and address. */
    private final Map<String, BigDecimal> unrecorded = new HashMap<>();

    /**
     * State, confirmations and the reported quantity are those that the exchange is known to have.
     *
     * @param height 0 in no block
     * @param state  null before the first report
     */
    private record Deposit(
        long id, String asset, String transactionId, String position, long number, BigDecimal quantity, long seenMs, long height,
        DepositState state, long confirmations, BigDecimal reported, String address, String userId) {

        boolean wasCredited() {
            return state != null && state.wasCredited();
        }
    }

    Deposits(
        final ChainSettings settings, final Records records, final Chain chain, final Custodian exchange,
        final Findings findings) {
        this.settings = settings;
        this.chain = chain;
        this.exchange = exchange;
        this.findings = findings;
        sql = records.sql();
        holdings = records.holdings();
    }

    /** After a restore of the exchange, which may also have forgotten that a deposit has left the chain. */
    void repeatAll() {
        sql.run("update deposits set is_open = 1, confirmations = -1");
    }

    /** Reports the deposits that are in no block. Returns why the network must stop, if a credited one has left the chain. */
    Optional<String> reportMissing(final List<String> assets) {
        steps.clear();
        unrecorded.clear();
        final Set<String> inMempool = new HashSet<>();
        for (final Transfer each : chain.unconfirmed()) {
            holdings.see(each, null);
            inMempool.add(each.transactionId());
        }
        forEachOpen(assets, "height is null", deposit -> onMissing(deposit, inMempool.contains(deposit.transactionId())));
        for (final String accepted : settings.accepted()) {
            sql.visit(row -> returned(accepted, row.getString(1)) + ": undo its correction, adjustment and \"accepted\"",
                findings::warn, "select user_id from deposits join addresses using (number) " +
                "where transaction_id = ? and height is not null", accepted);
        }
        return sql.list(row -> Map.entry(row.getString(1), row.getString(2)),
            "select transaction_id, user_id from deposits join addresses using (number) " +
            "where height is null and status = 'REVERSED'")
            .stream().filter(it -> !settings.accepted().contains(it.getKey())).findFirst()
            .map(it -> "the credited deposit in " + it.getKey() + " has left the chain, and the user " + it.getValue() +
                " is frozen: correct the account, and add the transaction to \"accepted\"");
    }

    private static String returned(final String transactionId, final String userId) {
        return "the deposit in " + transactionId + " is back on the chain, and the user " + userId +
            " stays frozen until you lift the block";
    }

    /** Reports the deposits that are in a block, which credits the final ones. */
    void reportMined(final List<String> assets) {
        forEachOpen(assets, "height is not null", this::onMined);
    }

    /** A block that has gone is only half the evidence, because the deposit may have returned unseen. The balance is the rest. */
    private void onMissing(final Deposit it, final boolean isInMempool) {
        if (isInMempool && !it.wasCredited()) {
            final DepositState report = isSmall(it) ? BELOW_MINIMUM : PENDING;
            if (report != it.state() || it.confirmations() != 0) {
                report(it, report, 0);
            }
            return;
        }
        final BigDecimal surplus = unrecorded(it);
        if (!chain.isAtTip()) {
            return;
        }
        if (it.quantity().signum() > 0 && surplus.compareTo(it.quantity()) >= 0) {
            findings.warn("the block of the deposit in " + it.transactionId() + " was replaced, but " + it.address() +
                " still has the coins: rescan the newer blocks, with traces");
            return;
        }
        report(it, DROPPED, 0);
    }

    private void onMined(final Deposit it) {
        final boolean isFinal = it.height() <= holdings.finalHeight();
        final long depth = holdings.tip() - it.height() + 1;
        // The last confirmation is shown only when the chain has finalized the block.
        final long confirmations = isFinal ? depth : Math.min(depth, settings.confirmations() - 1);
        if (isSmall(it)) {
            report(it, BELOW_MINIMUM, confirmations);
            return;
        }
        final boolean isKnown = confirmations == it.confirmations() && it.state() == (isFinal ? HELD : PENDING);
        if (isKnown) {
            return;
        }
        if (isFinal && !it.wasCredited() && unrecorded(it).signum() < 0) {
            if (chain.isAtTip()) {
                findings.warn(it.address() + " has less " + it.asset() +
                    " than its transfers say, so its deposit waits: a token " +
                    "that takes a fee or changes balances by itself cannot be listed");
            }
            return;
        }
        report(it, isFinal ? CREDITED : PENDING, confirmations);
    }

    /** What the chain has at the address beyond the transfers of the records. */
    private BigDecimal unrecorded(final Deposit it) {
        return unrecorded.computeIfAbsent(it.asset() + " " + it.address(), key ->
            chain.balance(List.of(it.number()), it.asset(), holdings.tip()).subtract(holdings.balance(it.number(), it.asset())));
    }

    private boolean isSmall(final Deposit it) {
        final BigDecimal quantity = creditable(it);
        return quantity.signum() == 0 || quantity.compareTo(settings.assets().get(it.asset()).minDeposit()) < 0;
    }

    private BigDecimal creditable(final Deposit it) {
        if (it.wasCredited()) {
            return credited(exchange, it.asset(), it.quantity(), it.reported());
        }
        if (!steps.containsKey(it.asset())) {
            steps.put(it.asset(), exchange.transferStep(it.asset()));
        }
        return it.quantity().subtract(it.quantity().remainder(steps.get(it.asset())));
    }

    /** What a deposit was credited with. Release 0.9.0 did not record that, and rounded to the decimals of the asset. */
    static BigDecimal credited(final Custodian exchange, final String asset, final BigDecimal quantity,
        final BigDecimal reported) {
        return reported != null ? reported : quantity.setScale(exchange.decimals(asset), RoundingMode.DOWN);
    }

    /** Lost records do not know the step with which a deposit was credited, so a mismatch leads to the other usual steps. */
    private void report(final Deposit it, final DepositState report, final long confirmations) {
        try {
            report(it, report, confirmations, creditable(it));
        } catch (final Problem.Refused refused) {
            if (!isMismatch(refused) || !reportWithOtherStep(it, report, confirmations)) {
                throw refused;
            }
        }
    }

    private boolean reportWithOtherStep(final Deposit it, final DepositState report, final long confirmations) {
        for (int scale = exchange.decimals(it.asset()); scale >= 0; scale--) {
            final BigDecimal quantity = it.quantity().setScale(scale, RoundingMode.DOWN);
            try {
                if (quantity.signum() > 0) {
                    report(it, report, confirmations, quantity);
                    return true;
                }
            } catch (final Problem.Refused refused) {
                if (!isMismatch(refused)) {
                    throw refused;
                }
            }
        }
        return false;
    }

    private static boolean isMismatch(final Problem.Refused refused) {
        return refused.code().equals("IDEMPOTENCY_MISMATCH");
    }

    private void report(final Deposit it, final DepositState report, final long confirmations, final BigDecimal quantity) {
        final DepositState state = quantity.signum() == 0 ? report : DepositState.valueOf(exchange.post("/deposits", Map.of(
            "to_user_id", it.userId(), "asset", it.asset(), "quantity", Custodian.text(quantity), "address", it.address(),
            "reference", exchange.network() + ":" + it.transactionId() + ":" + it.position(), "transaction_id",
            it.transactionId(), "confirmations", confirmations, "deposit_status", report.name(), "timestamp", it.seenMs()))
            .get("deposit_status").asString());
        if (it.state() == DepositState.REVERSED && state == CREDITED) {
            LOGGER.warn("{}: {}", exchange.network(), returned(it.transactionId(), it.userId()));
        }
        final boolean isOver = switch (state) {
            case DROPPED, REVERSED -> true;
            case BELOW_MINIMUM -> it.height() != 0;
            // Only a report of CREDITED has the exchange confirm the quantity.
            case CREDITED -> it.height() != 0 && report != PENDING;
            case PENDING, HELD -> false;
        };
        sql.run("update deposits set status = ?, confirmations = ?, reported = ?, is_open = ? where id = ?",
            state.name(), confirmations, quantity, !isOver, it.id());
    }

    private void forEachOpen(final List<String> assets, final String condition, final Consumer<Deposit> action) {
        for (List<Deposit> page = open(condition, 0); !page.isEmpty(); page = open(condition, page.getLast().id())) {
            for (final Deposit deposit : page) {
                try {
                    if (assets.contains(deposit.asset())) {
                        action.accept(deposit);
                    }
                } catch (final Problem.Refused refused) {
                    findings.warn("the deposit in " + deposit.transactionId() + " waits: " + refused.getMessage());
                }
            }
        }
    }

    private List<Deposit> open(final String condition, final long afterId) {
        return sql.list(row -> new Deposit(row.getLong("id"), row.getString("asset"), row.getString("transaction_id"),
            row.getString("position"), row.getLong("number"), row.getBigDecimal("quantity"), row.getLong("seen_ms"),
            row.getLong("height"), row.getString("status").isEmpty() ? null : DepositState.valueOf(row.getString("status")),
            row.getLong("confirmations"), row.getBigDecimal("reported"), row.getString("address"), row.getString("user_id")),
            "select * from deposits indexed by deposits_open join addresses using (number) " +
            "where is_open and id > ? and user_id is not null and " + condition + " order by id limit " + PAGE, afterId);
    }
}
