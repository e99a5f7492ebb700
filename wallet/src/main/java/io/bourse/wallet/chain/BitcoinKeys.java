package io.bourse.wallet.chain;

import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Transfer;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The encrypted wallet of a Bitcoin node. It only makes addresses and signs. */
final class BitcoinKeys {
    private static final int UNLOCK_SECONDS = 10;
    /** Addresses can be skipped, so a key may be this much further in the node's sequence than its number says. */
    private static final int LOOKAHEAD = 1_000;
    private static final String KEYPOOL_EMPTY = "-12";
    private static final String WRONG_PASSPHRASE = "-14";
    /** No transaction has this id, so a signature for its output can never be used. */
    private static final String NO_TRANSACTION = "1".repeat(64);

    private final JsonRpc node;
    private final Holdings holdings;
    private final String passphrase;

    BitcoinKeys(final JsonRpc node, final Holdings holdings, final String passphrase) {
        this.node = node;
        this.holdings = holdings;
        this.passphrase = passphrase;
    }

    static void encrypt(final JsonRpc node, final String passphrase, final Optional<String> former) {
        if (!isEncrypted(node)) {
            node.call("encryptwallet", passphrase);
        } else if (former.isPresent() && !tryUnlock(node, passphrase)) {
            node.call("walletpassphrasechange", former.get(), passphrase);
        }
        unlock(node, passphrase);
        node.call("walletlock");
    }

    /** Signs for the first and the last address. */
    void prove() {
        if (!isEncrypted(node)) {
            throw new Problem("the node's wallet is not encrypted: run bourse wallet encrypt with the name of this network");
        }
        for (final long number : List.of(Transfer.HOT, holdings.lastNumber())) {
            final String address = holdings.address(number);
            if (!owns(number, address)) {
                throw new Problem("the node's wallet lacks the key of " + address + ": load the backup of the right wallet");
            }
            final String script = node.require("validateaddress", address).get("scriptPubKey").asString();
            sign(node.require("createrawtransaction", List.of(Map.of("txid", NO_TRANSACTION, "vout", 0)),
                List.of(Map.of(address, "1"))).asString(),
                List.of(Map.of("txid", NO_TRANSACTION, "vout", 0, "scriptPubKey", script, "amount", "1")));
        }
    }

    /** A wallet from a backup gives its addresses out again. */
    String newAddress() {
        String address = nextAddress();
        while (holdings.number(address) != Transfer.OUTSIDE) {
            address = nextAddress();
        }
        return address;
    }

    /** A wallet from a backup knows the later keys only after it has derived them again. */
    boolean owns(final long number, final String address) {
        if (!isMine(address)) {
            unlocked("keypoolrefill", number + LOOKAHEAD);
        }
        return isMine(address);
    }

    /** @param coins those that the node does not know */
    String sign(final String transaction, final List<Map<String, Object>> coins) {
        final JsonNode signed = unlocked("signrawtransactionwithwallet", transaction, coins);
        if (!signed.get("complete").asBoolean()) {
            throw new Problem.Refused("", "the node's wallet cannot sign: " + signed.at("/errors/0/error").asString());
        }
        return signed.get("hex").asString();
    }

    private boolean isMine(final String address) {
        return node.require("getaddressinfo", address).get("ismine").asBoolean();
    }

    private String nextAddress() {
        try {
            return node.require("getnewaddress", "", "bech32").asString();
        } catch (final Problem.Refused refused) {
            if (!refused.code().equals(KEYPOOL_EMPTY)) {
                throw refused;
            }
            unlocked("keypoolrefill");
            return node.require("getnewaddress", "", "bech32").asString();
        }
    }

    private JsonNode unlocked(final String method, final Object... parameters) {
        unlock(node, passphrase);
        try {
            return node.call(method, parameters);
        } finally {
            node.call("walletlock");
        }
    }

    private static boolean isEncrypted(final JsonRpc node) {
        return node.require("getwalletinfo").has("unlocked_until");
    }

    private static void unlock(final JsonRpc node, final String passphrase) {
        if (!tryUnlock(node, passphrase)) {
            throw new Problem("the passphrase does not unlock the node's wallet: restore the passphrase files from your " +
                "backup, or call walletpassphrasechange with the one in passphrase_file, by default NETWORK.passphrase");
        }
    }

    private static boolean tryUnlock(final JsonRpc node, final String passphrase) {
        try {
            node.call("walletpassphrase", passphrase, UNLOCK_SECONDS);
            return true;
        } catch (final Problem.Refused refused) {
            if (!refused.code().equals(WRONG_PASSPHRASE)) {
                throw refused;
            }
            return false;
        }
    }
}
