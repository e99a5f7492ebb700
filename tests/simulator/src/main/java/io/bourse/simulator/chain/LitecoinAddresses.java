package io.bourse.simulator.chain;

import org.bitcoinj.base.Base58;
import org.bitcoinj.base.Bech32;
import org.bitcoinj.base.exceptions.AddressFormatException;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** The addresses of Litecoin's regtest chain. Each is made from 32 bytes in hex. */
public final class LitecoinAddresses {
    /** All that a node accepts, as {@code chains.json} names them. */
    public static final String FORMAT = "bitcoin:rltc:111,58,196";

    private static final String PREFIX = "rltc";
    private static final int KEY_HASH = 111;
    private static final int SCRIPT_HASH = 58;
    private static final int OLDER_SCRIPT_HASH = 196;
    private static final int HASH_LENGTH = 20;
    /** Lengths in groups of five bits. The longer one ends with four bits of padding. */
    private static final int KEY_GROUPS = 32;
    private static final int SCRIPT_GROUPS = 52;
    private static final int PADDING_MASK = 0xF;

    private LitecoinAddresses() {
    }

    /** P2WPKH. */
    public static String witness(final String id) {
        return bech32(id, KEY_GROUPS, 0);
    }

    /** P2PKH. */
    public static String legacy(final String id) {
        return Base58.encodeChecked(KEY_HASH, hash(id));
    }

    /** P2SH in the spelling that Litecoin once shared with Bitcoin. */
    public static String olderScriptHash(final String id) {
        return Base58.encodeChecked(OLDER_SCRIPT_HASH, hash(id));
    }

    /** P2WSH with a right checksum, and padding that is not zero. */
    public static String badlyPadded(final String id) {
        return bech32(id, SCRIPT_GROUPS, 1);
    }

    /** How a node shows an address; empty if it is invalid. */
    static Optional<String> spelling(final String address) {
        try {
            if (address.startsWith(PREFIX + '1')) {
                final byte[] groups = Bech32.decode(address).bytes();
                final boolean isValid = groups.length == KEY_GROUPS + 1 || (groups[groups.length - 1] & PADDING_MASK) == 0;
                return isValid ? Optional.of(address) : Optional.empty();
            }
            final byte[] bytes = Base58.decodeChecked(address);
            return Optional.of((bytes[0] & 0xFF) != OLDER_SCRIPT_HASH ? address
                : Base58.encodeChecked(SCRIPT_HASH, Arrays.copyOfRange(bytes, 1, bytes.length)));
        } catch (final AddressFormatException invalid) {
            return Optional.empty();
        }
    }

    private static String bech32(final String id, final int groupCount, final int lastGroup) {
        final byte[] groups = new byte[1 + groupCount];
        for (int i = 1; i < groupCount; i++) {
            groups[i] = (byte) Character.digit(id.charAt(i), 16);
        }
        groups[groupCount] = (byte) lastGroup;
        return Bech32.encode(Bech32.Encoding.BECH32, PREFIX, new Bech32.Bech32Bytes(groups) { });
    }

    private static byte[] hash(final String id) {
        return Arrays.copyOf(HexFormat.of().parseHex(id), HASH_LENGTH);
    }
}
