package io.bourse.wallet.chain;

import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Keys;
import org.web3j.crypto.MnemonicUtils;

/** The keys of one EVM chain: {@code m/44'/60'/CHAIN'/0/NUMBER} of BIP 32, from the words of BIP 39. */
final class EvmKeys {
    private static final int PURPOSE = 44;
    private static final int ETHER = 60;

    private final Bip32ECKeyPair parent;

    EvmKeys(final String words, final int chainId) {
        final int hardened = Bip32ECKeyPair.HARDENED_BIT;
        parent = Bip32ECKeyPair.deriveKeyPair(Bip32ECKeyPair.generateKeyPair(MnemonicUtils.generateSeed(words, "")),
            new int[] {PURPOSE | hardened, ETHER | hardened, chainId | hardened, 0});
    }

    Credentials of(final long number) {
        return Credentials.create(Bip32ECKeyPair.deriveKeyPair(parent, new int[] {Math.toIntExact(number)}));
    }

    /** Mixed case is a checksum (EIP-55). */
    static boolean isAddress(final String text) {
        return text.matches("0x[0-9a-f]{40}") || text.matches("0x[0-9a-fA-F]{40}") && text.equals(Keys.toChecksumAddress(text));
    }
}
