package io.bourse.wallet.chain;

import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Transfer;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Pattern;

import static io.bourse.wallet.chain.EvmBlocks.amount;
import static io.bourse.wallet.chain.EvmBlocks.number;

/**
 * What transactions cost on an EVM chain, in its own coin. Rollups also charge for publishing a transaction on their parent
 * chain:
 * Arbitrum as further gas, and the OP Stack and Scroll as an L1 fee beside the gas.
 */
final class EvmFees {
    static final int WEI_SCALE = 18;

    private static final long PLAIN_GAS = 21_000;
    /** A token transfer costs 17,100 more if the recipient's balance has become zero since the estimate. */
    private static final long GAS_MARGIN = 25_000;
    /** The contracts of the OP Stack and of Scroll that have {@code getL1Fee(bytes)}. */
    private static final List<String> ORACLES =
        List.of("0x420000000000000000000000000000000000000F", "0x5300000000000000000000000000000000000002");
    /** Asks for the fee of 192 bytes that cannot be compressed, which is more than any transaction of the wallet has. */
    private static final String GET_L1_FEE = "0x49948e0e%064x%064x%s".formatted(32, 192,
        Numeric.toHexStringNoPrefix(BigInteger.valueOf(3).pow(969)));
    private static final Pattern FAILS = Pattern.compile("(?i)revert|invalid (opcode|jump)|out of gas|gas required|EVM error");

    private final JsonRpc node;
    private final ChainSettings settings;
    private final Holdings holdings;
    private final List<String> oracles = new ArrayList<>(ORACLES);
    private BigInteger lastL1Fee = BigInteger.ZERO;
    private long newAccountGas;
    private long measuredHeight = -1;

    /** A message call, with the value in wei. */
    record Call(String from, String to, BigInteger value, String data) {
        static Call nothing(final String address) {
            return new Call(address, address, BigInteger.ZERO, "0x");
        }
    }

    EvmFees(final JsonRpc node, final ChainSettings settings, final Holdings holdings) {
        this.holdings = holdings;
        this.node = node;
        this.settings = settings;
    }

    /** A step above the node's price of gas, because the base fee may rise before the next block. */
    BigDecimal price() {
        return coins(amount(node.require("eth_gasPrice"))).multiply(Chain.FEE_STEP).min(settings.maxFeeRate())
            .setScale(WEI_SCALE, RoundingMode.DOWN);
    }

    /** The gas to offer for a call; empty if it would fail, or use more than {@code gas_limit}. Unused gas costs nothing. */
    OptionalLong gas(final Call call) {
        final long estimate;
        try {
            estimate = estimate(call);
        } catch (final Problem.Refused refused) {
            if (FAILS.matcher(refused.getMessage()).find()) {
                return OptionalLong.empty();
            }
            throw refused;
        }
        if (estimate == PLAIN_GAS && PLAIN_GAS <= settings.gasLimit()) {
            return OptionalLong.of(PLAIN_GAS);
        }
        final String payer = call.value().signum() > 0 ? call.from() : holdings.address(Transfer.HOT);
        if (holdings.balance(holdings.number(payer), settings.ownCoin()).signum() <= 0) {
            // The price of new state cannot be measured without ether, and no withdrawal can be signed without it either.
            return OptionalLong.of(estimate + estimate / 4 + GAS_MARGIN);
        }
        if (estimate > settings.gasLimit() || measuredHeight != holdings.tip()) {
            measureNewAccount(payer);
        }
        final long wanted = estimate + estimate / 4 + Math.max(GAS_MARGIN, newAccountGas);
        if (wanted <= settings.gasLimit()) {
            return OptionalLong.of(wanted);
        }
        final long surcharge = Math.max(0, estimate(Call.nothing(call.from())) - PLAIN_GAS);
        final long most = settings.gasLimit() + 2 * surcharge + newAccountGas;
        return estimate > most ? OptionalLong.empty() : OptionalLong.of(Math.min(wanted, most));
    }

    /**
     * Asks what the chain charges for new state (EIP-8037). A new account costs more than the storage for a token's new holder.
     * The recipient is random, so that nobody can create it beforehand.
     */
    private void measureNewAccount(final String payer) {
        final String unused = Hash.sha3String(UUID.randomUUID().toString()).substring(0, payer.length());
        newAccountGas = Math.max(0, estimate(new Call(payer, unused, BigInteger.ONE, "0x")) - estimate(Call.nothing(payer)));
        measuredHeight = holdings.tip();
    }

    /** What to keep aside for the L1 fee, which no field of a transaction limits: twice the present one. */
    BigDecimal l1Reserve() {
        BigInteger fee = lastL1Fee;
        for (final String oracle : List.copyOf(oracles)) {
            final JsonNode result = node.require("eth_call", Map.of("to", oracle, "data", GET_L1_FEE), "latest");
            if (result.asString().equals("0x")) {
                oracles.remove(oracle);
            }
            fee = fee.max(number(result));
        }
        return coins(fee.shiftLeft(1));
    }

    /** What the sender of a transaction has paid. */
    BigDecimal paid(final JsonNode receipt) {
        final BigInteger gas = amount(receipt.path("gasUsed"));
        lastL1Fee = number(receipt.path("l1Fee"));
        // The OP Stack changed the unit of this scalar with the upgrade that added daFootprintGasScalar.
        final BigInteger scaled = gas.multiply(number(receipt.path("operatorFeeScalar")));
        final BigInteger operatorFee = number(receipt.path("operatorFeeConstant")).add(receipt.has("daFootprintGasScalar")
            ? scaled.multiply(BigInteger.valueOf(100)) : scaled.divide(BigInteger.valueOf(1_000_000)));
        return coins(gas.multiply(amount(receipt.path("effectiveGasPrice"))).add(lastL1Fee).add(operatorFee));
    }

    /** Without a price, a node does not ask whether the sender can pay for the gas. */
    private long estimate(final Call call) {
        return amount(node.require("eth_estimateGas", Map.of("from", call.from(), "to", call.to(),
            "value", Numeric.encodeQuantity(call.value()), "data", call.data()), "latest")).longValueExact();
    }

    private static BigDecimal coins(final BigInteger wei) {
        return new BigDecimal(wei, WEI_SCALE);
    }
}
