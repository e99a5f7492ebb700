package io.bourse.simulator.custody;

import io.bourse.simulator.chain.BitcoinNode;
import io.bourse.simulator.chain.EvmNode;
import io.bourse.simulator.chain.LitecoinAddresses;
import io.bourse.wallet.chain.ChainSettings;

import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The wallet's {@code chains.json}, which faults and the operator change. */
final class Setup {
    static final int CONFIRMATIONS = 3;
    static final BigDecimal MIN_DEPOSIT = new BigDecimal("0.05");
    static final BigDecimal HOT_MAX = BigDecimal.valueOf(40);
    static final BigDecimal PER_DAY = BigDecimal.valueOf(500);

    private static final int POLL_MS = 700;
    private static final int STATEMENT_SECONDS = 6;
    private static final int REPLACE_AFTER_BLOCKS = 2;

    final boolean isEvm;
    final String coldAddress;
    final Map<String, BigDecimal> adjustments = new TreeMap<>();
    List<String> accepted = List.of();
    /** The contract of the token; null if it is not listed. */
    String contract = EvmNode.TOKEN_CONTRACT;
    BigDecimal perDay = PER_DAY;
    long firstBlock = 1;
    int confirmations = CONFIRMATIONS;
    boolean hasTraces = true;

    Setup(final boolean isEvm, final String coldAddress) {
        this.isEvm = isEvm;
        this.coldAddress = coldAddress;
    }

    /** The chain's own coin comes first. */
    List<String> assets() {
        return isEvm ? List.of(EvmNode.ETHER, EvmNode.TOKEN) : List.of(BitcoinNode.COIN);
    }

    ChainSettings settings() {
        final Map<String, ChainSettings.Coin> coins = new TreeMap<>();
        coins.put(assets().getFirst(), coin(assets().getFirst(), null));
        if (isEvm && contract != null) {
            coins.put(EvmNode.TOKEN, coin(EvmNode.TOKEN, contract));
        }
        return new ChainSettings(isEvm ? "evm" : "bitcoin", URI.create("http://" + World.NODE_HOST), null,
            isEvm ? Long.toString(EvmNode.CHAIN_ID) : "regtest", isEvm ? null : LitecoinAddresses.FORMAT, firstBlock,
            confirmations,
            new BigDecimal(isEvm ? "0.00000002" : "0.0000003"), REPLACE_AFTER_BLOCKS, null, isEvm ? hasTraces : null,
            isEvm ? null : new BigDecimal("0.0000546"), coldAddress, POLL_MS, STATEMENT_SECONDS, null, accepted, coins,
            isEvm ? Boolean.TRUE : null, null, false);
    }

    private ChainSettings.Coin coin(final String asset, final String tokenContract) {
        return new ChainSettings.Coin(tokenContract, isEvm ? 18 : 8, MIN_DEPOSIT, new BigDecimal("0.1"), new BigDecimal("0.01"),
            perDay, null, HOT_MAX, adjustments.get(asset), null);
    }
}
