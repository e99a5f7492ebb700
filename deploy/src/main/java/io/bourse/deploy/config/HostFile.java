package io.bourse.deploy.config;

import io.bourse.marketdata.RedisUrl;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The configuration of one host: one section per role, and {@code [all]} for options that several roles share. A line has
 * the form {@code option = value} and takes the documented options of the role. Relative paths are resolved against the
 * folder of the file. A {@code #} at the start of a line or after a blank begins a comment, see {@link HostValue}.
 * A section may be opened again, to replace earlier values.
 *
 * @param path      of the file
 * @param sections  option values by section name and option
 * @param isEarlier whether {@code cluster init} wrote it in a release whose gateways took plain text from anywhere
 */
public record HostFile(Path path, Map<String, Map<String, String>> sections, boolean isEarlier) {
    /** Path in the Debian package. */
    public static final String DEFAULT = "/etc/bourse/bourse.conf";
    /** Section whose options apply to every role that knows them. */
    public static final String ALL = "all";
    /** Options of the JVM. The start script reads them before the JVM starts. */
    public static final String JAVA_OPTIONS = "java-options";
    /** The only authorities for PostgreSQL and Redis. The webhook, traces and S3 trust them beside those of Java. */
    public static final String CA_FILE = "ca-file";

    /** {@code true} on the hosts of a second site, whose roles wait for its promotion. */
    public static final String SECOND_SITE = "second-site";

    /** Network of the WireGuard tunnel. */
    public static final String TUNNEL = "tunnel";
    /** The host that has the {@link BackupSchedule}. */
    public static final String BACKUP_HOST = "backup-host";
    /** In the section of persistence, the password files of the database roles that it creates. */
    public static final String GATEWAY_PASSWORD_FILE = "postgres-gateway-password-file";
    public static final String READER_PASSWORD_FILE = "postgres-reader-password-file";
    /** {@code true} for each unsafe choice that the operator has made. */
    public static final String UNSAFE_NO_TUNNEL = "unsafe-no-tunnel";
    public static final String UNSAFE_PLAIN_TEXT = "unsafe-plain-text";
    public static final String UNSAFE_NO_BACKUPS = "unsafe-no-backups";

    /** Address on which {@link MetricsEndpoint} listens. */
    public static final String METRICS_HOST = "metrics-host";
    /** TCP port of the metrics endpoint. Without it there is no endpoint. */
    public static final String METRICS_PORT = "metrics-port";
    /** {@code text} or {@code json}. */
    public static final String LOG_FORMAT = "log-format";
    /** Levels of loggers, see {@link RoleLog}. */
    public static final String LOG_LEVEL = "log-level";

    /** OTLP/HTTP endpoint for {@link CommandTraces}. Without it there are no traces. */
    public static final String TRACES_URL = "traces-url";
    /** Share of the commands that are traced, 0 to 1. */
    public static final String TRACES_RATIO = "traces-ratio";

    /** The start script removes the same from the lines that it reads. */
    private static final Pattern COMMENT = Pattern.compile("(?<!\\S)#.*");
    private static final Pattern INVISIBLE = Pattern.compile("[\\uFEFF\\u200B]");
    private static final List<String> OUR_OPTIONS =
        List.of(JAVA_OPTIONS, CA_FILE, METRICS_HOST, METRICS_PORT, LOG_FORMAT, LOG_LEVEL, TRACES_URL, TRACES_RATIO,
            SECOND_SITE, BACKUP_HOST, GATEWAY_PASSWORD_FILE, READER_PASSWORD_FILE, UNSAFE_NO_TUNNEL, UNSAFE_NO_BACKUPS);

    /** Path of the file in the folder of a host. */
    public static Path in(final Path folder) {
        return folder.resolve(Path.of(DEFAULT).getFileName());
    }

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException if the file cannot be read or a line is not an option of its section; the message
     *                                  names the line
     */
    public static HostFile read(final Path path) {
        final Path file = path.toAbsolutePath().normalize();
        final Map<String, Map<String, String>> sections = new LinkedHashMap<>();
        final List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (final CharacterCodingException e) {
            throw new IllegalArgumentException(file + " is not UTF-8 text, but perhaps UTF-16 or Latin-1: save it as UTF-8", e);
        } catch (final IOException e) {
            throw new IllegalArgumentException("cannot read the configuration " + file + ": " + e
                + "; ./bourse cluster init writes one for each host, --config FILE names it", e);
        }
        final Map<String, Integer> lineOfOption = new HashMap<>();
        String section = "";
        for (int i = 0; i < lines.size(); i++) {
            final String whole = INVISIBLE.matcher(lines.get(i)).replaceAll("").replaceAll("\\p{Zs}", " ").strip();
            final String line = COMMENT.matcher(whole).replaceAll("").strip();
            final String place = file + ", line " + (i + 1) + ": ";
            if (line.startsWith("[") && line.endsWith("]")) {
                section = line.substring(1, line.length() - 1).strip();
                requireSection(section, place);
                sections.putIfAbsent(section, new LinkedHashMap<>());
                lineOfOption.clear();
            } else if (!line.isEmpty()) {
                final int end = line.indexOf('=');
                if (end < 1 || section.isEmpty()) {
                    throw new IllegalArgumentException(place + "must be option = value, below a [section], not: " + line);
                }
                final String option = line.substring(0, end).strip();
                requireOption(section, option, place);
                final String value = HostValue.read(option, whole.substring(end + 1), place);
                if (lineOfOption.containsKey(option) && !value.equals(sections.get(section).get(option))) {
                    throw new IllegalArgumentException(
                        place + option + " has another value in line " + lineOfOption.get(option) + ": remove one of them");
                }
                lineOfOption.put(option, i + 1);
                sections.get(section).put(option, value);
            }
        }
        return new HostFile(file, sections, lines.stream().anyMatch(FormerSettings::isHeader));
    }

    /** Whether this host runs a role. */
    public boolean has(final HostRole role) {
        return sections.containsKey(role.toString());
    }

    /** Names of the roles that this host runs as processes. */
    public List<String> processNames() {
        return Arrays.stream(HostRole.values()).filter(role -> role.isProcess() && has(role)).map(HostRole::toString).toList();
    }

    /**
     * Returns the options of a role as command line arguments.
     *
     * @throws IllegalArgumentException if the file has no section for the role
     */
    public String[] arguments(final HostRole role) {
        if (!has(role)) {
            throw new IllegalArgumentException(path + " has no section [" + role + "], so this host has no " + role);
        }
        final CommandSpec spec = role.spec();
        final List<String> arguments = new ArrayList<>();
        final Map<String, String> values = values(role);
        if (takesPlainTextUnasked()) {
            values.put(UNSAFE_PLAIN_TEXT, "true");
        }
        values.forEach((option, value) -> {
            final OptionSpec known = spec.findOption("--" + option);
            if (known != null) {
                final boolean isPath = known.auxiliaryTypes()[0] == Path.class;
                // Options with several values, such as a certificate and its key.
                final List<String> words = known.arity().min() > 1 ? List.of(value.split("\\s+")) : List.of(value);
                arguments.add("--" + option);
                words.forEach(word -> arguments.add(isPath ? resolve(word).toString() : word));
            }
        });
        return arguments.toArray(String[]::new);
    }

    /** Whether the gateway takes plain text from anywhere only because an upgrade must not lock out its clients. */
    public boolean takesPlainTextUnasked() {
        return isEarlier && value(HostRole.GATEWAY, UNSAFE_PLAIN_TEXT).isEmpty();
    }

    /** Value of an option for a role, from the section of the role or from {@code [all]}. */
    public Optional<String> value(final HostRole role, final String option) {
        return Optional.ofNullable(values(role).get(option));
    }

    /** Value of a mandatory option, as a path. */
    public Path file(final HostRole role, final String option) {
        return resolve(value(role, option).orElseThrow(() -> new IllegalArgumentException(
            path + " does not set " + option + " in [" + role + "] or [" + ALL + "]")));
    }

    /** See {@link #SECOND_SITE}. */
    public boolean isSecondSite() {
        final String value = value(HostRole.OPERATOR, SECOND_SITE).orElse("false");
        if (!value.matches("true|false")) {
            throw new IllegalArgumentException(SECOND_SITE + " in " + path + " must be true or false, not " + value);
        }
        return Boolean.parseBoolean(value);
    }

    /** The file of {@link #CA_FILE}; null if there is none. */
    public Path caFile(final HostRole role) {
        return value(role, CA_FILE).map(this::resolve).orElse(null);
    }

    private Map<String, String> values(final HostRole role) {
        final Map<String, String> values = new LinkedHashMap<>(sections.getOrDefault(ALL, Map.of()));
        values.putAll(sections.getOrDefault(role.toString(), Map.of()));
        FormerSettings.translate(values);
        if (values.containsKey(CA_FILE)) {
            final Path caFile = resolve(values.get(CA_FILE));
            values.computeIfPresent("postgres-url", (option, url) -> Postgres.trusting(url, caFile));
            values.computeIfPresent("redis-url", (option, url) -> RedisUrl.trusting(url, caFile));
        }
        return values;
    }

    private Path resolve(final String value) {
        return path.resolveSibling(value);
    }

    private static void requireSection(final String section, final String place) {
        if (!section.equals(ALL) && HostRole.of(section).isEmpty()) {
            throw new IllegalArgumentException(place + "there is no section [" + section + "]; valid sections are " + ALL + ", "
                + HostRole.names() + " and " + HostRole.OPERATOR);
        }
    }

    private static void requireOption(final String section, final String option, final String place) {
        final boolean isKnown = OUR_OPTIONS.contains(option) || FormerSettings.NAMES.contains(option) ||
            HostRole.of(section).map(List::of).orElse(Arrays.asList(HostRole.values())).stream()
                .anyMatch(role -> role.spec().findOption("--" + option) != null);
        if (!isKnown) {
            throw new IllegalArgumentException(place + (section.equals(ALL) ? "no role has an" : section + " has no")
                + " option " + option + "; ./bourse run ROLE --options shows all");
        }
    }
}
