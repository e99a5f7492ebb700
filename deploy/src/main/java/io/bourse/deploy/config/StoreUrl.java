package io.bourse.deploy.config;

import io.bourse.marketdata.RedisUrl;
import io.bourse.persistence.database.Postgres;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the URL of PostgreSQL or Redis says about the way to that store.
 *
 * @param text the URL, which may hold a password
 */
public record StoreUrl(String text, Protection protection) {
    public static final String VERIFY_FULL = "sslmode=verify-full";

    private static final Pattern SERVERS = Pattern.compile("[a-z:+]+://(?:[^@/?]*@)?([^/?]*).*");
    private static final Pattern HOST = Pattern.compile("(?<=^|,)(?:\\[([^]]+)]|([^:,]+))");

    /** What the URL itself does for a connection. */
    public enum Protection {
        /** It asks for nothing, so a tunnel can protect it. */
        NONE,
        /** It accepts any server, or goes on to servers that it does not name. */
        WEAK,
        VERIFIED_TLS
    }

    /** @throws IllegalArgumentException if the text is no URL of PostgreSQL */
    public static StoreUrl postgres(final String url) {
        Postgres.requireUrl(url);
        // The last value of a parameter counts.
        final String mode = url.matches(".*[?&]sslmode=.*") ? url.replaceFirst(".*[?&]sslmode=([^&]*).*", "$1")
            : url.matches(".*[?&]ssl(=true)?(&.*)?") ? "verify-full" : "";
        if ("verify-full".equals(mode) && !url.matches(".*(NonValidatingFactory|[?&]sslhostnameverifier=).*")) {
            return new StoreUrl(url, Protection.VERIFIED_TLS);
        }
        return new StoreUrl(url, mode.isEmpty() ? Protection.NONE : Protection.WEAK);
    }

    /** @throws IllegalArgumentException if the text is no URL of Redis */
    public static StoreUrl redis(final String url) {
        final boolean isSingle = RedisUrl.parse(url).topology() == RedisUrl.Topology.SINGLE;
        return new StoreUrl(
            url, url.startsWith("rediss") ? Protection.VERIFIED_TLS : isSingle ? Protection.NONE : Protection.WEAK);
    }

    /** The names or addresses of the servers; none if the driver takes this machine. */
    public List<String> hosts() {
        final Matcher servers = SERVERS.matcher(text);
        return (servers.matches() ? HOST.matcher(servers.group(1)).results() : Stream.<Matcher>empty())
            .map(host -> host.group(host.group(1) != null ? 1 : 2)).toList();
    }

    /** The URL with other IPv4 addresses for its servers. */
    public String at(final UnaryOperator<String> address) {
        final Matcher servers = SERVERS.matcher(text);
        return !servers.matches() ? text : text.substring(0, servers.start(1)) + HOST.matcher(servers.group(1))
            .replaceAll(host -> address.apply(host.group(host.group(1) != null ? 1 : 2))) + text.substring(servers.end(1));
    }

    @Override
    public String toString() {
        return String.join(",", hosts());
    }
}
