package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.RequestError;
import org.bitcoinj.base.Base58;
import org.bitcoinj.base.Bech32;
import org.bitcoinj.base.exceptions.AddressFormatException;
import org.web3j.crypto.Keys;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;

/**
 * Checks addresses by the format that the wallet of their network names: {@code evm}, {@code text}, or
 * {@code bitcoin:PREFIX:VERSIONS} with the prefix of Bech32 and the version bytes of Base58, such as {@code bitcoin:bc:0,5}.
 */
public final class AddressFormat {
    /** All formats. */
    public static final String PATTERN = "evm|text|bitcoin:[a-z]{1,8}:[0-9]{1,3}(,[0-9]{1,3}){0,7}";

    /** Lengths in groups of five bits, without the version. */
    private static final int KEY_HASH_LENGTH = 32;
    private static final int SCRIPT_HASH_LENGTH = 52;
    private static final int GROUP_BITS = 5;
    private static final int BASE58_LENGTH = 21;

    private AddressFormat() {
    }

    /** An IBAN is printed in groups of four. Returns any other text as it is. */
    public static String withoutBlanksOfIban(final String text) {
        return text.matches("[A-Za-z]{2}[0-9]{2}(\\h[A-Za-z0-9]{4}){2,7}(\\h[A-Za-z0-9]{1,3})?")
            ? text.replaceAll("\\h", "").toUpperCase(Locale.ROOT) : text;
    }

    /**
     * The one spelling of an address.
     *
     * @throws RequestError if it is none of this network, or its checksum is wrong
     */
    public static String canonical(final Row.Network network, final String address) {
        final String[] format = network.addressFormat().split(":");
        final String canonical = switch (format[0]) {
            case "evm" -> evm(address);
            case "bitcoin" -> bitcoin(address, format[1], List.of(format[2].split(",")));
            default -> address;
        };
        if (canonical == null) {
            throw AccountCode.BAD_ADDRESS.error(
                "This is no address of the network " + network.network() + ", or it has a typing error.");
        }
        return canonical;
    }

    /** Mixed case is a checksum (EIP-55). Coins at the zero address are burnt. */
    private static String evm(final String address) {
        if (!address.matches("0x[0-9a-fA-F]{40}") || new BigInteger(address.substring(2), 16).signum() == 0) {
            return null;
        }
        final String checked = Keys.toChecksumAddress(address);
        return address.equals(checked) || address.matches("0x([0-9a-f]+|[0-9A-F]+)") ? checked : null;
    }

    /** Witness versions above 1 have no meaning yet: anybody could take their coins. */
    private static String bitcoin(final String address, final String prefix, final List<String> versions) {
        try {
            final String lower = address.toLowerCase(Locale.ROOT);
            if (!lower.startsWith(prefix + '1')) {
                final byte[] bytes = Base58.decodeChecked(address);
                return bytes.length == BASE58_LENGTH && versions.contains(Integer.toString(bytes[0] & 0xFF)) ? address : null;
            }
            final Bech32.Bech32Data decoded = Bech32.decode(address);
            final byte[] data = decoded.bytes();
            final int length = data.length - 1;
            final boolean isKnown = decoded.encoding == Bech32.Encoding.BECH32
                ? (length == KEY_HASH_LENGTH || length == SCRIPT_HASH_LENGTH) && data[0] == 0
                : length == SCRIPT_HASH_LENGTH && data[0] == 1;
            return isKnown && hasZeroPadding(data) && decoded.hrp.equals(prefix) ? lower : null;
        } catch (final AddressFormatException malformed) {
            return null;
        }
    }

    /** The bits of the last group that belong to no byte must be zero (BIP 173). The checksum does not ensure that. */
    private static boolean hasZeroPadding(final byte[] data) {
        final int paddingBits = (data.length - 1) * GROUP_BITS % Byte.SIZE;
        return (data[data.length - 1] & (1 << paddingBits) - 1) == 0;
    }
}
