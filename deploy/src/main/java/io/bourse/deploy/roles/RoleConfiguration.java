package io.bourse.deploy.roles;

import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.metrics.LocalMetrics;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.gateway.transport.identity.Identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The options of one role, as documented by the role. They are used in this process or written to an argument file for a
 * separate process.
 *
 * @param name      of the process, such as {@code member-0}
 * @param jvmOptions JVM options of the process, in addition to those common to all JVMs
 * @param mainClass main class of the process, with its first arguments
 * @param settings  options of the role
 */
public record RoleConfiguration(String name, List<String> jvmOptions, String mainClass, List<Setting> settings) {
    /** Name of the gateway role. */
    public static final String GATEWAY = "gateway";
    /** Name of the market-data role. */
    static final String MARKET_DATA = "market-data";
    /** Name of the persistence role. */
    static final String PERSISTENCE = "persistence";

    private static final String READ_WITH = "# Read with: java ";
    /** Main class of the roles that warm up. Its first argument is the role. */
    private static final String WARM_START = "io.bourse.deploy.warmup.WarmStart ";

    /** One option with its value and a comment. */
    private record Setting(String comment, String option, String value) {
    }

    public RoleConfiguration {
        jvmOptions = List.copyOf(jvmOptions);
        settings = List.copyOf(settings);
    }

    /** Configuration of a cluster member. */
    public static RoleConfiguration member(final Settings settings, final int memberId) {
        final String name = Principal.MEMBER.named(memberId);
        return new Builder(name, WARM_START + HostRole.MEMBER)
            .jvmOptions(JvmCommand.member(settings.heap()))
            .set("which member of the cluster this is, from 0", "--member-id", memberId)
            .cluster(settings)
            .set("file with the key that members share", "--cluster-key-file", secrets(settings).clusterKeyFile())
            .set("log, snapshots and event recording of this member", "--data-dir", settings.folder().member(memberId))
            .set("buffers of its media driver, best in memory", "--aeron-dir", settings.folder().aeron(name))
            .passed(settings.memberOptions())
            .build();
    }

    /** Name of a process by its number, from 1. The first process has the name of its role. */
    public static String name(final String role, final int number) {
        return number == 1 ? role : role + "-" + number;
    }

    /** Configuration of a gateway. Each gateway uses the ports after those of the previous one. */
    public static RoleConfiguration gateway(
        final Settings settings, final int number, final ServerAddresses servers, final String aeronDir) {
        return new Builder(name(GATEWAY, number), WARM_START + HostRole.GATEWAY)
            .set("unique number of this gateway", "--gateway-id", number)
            .principal(settings, Principal.GATEWAY, number)
            .set("address on which REST and WebSocket are served", "--http-host", Settings.HOST)
            .set("TCP port of REST and WebSocket", "--http-port", settings.httpPort(number))
            .set("TCP port of the binary protocol", "--binary-port", settings.binaryPort(number))
            .set("TCP port of FIX 4.4", "--fix-port", settings.fixPort(number))
            .set("TCP port of the operator's page", "--operator-port", settings.operatorPort(number))
            .set("all gateways", "--gateway-urls", String.join(",", settings.httpUrls()))
            .set("demo: unsigned requests may name a demo user; signed: never", "--identity",
                settings.identity().name().toLowerCase(Locale.ROOT))
            .set("withdrawals are settled at once, without an operator", "--auto-settle", settings.identity() == Identity.DEMO)
            .set("file with the key that encrypts API secrets", "--master-key-file", secrets(settings).masterKeyFile())
            .set("file of ./bourse reserves", "--reserves-file", settings.folder().reserves())
            .playWallet(settings).passed(settings.gatewayOptions())
            .cluster(settings).aeron(aeronDir).redis(settings, servers)
            .postgres(servers, PostgresServer.USER + PostgresServer.GATEWAY_SUFFIX, secrets(settings).gatewayPasswordFile())
            .build();
    }

    /** Configuration of a market-data process. If there are several, one is active and the others are standbys. */
    public static RoleConfiguration marketData(
        final Settings settings, final int number, final ServerAddresses servers, final String aeronDir) {
        return new Builder(name(MARKET_DATA, number), "io.bourse.marketdata.MarketData")
            .principal(settings, Principal.MARKET_DATA, number)
            .cluster(settings).aeron(aeronDir).redis(settings, servers)
            .postgres(servers, PostgresServer.USER + PostgresServer.READER_SUFFIX, secrets(settings).readerPasswordFile())
            .build();
    }

    /** Configuration of a persistence process. If there are several, one is active and the others are standbys. */
    public static RoleConfiguration persistence(
        final Settings settings, final int number, final ServerAddresses servers, final String aeronDir) {
        return new Builder(name(PERSISTENCE, number), "io.bourse.persistence.Persistence")
            .principal(settings, Principal.PERSISTENCE, number)
            .cluster(settings).aeron(aeronDir).postgres(servers, PostgresServer.USER, secrets(settings).postgresPasswordFile())
            .build();
    }

