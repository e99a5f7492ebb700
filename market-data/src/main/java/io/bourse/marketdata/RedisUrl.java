package io.bourse.marketdata;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a Redis URL.
 *
 * @param addresses of the server, the sentinels or nodes of the cluster, such as {@code rediss://host:6379}
 * @param user      null for the default user
 * @param password  null for none
 * @param master    name of the master that the sentinels monitor; null for other topologies
 * @param caFile    the only authorities that TLS trusts; null for those of Java
 */
public record RedisUrl(
    Topology topology, List<String> addresses, String user, String password, String master, int database, String caFile) {
    static final String FORMS = "redis://[user:password@]host[:port][/database], " +
        "redis+sentinel://[user:password@]host[:port],.../master[/database] or " +
        "redis+cluster://[user:password@]host[:port],...; rediss for TLS, and ?ca-file=FILE for its authorities";

    private static final String CA_FILE = "?ca-file=";
    private static final String START = "(?<scheme>rediss?)";
    private static final String CREDENTIALS = "://(?:(?:(?<user>[^:@/]*):)?(?<password>[^@/]*)@)?";
    private static final String HOST = "(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?";
    private static final String HOSTS = "(?<hosts>" + HOST + "(?:," + HOST + ")*)";
    private static final String DATABASE = "(?:/(?<database>\\d{1,5})?)?";

    /** How the servers are found. */
    public enum Topology {
        SINGLE(6379, START + CREDENTIALS + "(?<hosts>" + HOST + ")" + DATABASE),
        SENTINEL(26379, START + "\\+sentinel" + CREDENTIALS + HOSTS + "/(?<master>[\\w.-]+)" + DATABASE),
        CLUSTER(6379, START + "\\+cluster" + CREDENTIALS + HOSTS + "(?:/(?<database>0)?)?");

        private final int defaultPort;
        private final Pattern form;

        Topology(final int defaultPort, final String form) {
            this.defaultPort = defaultPort;
            this.form = Pattern.compile(form + "(?:\\" + CA_FILE + "(?<ca>.+))?");
        }
    }

    /** A URL that trusts only the authorities of a PEM file, unless it names its own. */
    public static String trusting(final String url, final Path caFile) {
        return url.contains(CA_FILE) ? url
            : url + CA_FILE + URLEncoder.encode(caFile.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** @throws IllegalArgumentException if the text has none of the {@link #FORMS}; the message omits the password */
    public static RedisUrl parse(final String text) {
        for (final Topology topology : Topology.values()) {
            final Matcher url = topology.form.matcher(text);
            if (url.matches() && !text.matches(".*%(?!\\p{XDigit}{2}).*")) {
                final List<String> addresses = Stream.of(url.group("hosts").split(",")).map(host ->
                    url.group("scheme") + "://" + host + (host.matches(".*:\\d+") ? "" : ":" + topology.defaultPort)).toList();
                return new RedisUrl(topology, addresses, decoded(url.group("user")), decoded(url.group("password")),
                    topology == Topology.SENTINEL ? url.group("master") : null,
                    url.group("database") == null ? 0 : Integer.parseInt(url.group("database")), decoded(url.group("ca")));
            }
        }
        throw new IllegalArgumentException("the Redis URL must be " + FORMS);
    }

    @Override
    public String toString() {
        return topology + " " + addresses;
    }

    private static String decoded(final String text) {
        return text == null || text.isEmpty() ? null : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
