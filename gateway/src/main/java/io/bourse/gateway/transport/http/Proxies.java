package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.Networks;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.tcp.PlainText;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Trusted reverse proxies, which name the address of the client. */
public final class Proxies {
    /** No trusted proxies. */
    public static final Proxies NONE = new Proxies(List.of(), "X-Forwarded-For");

    /** An IPv6 address in brackets or an IPv4 address, perhaps with a port. */
    private static final String NODE = "(?:\\[([0-9a-f:.]+)]|([0-9.]+))(?::[0-9]+)?";
    private static final Pattern ELEMENT = Pattern.compile("(?i)^" + NODE + "$");
    /** The parameter {@code for} of RFC 7239. */
    private static final Pattern FOR = Pattern.compile("(?i)(?:^|;) *for=\"?" + NODE + "\"?(?:;|$)");

    private final List<String> networks;
    private final String header;
    private final PlainText plainText;

    /** Takes plain text only from the proxies. */
    public Proxies(final List<String> networks, final String header) {
        this(networks, header, new PlainText(networks));
    }

    /**
     * @param networks such as {@code 192.0.2.0/24}; empty for no trusted proxies
     * @param header   X-Forwarded-For, Forwarded or PROXY. Only one is read, because a proxy passes the others on as the client
     *                 has sent them
     * @throws IllegalArgumentException if a text is not a network, or the header is unknown
     */
    public Proxies(final List<String> networks, final String header, final PlainText plainText) {
        if (!header.matches("(?i)X-Forwarded-For|Forwarded|PROXY")) {
            throw new IllegalArgumentException("--proxy-header must be X-Forwarded-For, Forwarded or PROXY, not " + header);
        }
        this.header = header;
        this.plainText = plainText;
        this.networks = networks.stream().filter(text -> !text.isEmpty()).toList();
        this.networks.stream().filter(text -> !Networks.isNetwork(text)).findFirst().ifPresent(text -> {
            throw new IllegalArgumentException("--trusted-proxies " + text + " is not a network such as 192.0.2.0/24");
        });
    }

    PlainText plainText() {
        return plainText;
    }

    boolean isTrusted(final String address) {
        return !networks.isEmpty() && Networks.contain(networks, address);
    }

    /** Whether connections of trusted proxies begin with a header of the PROXY protocol. */
    public boolean isProxyProtocol() {
        return "PROXY".equalsIgnoreCase(header);
    }

    /**
     * The address of the client. Each proxy appends the address from which it has received the request, so the client is the
     * last one that is not a trusted proxy. Earlier entries may be forged by the client.
     *
     * @throws RequestError if a trusted proxy sends something that is not an address
     */
    String client(final String remoteAddress, final HttpHeaders headers) {
        if (isProxyProtocol() || networks.isEmpty()) {
            return remoteAddress;
        }
        String client = remoteAddress;
        final String[] addresses = String.join(",", headers.getAll(header)).split(",");
        for (int i = addresses.length - 1; i >= 0 && isTrusted(client) && !addresses[i].isBlank(); i--) {
            client = address(addresses[i].trim());
            if (!Networks.isAddress(client)) {
                throw RequestCode.BAD_FORWARDED_FOR.error("The header " + header + " does not name an IP address.");
            }
        }
        return client;
    }

    private String address(final String element) {
        final boolean isForwarded = "Forwarded".equalsIgnoreCase(header);
        final Matcher node = (isForwarded ? FOR : ELEMENT).matcher(element);
        return node.find() ? Objects.requireNonNullElse(node.group(1), node.group(2)) : isForwarded ? "" : element;
    }
}
