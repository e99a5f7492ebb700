package io.bourse.wallet.chain;

import io.bourse.wallet.store.Batch;
import io.bourse.wallet.store.Block.Coin;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Payment.Order;
import io.bourse.wallet.store.Transfer;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the coins and the fee of Bitcoin transactions. Rates are in coins per virtual byte. */
final class BitcoinPayments {
    static final int OUTPUTS_MAX = 50;

    private static final int INPUTS_MAX = 100;
    /** A consolidation leaves this many of the largest coins for withdrawals. */
    private static final int COINS_KEPT = 50;
    /** Sizes in virtual bytes: a transaction without inputs and outputs, an input of P2WPKH, and the longest output. */
    private static final int BASE_SIZE = 11;
    private static final int INPUT_SIZE = 68;
    private static final int OUTPUT_SIZE = 43;
    /** Allows replacements (BIP 125). */
    private static final long SEQUENCE = 0xFFFF_FFFDL;
    private static final int TARGET_BLOCKS = 3;
    private static final int SCALE = 8;
    private static final String NOT_IN_MEMPOOL = "-5";

    private final JsonRpc node;
    private final ChainSettings settings;
    private final Holdings holdings;
    private final BitcoinKeys keys;

    BitcoinPayments(final JsonRpc node, final ChainSettings settings, final Holdings holdings, final BitcoinKeys keys) {
        this.node = node;
        this.settings = settings;
        this.holdings = holdings;
        this.keys = keys;
    }

    BigDecimal spendable() {
        return sum(holdings.freeCoins(BigDecimal.ZERO, INPUTS_MAX));
    }

    /** An order to the hot address stands for a consolidation. One is due when no payment could use all coins. */
    List<Order> upkeep(final boolean isUrgent) {
        if (holdings.freeCoins(BigDecimal.ZERO, INPUTS_MAX + 1).size() <= INPUTS_MAX) {
            return List.of();
        }
        final BigDecimal rate = rate();
        final boolean isCheap = rate.add(rate).compareTo(settings.maxFeeRate()) <= 0;
        final boolean areTooMany = worthSpending(rate, INPUTS_MAX + 1).size() > INPUTS_MAX;
        return areTooMany && (isCheap || isUrgent)
            ? List.of(new Order(Transfer.HOT, settings.ownCoin(), holdings.address(Transfer.HOT), BigDecimal.ZERO)) : List.of();
    }

    Signing sign(final List<Order> orders) {
        final BigDecimal rate = rate();
        final List<Order> outputs = outputs(orders);
        final List<Coin> consolidated = !outputs.isEmpty() ? List.of()
            : worthSpending(rate, COINS_KEPT + INPUTS_MAX).stream().skip(COINS_KEPT).filter(this::isUnused).toList();
        return fund(outputs, consolidated, rate, size -> rate.multiply(size));
    }

    Signing replace(final Batch batch, final List<Order> orders, final boolean isRaise) {
        final Coin first = holdings.coin(batch.slot());
        if (first == null) {
            return new Signing.TooLittle();
        }
        final BigDecimal rate = rate();
        final BigDecimal relayRate = node.require("getnetworkinfo").get("incrementalfee").decimalValue().movePointLeft(3);
        final List<Coin> own = Stream.concat(Stream.of(first), holdings.coinsReservedBy(batch).stream()).distinct().toList();
        final List<Order> outputs = outputs(orders);
        final Optional<JsonNode> rival = batch.payments().stream().flatMap(payment -> payment.versions().reversed().stream())
            .map(Payment.Version::transactionId).distinct().map(this::mempoolEntry).flatMap(Optional::stream).findFirst();
        // A replacement also pays for all that recipients have built on the transaction (BIP 125, rule 3).
        final BigDecimal evicted =
            rival.map(entry -> entry.at("/fees/descendant").decimalValue(BigDecimal.ZERO)).orElse(BigDecimal.ZERO);
        final Function<BigDecimal, BigDecimal> raised = size -> rate.multiply(size).max(
            (batch.fee().signum() == 0 ? rate.multiply(size) : batch.fee()).multiply(Chain.FEE_STEP).max(evicted)
            .add(relayRate.multiply(size)));
        final BigDecimal size = size(own.size(), outputs.size());
        if (isRaise && raised.apply(size).compareTo(settings.maxFeeRate().multiply(size)) > 0) {
            return new Signing.TooExpensive(evicted.compareTo(batch.fee()) <= 0 ? "see max_fee_rate"
                : "a recipient has spent its output, and outbidding " + evicted.toPlainString() + " would exceed max_fee_rate");
        }
        final Signing signing = fund(outputs, own, rate, raised);
        if (rival.isPresent() && signing instanceof final Signing.Signed signed) {
            requireAcceptable(signed);
        }
        return signing;
    }

