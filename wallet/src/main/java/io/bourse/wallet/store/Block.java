package io.bourse.wallet.store;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What concerns the wallet in a block.
 *
 * @param spends the transaction that has used a slot, by slot. A slot is a nonce or a coin of the wallet: it can be used once
 * @param coins  new coins, on chains that have them
 */
public record Block(String hash, String parent, List<Transfer> transfers, Map<String, String> spends, List<Coin> coins) {
    /** An output that belongs to the address with this number. */
    public record Coin(String slot, long number, BigDecimal quantity) {
    }

    /** A block to which nothing is added yet. */
    public Block(final String hash, final String parent) {
        this(hash, parent, new ArrayList<>(), new HashMap<>(), new ArrayList<>());
    }
}
