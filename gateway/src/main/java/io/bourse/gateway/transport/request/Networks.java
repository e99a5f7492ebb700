package io.bourse.gateway.transport.request;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;

/** Networks such as {@code 192.0.2.0/24} or {@code 2001:db8::/32}, or one address. */
public final class Networks {
    private Networks() {
    }

    /** Whether a text names a network. */
    public static boolean isNetwork(final String text) {
        try {
            final String[] parts = text.split("/", 2);
            final int bits = 8 * InetAddress.ofLiteral(parts[0]).getAddress().length;
            // 192.0.2 would be read as 192.0.0.2.
            final boolean isWhole = parts[0].indexOf(':') >= 0 || parts[0].chars().filter(c -> c == '.').count() == 3;
            return isWhole && (parts.length == 1 || parts[1].matches("[0-9]{1,3}") && Integer.parseInt(parts[1]) <= bits);
        } catch (final IllegalArgumentException noAddress) {
            return false;
        }
    }

    /** Whether a text is a single address. */
    public static boolean isAddress(final String text) {
        return text.indexOf('/') < 0 && isNetwork(text);
    }

    /** Whether an address is in one of the networks, or there are none. */
    public static boolean contain(final List<String> networks, final String address) {
        return networks.isEmpty() || networks.stream().anyMatch(network -> contains(network, address));
    }

    /** Key for limits per client: the address, or for IPv6 its network of 64 bits. */
    public static String keyOf(final String address) {
        if (address.indexOf(':') < 0) {
            return address;
        }
        // Proxies abbreviate groups of zeros.
        final String[] groups = InetAddress.ofLiteral(address).getHostAddress().split(":");
        return groups.length < 8 ? groups[0] : String.join(":", groups[0], groups[1], groups[2], groups[3]) + "::";
    }

    private static boolean contains(final String network, final String address) {
        final String[] parts = network.split("/", 2);
        final byte[] first = InetAddress.ofLiteral(parts[0]).getAddress();
        final byte[] other = InetAddress.ofLiteral(address).getAddress();
        if (first.length != other.length) {
            return false;
        }
        final int hostBits = parts.length == 1 ? 0 : Byte.SIZE * first.length - Integer.parseInt(parts[1]);
        return new BigInteger(1, first).xor(new BigInteger(1, other)).bitLength() <= hostBits;
    }
}
