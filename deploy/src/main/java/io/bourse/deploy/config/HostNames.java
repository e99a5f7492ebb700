package io.bourse.deploy.config;

import io.bourse.gateway.transport.request.Networks;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The names of the hosts of an installation, as this host resolves them. */
public final class HostNames {
    private HostNames() {
    }

    /** Those of members, gateways and this host. */
    public static List<String> of(final HostFile host) {
        final Stream<String> gateways = list(host, "gateway-urls").map(url -> URI.create(url).getHost());
        return Stream.of(list(host, "cluster-hosts"), gateways, list(host, "host")).flatMap(names -> names).distinct().toList();
    }

    /** Whether a name or address means the same machine on every host. It asks no name server. */
    public static boolean isLoopback(final String host) {
        return "localhost".equalsIgnoreCase(host) || Networks.isAddress(host) && InetAddress.ofLiteral(host).isLoopbackAddress();
    }

    public static Optional<InetAddress> resolve(final String name) {
        try {
            return Optional.of(InetAddress.getByName(name));
        } catch (final UnknownHostException unknown) {
            return Optional.empty();
        }
    }

    /**
     * Debian maps the name of a host to 127.0.1.1 on that host, from where no packet reaches another one.
     *
     * @throws IllegalArgumentException if a member is on loopback and another is not, or this host is and the members are not
     */
    public static void requireOneNetwork(final HostFile host) {
        final List<InetAddress> members = addresses(host, "cluster-hosts").toList();
        if (members.stream().allMatch(InetAddress::isLoopbackAddress)) {
            return;
        }
        Stream.concat(members.stream(), addresses(host, "host"))
            .filter(InetAddress::isLoopbackAddress).findFirst().ifPresent(address -> {
                throw new IllegalArgumentException(address.getHostName() + " is " + address.getHostAddress() + " here, which "
                    + "other hosts cannot reach: give it its real address in /etc/hosts, or use addresses in " + host.path());
            });
    }

    private static Stream<InetAddress> addresses(final HostFile host, final String option) {
        return list(host, option).flatMap(name -> resolve(name).stream());
    }

    private static Stream<String> list(final HostFile host, final String option) {
        return host.value(HostRole.OPERATOR, option).stream().flatMap(text -> Stream.of(text.split(",")));
    }
}
