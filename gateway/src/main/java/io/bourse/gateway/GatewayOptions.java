package io.bourse.gateway;

import io.bourse.client.ClientOptions;
import io.bourse.gateway.business.mail.MailOptions;
import io.bourse.gateway.transport.http.Brand;
import io.bourse.gateway.transport.http.Proxies;
import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.gateway.transport.request.Networks;
import io.bourse.gateway.transport.tcp.PlainText;
import io.bourse.media.DedicatedCores;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Settings of a gateway, given as arguments or in a file that is named with {@code @file}. */
@CommandLine.Command(name = "gateway", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Serves REST, WebSocket and the web page, and talks to the cluster.")
public final class GatewayOptions extends ClientOptions {
    private static final int SIGN_UPS = 30;
    private static final int WEIGHT_PER_MINUTE = 30_000;
    private static final int ORDERS_PER_10_SECONDS = 1_000;
    private static final int DEMO_SIGN_UPS = 10_000;
    private static final int DRAIN_SECONDS_MAX = 120;
    private static final int CORES_MAX = 10;
    private static final int EVENT_LOOPS_MAX = 64;
    private static final int ADDRESS_DELAY_HOURS_MAX = 1_000;

    @Option(names = "--gateway-id", defaultValue = "1", paramLabel = "N",
        description = "Number of this gateway, from 1, unique among running gateways. Default: ${DEFAULT-VALUE}")
    private int gatewayId;

    @Option(names = "--http-host", defaultValue = "127.0.0.1", paramLabel = "HOST",
        description = "Address to listen at. Default: ${DEFAULT-VALUE}")
    private String httpHost;

    @Option(names = "--http-port", defaultValue = "8080", paramLabel = "PORT",
        description = "TCP port to listen at; 0 for any free one. Default: ${DEFAULT-VALUE}")
    private int httpPort;

    @Option(names = "--operator-host", defaultValue = "127.0.0.1", paramLabel = "HOST",
        description = "Address of the operator's page. Default: ${DEFAULT-VALUE}")
    private String operatorHost;

    @Option(names = "--operator-port", defaultValue = "-1", paramLabel = "PORT",
        description = "TCP port of the operator's page, with --http-tls if that is given; 0 for any free one, -1 for none. " +
            "Default: ${DEFAULT-VALUE}")
    private int operatorPort;

    @Option(names = "--gateway-urls", split = ",", paramLabel = "URL",
        description = "All gateways, such as http://10.0.0.11:8080, separated by commas. The operator's page shows them, and " +
            "while another one listens, this one opens its ports only when it is ready. Default: this one")
    private List<URI> gatewayUrls = new ArrayList<>();

    @Option(names = "--binary-port", defaultValue = "-1", paramLabel = "PORT",
        description = "TCP port of the binary protocol, at the same address; 0 for any free one, -1 for none. " +
            "Default: ${DEFAULT-VALUE}")
    private int binaryPort;

    @Option(names = "--fix-port", defaultValue = "-1", paramLabel = "PORT",
        description = "TCP port of FIX 4.4, at the same address; 0 for any free one, -1 for none. Default: ${DEFAULT-VALUE}")
    private int fixPort;

    @Option(names = "--binary-requests-per-second", defaultValue = "10000", paramLabel = "N",
        description = "Requests that one connection of the binary protocol may send; the limit for cancels is twice that. Also " +
            "limits the messages read from a FIX connection. Default: ${DEFAULT-VALUE}")
    private int binaryRequestsPerSecond;

    @Option(names = "--event-loops", paramLabel = "N",
        description = "Threads that serve connections, 1 to " + EVENT_LOOPS_MAX + ". With one or two, the binary protocol " +
            "stays on the thread that talks to the cluster. Default: half of the processors, from 2 to 8.")
    private int eventLoops = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 8);

    @Option(names = "--cores", split = ",", paramLabel = "CORE",
        description = "Up to ten cores, on which the media driver, the cluster agent and event loops of the binary protocol " +
            "spin, in this order. Without one a thread sleeps until it has work.")
    private List<Integer> cores = List.of();

    @Option(names = "--binary-tls", arity = "2", paramLabel = "FILE",
        description = "Certificate chain and private key, two PEM files, for TLS 1.3 at --binary-port and --fix-port. " +
            "Default: no TLS")
    private Path[] binaryTls;

    @Option(names = "--report-memory", defaultValue = "64", paramLabel = "MEGABYTES",
        description = "Memory for the newest reports of all accounts, which clients of the binary protocol and of FIX get " +
            "after a loss of their connection; a power of two from 1 to 1024. Default: ${DEFAULT-VALUE}")
    private int reportMegabytes;

    @Option(names = "--identity", defaultValue = "signed", paramLabel = "demo|signed",
        description = "signed: every request of a user needs a signature or a session; demo: it may also just name a demo " +
            "user, possible only on a loopback address and never at a production exchange. Default: ${DEFAULT-VALUE}")
    private Identity identity;

    @Option(names = "--auto-settle", defaultValue = "false", arity = "1", paramLabel = "true|false",
        description = "Whether withdrawals are settled at once, for play money, or by an operator. " +
            "Default: ${DEFAULT-VALUE}")
    private boolean isAutoSettle;

    @Option(names = "--address-delay", defaultValue = "24", paramLabel = "HOURS",
        description = "Delay before a newly saved address can be used for withdrawals. Default: ${DEFAULT-VALUE}")
    private int addressDelayHours;

    @Option(names = "--custody-webhook", paramLabel = "URL",
        description = "Address of a custodian's wallet service that is notified of withdrawals. Default: none")
    private String custodyWebhook;

    @Option(names = "--custody-webhook-secret-file", paramLabel = "FILE",
        description = "File with the secret that signs requests to --custody-webhook, readable by its owner only.")
    private Path custodyWebhookSecretFile;

    @Option(names = "--ca-file", paramLabel = "FILE",
        description = "Certificate authorities (PEM) that --custody-webhook and --mail-url trust beside those of Java. " +
            "Default: none")
    private Path caFile;

    @Option(names = "--cors-origins", split = ",", defaultValue = "", paramLabel = "ORIGIN",
        description = "Origins of other pages that may use the API, separated by commas. Default: none; on a demo " +
            "instance every page of this machine")
    private Set<String> corsOrigins;

    @Option(names = "--connections-per-address", defaultValue = "100", paramLabel = "N",
        description = "Connections that one client address may have. Default: ${DEFAULT-VALUE}")
    private int connectionsPerAddress;

    @Option(names = "--drain-seconds", defaultValue = "10", paramLabel = "SECONDS",
        description = "After SIGTERM, the time for the load balancer to notice, and then again for clients to log on at " +
            "another gateway before their orders are cancelled. 0 stops at once, and the most is " + DRAIN_SECONDS_MAX +
            ". Default: ${DEFAULT-VALUE}")
    private int drainSeconds;

    @Option(names = "--trusted-proxies", split = ",", defaultValue = "", paramLabel = "NETWORK",
        description = "Reverse proxies trusted to report client addresses (--proxy-header), such as 10.0.0.0/24, separated by " +
            "commas. Default: none")
    private List<String> trustedProxies;

    @Option(names = "--tunnel", paramLabel = "NETWORK",
        description = "Network of the tunnel between the hosts. Without TLS, a gateway serves only this network, its own host " +
            "and --trusted-proxies. Default: none")
    private String tunnel;

    @Option(names = "--unsafe-plain-text", defaultValue = "false", arity = "1", paramLabel = "true|false",
        description = "Whether every address may use HTTP and the binary protocol without TLS, so that passwords and orders " +
            "can be read on the way. Default: ${DEFAULT-VALUE}")
    private boolean isPlainTextAllowed;

    @Option(names = "--proxy-header", defaultValue = "X-Forwarded-For", paramLabel = "X-Forwarded-For|Forwarded|PROXY",
        description = "How trusted proxies name the client at --http-port; PROXY is the PROXY protocol, version 1 or 2. " +
            "Default: ${DEFAULT-VALUE}")
    private String proxyHeader;

    @Option(names = "--request-weight-per-minute", defaultValue = "0", paramLabel = "N",
        description = "Request weight of one client address at /api/v1. Default: 30000; no limit on a demo instance")
    private int weightPerMinute;

    @Option(names = "--orders-per-10-seconds", defaultValue = "0", paramLabel = "N",
        description = "Orders of one account at /api/v1. Default: 1000; no limit on a demo instance")
    private int ordersPer10Seconds;

    @Option(names = "--http-tls", arity = "2", paramLabel = "FILE",
        description = "Certificate chain and private key, two PEM files, for HTTPS at --http-port. Default: no TLS")
    private Path[] httpTls;

    @Option(names = "--sign-ups-per-hour", defaultValue = "0", paramLabel = "N",
        description = "Sign-ups per hour and client address; the overall limit is 100 times that. Default: 30; on a demo " +
            "instance 10000")
    private int signUpsPerHour;

    @Option(names = "--reserves-file", paramLabel = "FILE",
        description = "File of \"bourse reserves\", from which users get their proofs. It may come later. Default: none")
    private Path reservesFile;

    @Mixin
    private MailOptions mail = new MailOptions();

    @Mixin
    private Brand brand = new Brand();

    @Mixin
    private CompatibilityOptions compatibility = new CompatibilityOptions();

    @Option(names = "--master-key-file", required = true, paramLabel = "FILE",
        description = "File with the key that encrypts API secrets, readable by its owner only.")
    private Path masterKeyFile;

    @Option(names = "--redis-url", defaultValue = "redis://127.0.0.1:6379", paramLabel = "URL",
        description = "redis://[user:password@]host[:port][/database], rediss:// for TLS. Default: ${DEFAULT-VALUE}")
    private String redisUrl;

    @Option(names = "--postgres-url", required = true, paramLabel = "URL",
        description = "jdbc:postgresql://host:port/database")
    private String postgresUrl;

    @Option(names = "--postgres-user", defaultValue = "postgres", paramLabel = "USER",
        description = "Role in PostgreSQL. Default: ${DEFAULT-VALUE}")
    private String postgresUser;

    @Option(names = "--postgres-password-file", paramLabel = "FILE",
        description = "File with the role's password, readable by its owner only. Default: none")
    private Path postgresPasswordFile;

    /**
     * Parses arguments.
     *
     * @throws IllegalArgumentException if an argument is unknown, missing or out of range; the message says which
     */
    public static GatewayOptions parse(final String... arguments) {
        return read(new GatewayOptions(), arguments);
    }

    int drainMs() {
        return drainSeconds * 1_000;
    }

    /** The longest time from SIGTERM to the end of the drain. */
    public long drainDurationMsMax() {
        return Drain.durationMsMax(drainMs());
    }

    int eventLoops() {
        return eventLoops;
    }

    @Override
    protected void validate() {
        requireRange("--gateway-id", gatewayId, 1, Integer.MAX_VALUE, "");
        requireRange("--http-port", httpPort, 0, 65_535, "");
        requireRange("--operator-port", operatorPort, -1, 65_535, "");
        if (!gatewayUrls.stream().allMatch(url -> url.getHost() != null && url.toString().matches("https?://.*"))) {
            throw new IllegalArgumentException("--gateway-urls must be like http://HOST:PORT, not " + gatewayUrls);
        }
        requireRange("--binary-port", binaryPort, -1, 65_535, "");
        requireRange("--fix-port", fixPort, -1, 65_535, "");
        requireRange("--event-loops", eventLoops, 1, EVENT_LOOPS_MAX, "");
        DedicatedCores.validate(cores, CORES_MAX);
        requireRange("--binary-requests-per-second", binaryRequestsPerSecond, 1, 1_000_000, "");
        if (Integer.bitCount(reportMegabytes) != 1 || reportMegabytes < 1 || reportMegabytes > 1_024) {
            throw new IllegalArgumentException(
                "--report-memory must be a power of two from 1 to 1024 megabytes, not " + reportMegabytes);
        }
        requireRange("--connections-per-address", connectionsPerAddress, 1, Integer.MAX_VALUE, "");
        requireRange("--drain-seconds", drainSeconds, 0, DRAIN_SECONDS_MAX, "s");
        requireRange("--address-delay", addressDelayHours, 0, ADDRESS_DELAY_HOURS_MAX, "h");
        requireRange("--sign-ups-per-hour", signUpsPerHour, 0, Integer.MAX_VALUE, "");
        requireRange("--request-weight-per-minute", weightPerMinute, 0, Integer.MAX_VALUE, "");
        requireRange("--orders-per-10-seconds", ordersPer10Seconds, 0, Integer.MAX_VALUE, "");
        if (tunnel != null && !Networks.isNetwork(tunnel)) {
            throw new IllegalArgumentException("--tunnel " + tunnel + " is not a network such as 10.0.0.0/24");
        }
        if (proxies().isProxyProtocol() && identity == Identity.DEMO) {
            throw new IllegalArgumentException("--proxy-header PROXY would let everybody act as a demo user: " +
                "use --identity signed");
        }
        if (custodyWebhook != null && !custodyWebhook.matches("https?://[!-~]+")) {
            throw new IllegalArgumentException("--custody-webhook must begin with http:// or https://, not " + custodyWebhook);
        }
        if (custodyWebhook != null && custodyWebhookSecretFile == null) {
            throw new IllegalArgumentException("--custody-webhook needs --custody-webhook-secret-file");
        }
        compatibility.validate();
        mail.validate();
        brand.validate();
    }

    int gatewayId() {
        return gatewayId;
    }

    String httpHost() {
        return httpHost;
    }

    /** Address of the operator's page; null when it is not served. */
    InetSocketAddress operatorAddress() {
        return operatorPort < 0 ? null : new InetSocketAddress(operatorHost, operatorPort);
    }

    /** The URLs of all gateways; empty if the operator has named none. */
    public List<URI> gatewayUrls() {
        return gatewayUrls;
    }

    int httpPort() {
        return httpPort;
    }

    /** TCP port of the binary protocol; -1 when it is not served. */
    int binaryPort() {
        return binaryPort;
    }

    /** TCP port of FIX; -1 when it is not served. */
    int fixPort() {
        return fixPort;
    }

    List<Integer> cores() {
        return cores;
    }

    int binaryRequestsPerSecond() {
        return binaryRequestsPerSecond;
    }

    /** Certificate chain and private key, or null. */
    Path[] binaryTls() {
        return binaryTls;
    }

    /** Memory for the newest reports, in bytes. It is the minimum without FIX and the binary protocol, which alone read it. */
    int reportMemory() {
        return (binaryPort() >= 0 || fixPort() >= 0 ? reportMegabytes : 1) << 20;
    }

    Identity identity() {
        return identity;
    }

    boolean isAutoSettle() {
        return isAutoSettle;
    }

    Duration addressDelay() {
        return Duration.ofHours(addressDelayHours);
    }

    /** Address of the wallet service, or null. */
    String custodyWebhook() {
        return custodyWebhook;
    }

    Path custodyWebhookSecretFile() {
        return custodyWebhookSecretFile;
    }

    Path caFile() {
        return caFile;
    }

    Set<String> corsOrigins() {
        return corsOrigins;
    }

    int connectionsPerAddress() {
        return connectionsPerAddress;
    }

    Proxies proxies() {
        return new Proxies(trustedProxies, proxyHeader, plainText());
    }

    PlainText plainText() {
        return isPlainTextAllowed ? PlainText.FROM_ANYWHERE : new PlainText(
            Stream.concat(Stream.ofNullable(tunnel), trustedProxies.stream()).filter(network -> !network.isEmpty()).toList());
    }

    RateLimits rateLimits() {
        return new RateLimits(limit(weightPerMinute, WEIGHT_PER_MINUTE), limit(ordersPer10Seconds, ORDERS_PER_10_SECONDS));
    }

    private int limit(final int given, final int otherwise) {
        return given > 0 ? given : identity == Identity.DEMO ? Integer.MAX_VALUE : otherwise;
    }

    /** Certificate chain and private key, or null. */
    Path[] httpTls() {
        return httpTls;
    }

    int signUpsPerHour() {
        return signUpsPerHour > 0 ? signUpsPerHour : identity == Identity.DEMO ? DEMO_SIGN_UPS : SIGN_UPS;
    }

    Path reservesFile() {
        return reservesFile;
    }

    Brand brand() {
        return brand;
    }

    MailOptions mail() {
        return mail;
    }

    CompatibilityOptions compatibility() {
        return compatibility;
    }

    Path masterKeyFile() {
        return masterKeyFile;
    }

    String redisUrl() {
        return redisUrl;
    }

    String postgresUrl() {
        return postgresUrl;
    }

    String postgresUser() {
        return postgresUser;
    }

    Path postgresPasswordFile() {
        return postgresPasswordFile;
    }
}
