package io.bourse.deploy;

import io.bourse.deploy.config.HostNames;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.StoreUrl;
import io.bourse.deploy.config.StoreUrl.Protection;
import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.transport.request.Networks;
import io.bourse.marketdata.RedisUrl;

import java.net.InetAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Turns the real addresses that an operator names into those at which roles reach each other safely. */
record Addresses(Optional<Tunnel> tunnel, SafetyOptions safety) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");

    /** The hosts of an option in one spelling each, so that none joins the tunnel twice. */
    static List<String> hosts(final String option, final List<String> given) {
        final List<String> hosts = given.stream().map(host -> host(option, host)).toList();
        if (new HashSet<>(hosts).size() < hosts.size()) {
            throw new StartupException(option + " names a host twice");
        }
        return hosts;
    }

    /** The name of a host's folder. */
    String outside(final String host) {
        return tunnel.map(it -> it.outside(host)).orElse(host);
    }

    /** The address of a host for the other hosts. It joins the tunnel, if there is one. */
    String inside(final String host) {
        if (tunnel.isEmpty() && host.contains(":")) {
            throw new StartupException("roles reach an IPv6 address such as " + host + " only through the tunnel");
        }
        return tunnel.isEmpty() || HostNames.isLoopback(host) ? host : tunnel.get().join(host);
    }

    List<String> trustedProxies() {
        return safety.trustedProxies().stream()
            .map(proxy -> tunnel.isEmpty() || proxy.contains("/") ? proxy : inside(host("--trusted-proxies", proxy))).toList();
    }

    /** Whether a load balancer cannot reach the addresses in the tunnel. */
    boolean hasProxyOutside() {
        return tunnel.isPresent() && trustedProxies().stream()
            .anyMatch(proxy -> !tunnel.get().contains(proxy) && !HostNames.isLoopback(proxy.split("/")[0]));
    }

    String postgresUrl(final String given) {
        final StoreUrl url = StoreUrl.postgres(given);
        return protect("--postgres-url", url).orElseGet(() -> {
            if (url.protection() == Protection.NONE) {
                return given + (given.contains("?") ? "&" : "?") + StoreUrl.VERIFY_FULL;
            }
            throw new StartupException("--postgres-url does not verify its server: write " + StoreUrl.VERIFY_FULL
                + (tunnel.isEmpty() ? "" : ", or omit sslmode so that its host joins the tunnel"));
        });
    }

    String redisUrl(final String given) {
        final String url = protect("--redis-url", StoreUrl.redis(given)).orElseThrow(() -> new StartupException(
            "--redis-url leads outside a tunnel, so it needs TLS: begin it with rediss, and give --ca-file for a private CA"));
        if (safety.redisPasswordFile() == null) {
            if (RedisUrl.parse(url).password() == null && !safety.isPlainTextAllowed()) {
                throw new StartupException("Redis needs a password: set its requirepass, and add --redis-password-file FILE");
            }
            return url;
        }
        final String password = Secrets.read(safety.redisPasswordFile());
        if (password.isEmpty()) {
            throw new StartupException(safety.redisPasswordFile() + " is empty: put the password of Redis there");
        }
        final int begin = url.indexOf("://") + "://".length();
        final int at = url.indexOf('@');
        final String user = at < 0 ? "" : url.substring(begin, at).replaceFirst(":.*", "");
        final String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");
        return url.substring(0, begin) + user + ":" + encoded + "@" + url.substring(at < 0 ? begin : at + 1);
    }

    /** A store without TLS joins the tunnel. Empty if nothing protects it, and the operator has not accepted that. */
    private Optional<String> protect(final String option, final StoreUrl url) {
        if (url.protection() == Protection.VERIFIED_TLS) {
            return Optional.of(url.text());
        }
        // An address in the tunnel's network that is no peer is refused here.
        url.hosts().forEach(this::outside);
        final boolean isInside = url.hosts().stream()
            .allMatch(host -> HostNames.isLoopback(host) || tunnel.filter(it -> it.contains(host)).isPresent());
        if (!isInside && tunnel.isPresent() && url.protection() == Protection.NONE) {
            return Optional.of(url.at(host -> inside(host(option, host))));
        }
        return Optional.of(url.text()).filter(_ -> isInside || safety.isPlainTextAllowed());
    }

    private static String host(final String option, final String given) {
        final String host = given.replaceFirst("^\\[(.*)]$", "$1");
        if (Networks.isAddress(host)) {
            return InetAddress.ofLiteral(host).getHostAddress();
        }
        if (!NAME.matcher(host).matches() || host.matches("[0-9.]+")) {
            throw new StartupException(option + " must be names or addresses of hosts, not '" + given + "'");
        }
        return host.toLowerCase(Locale.ROOT);
    }
}