    /** The options as command line arguments. */
    String[] arguments() {
        return settings.stream().flatMap(each -> List.of(each.option(), each.value()).stream()).toArray(String[]::new);
    }

    /** Writes the argument file for {@code @file}, one argument per line. */
    public Path write(final DataFolder folder) {
        final StringBuilder text = new StringBuilder(1024)
            .append("# Options of ").append(name).append(", written by ./bourse at each start.\n")
            .append(READ_WITH).append(String.join(" ", jvmOptions)).append(' ')
            .append(launcher()).append(" @thisfile\n");
        for (final Setting each : settings) {
            text.append("\n# ").append(each.comment()).append('\n')
                .append(argument(each)).append('\n');
        }
        final Path file = folder.conf().resolve(name + ".conf");
        try {
            DataFolder.writeAtomically(file, text.toString(), "rw-------");
        } catch (final IOException e) {
            throw new StartupException("cannot write " + file + ": " + e, e);
        }
        return file;
    }

    private String launcher() {
        return mainClass.startsWith(WARM_START) ? mainClass + LocalMetrics.port(name).map(port -> " " + port).orElse("")
            : LocalMetrics.launcher(name).orElse(mainClass);
    }

    /** Reads the JVM options and the main class from an argument file and appends the file as argument. */
    static List<String> commandOf(final Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            final String line = lines.filter(each -> each.startsWith(READ_WITH)).findFirst().orElseThrow(
                () -> new StartupException(file + " does not name its role; ./bourse cluster up regenerates it"));
            final List<String> command = new ArrayList<>(List.of(line.substring(READ_WITH.length()).split(" ")));
            command.set(command.size() - 1, "@" + file);
            return command;
        } catch (final IOException e) {
            throw new StartupException("cannot read " + file + ": " + e, e);
        }
    }

    private static String argument(final Setting setting) {
        final String argument = setting.option() + "=" + setting.value();
        return argument.chars().anyMatch(c -> c == ' ' || c == '\'' || c == '"' || c == '\\')
            ? '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"' : argument;
    }

    private static Secrets secrets(final Settings settings) {
        return new Secrets(settings.folder().secrets());
    }

    private static final class Builder {
        private final String name;
        private final String mainClass;
        private List<String> jvmOptions = JvmCommand.ROLE;
        private final List<Setting> settings = new ArrayList<>();

        private Builder(final String name, final String mainClass) {
            this.name = name;
            this.mainClass = mainClass;
        }

        private Builder jvmOptions(final List<String> options) {
            jvmOptions = options;
            return this;
        }

        private Builder set(final String comment, final String option, final Object value) {
            settings.add(new Setting(comment, option, value.toString()));
            return this;
        }

        private Builder passed(final List<String> arguments) {
            for (final String each : arguments) {
                final int end = each.indexOf('=');
                settings.removeIf(known -> known.option().equals(each.substring(0, end)));
                set("as passed to ./bourse", each.substring(0, end), each.substring(end + 1));
            }
            return this;
        }

        private Builder cluster(final Settings all) {
            return set("hosts of the members, by member id", "--cluster-hosts", String.join(",", all.clusterHosts()))
                .set("first UDP port of member 0; each member has 100", "--cluster-port-base", all.clusterPortBase());
        }

        private Builder principal(final Settings all, final Principal kind, final int number) {
            return set("file with the key that authenticates this process", "--principal-key-file",
                secrets(all).principalKeyFile(kind.named(number)));
        }

        private Builder playWallet(final Settings all) {
            return !all.hasBotAndWallet() ? this : set("the play wallet", "--custody-webhook", all.playWalletUrl())
                .set("file with the secret of its signatures", "--custody-webhook-secret-file", secrets(all).webhookSecretFile())
                .set("play money may go to a new address at once", "--address-delay", 0);
        }

        private Builder aeron(final String aeronDir) {
            return aeronDir == null ? this : set("directory of a running media driver", "--aeron-dir", aeronDir);
        }

        private Builder redis(final Settings all, final ServerAddresses servers) {
            return set("Redis", "--redis-url", servers.redisUrlWithPassword(secrets(all)));
        }

        private Builder postgres(final ServerAddresses servers, final String user, final Path passwordFile) {
            return set("PostgreSQL", "--postgres-url", servers.postgresUrl())
                .set("its user", "--postgres-user", user)
                .set("file with the password", "--postgres-password-file", passwordFile);
        }

        private RoleConfiguration build() {
            return new RoleConfiguration(
                name, Stream.concat(jvmOptions.stream(), JvmCommand.chosen(name).stream()).toList(), mainClass, settings);
        }
    }
}