    private Optional<JsonNode> mempoolEntry(final String transactionId) {
        try {
            return Optional.of(node.require("getmempoolentry", transactionId));
        } catch (final Problem.Refused refused) {
            if (!refused.code().equals(NOT_IN_MEMPOOL)) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    /** A replacement that the node would refuse is neither shown to customers nor counted as a raise. */
    private void requireAcceptable(final Signing.Signed signed) {
        final JsonNode verdict = node.require("testmempoolaccept", List.of(signed.bytes()), 0).path(0);
        final String reason = verdict.path("reject-reason").asString();
        if (!verdict.path("allowed").asBoolean() && !reason.contains("already")) {
            throw new Problem.Refused("", "the node would reject the replacement: " + reason);
        }
    }

    /** Adds the largest free coins to those that must be used, until they cover the outputs and the fee. */
    private Signing fund(
        final List<Order> outputs, final List<Coin> own, final BigDecimal rate,
        final Function<BigDecimal, BigDecimal> feeOfSize) {
        final BigDecimal needed = outputs.isEmpty() ? settings.dust() : paid(outputs);
        final List<Coin> inputs = new ArrayList<>(own);
        final Iterator<Coin> free = worthSpending(rate, INPUTS_MAX).iterator();
        while (true) {
            final BigDecimal size = size(inputs.size(), outputs.size());
            final BigDecimal fee =
                feeOfSize.apply(size).min(settings.maxFeeRate().multiply(size)).setScale(SCALE, RoundingMode.UP);
            if (sum(inputs).compareTo(needed.add(fee)) >= 0) {
                return build(outputs, inputs, fee);
            }
            if (!free.hasNext()) {
                return new Signing.TooLittle();
            }
            final Coin coin = free.next();
            if (!inputs.contains(coin) && isUnused(coin)) {
                inputs.add(coin);
            }
        }
    }

    /** Change that would be dust is left to the fee. */
    private Signing build(final List<Order> orders, final List<Coin> inputs, final BigDecimal fee) {
        final BigDecimal change = sum(inputs).subtract(fee).subtract(paid(orders));
        final boolean hasChange = change.compareTo(settings.dust()) >= 0 && change.signum() > 0;
        final List<Map<String, String>> outputs = new ArrayList<>();
        orders.forEach(order -> outputs.add(Map.of(order.address(), order.quantity().toPlainString())));
        if (hasChange) {
            outputs.add(Map.of(holdings.address(Transfer.HOT), change.toPlainString()));
        }
        final String bytes = keys.sign(node.require("createrawtransaction", inputs.stream().map(coin ->
            Map.of("txid", transactionId(coin), "vout", position(coin), "sequence", SEQUENCE)).toList(), outputs).asString(),
            List.of());
        return new Signing.Signed(node.require("decoderawtransaction", bytes).get("txid").asString(), bytes,
            hasChange ? fee : fee.add(change), inputs.stream().map(Coin::slot).toList());
    }

    /** The node's coin, or JSON's null if it is spent. */
    JsonNode unspent(final Coin coin, final boolean withMempool) {
        return node.call("gettxout", transactionId(coin), position(coin), withMempool);
    }

    /** The mempool covers transactions that lost records no longer have. */
    private boolean isUnused(final Coin coin) {
        return !unspent(coin, true).isNull();
    }

    private List<Coin> worthSpending(final BigDecimal rate, final int limit) {
        return holdings.freeCoins(rate.multiply(BigDecimal.valueOf(INPUT_SIZE)), limit);
    }

    private List<Order> outputs(final List<Order> orders) {
        return orders.stream().filter(order -> order.quantity().signum() > 0).toList();
    }

    /** A node without an estimate has no "feerate". Its rates are per 1,000 virtual bytes. */
    private BigDecimal rate() {
        return node.require("estimatesmartfee", TARGET_BLOCKS).path("feerate").decimalValue(BigDecimal.ZERO)
            .max(node.require("getmempoolinfo").get("mempoolminfee").decimalValue()).movePointLeft(3).min(settings.maxFeeRate());
    }

    /** With an output for the change. */
    private static BigDecimal size(final int inputCount, final int outputCount) {
        return BigDecimal.valueOf(BASE_SIZE + (long) INPUT_SIZE * inputCount + OUTPUT_SIZE * (outputCount + 1L));
    }

    private static BigDecimal paid(final List<Order> orders) {
        return orders.stream().map(Order::quantity).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal sum(final List<Coin> coins) {
        return coins.stream().map(Coin::quantity).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static String transactionId(final Coin coin) {
        return coin.slot().split(":")[0];
    }

    private static int position(final Coin coin) {
        return Integer.parseInt(coin.slot().split(":")[1]);
    }
}
