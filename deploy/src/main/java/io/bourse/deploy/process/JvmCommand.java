package io.bourse.deploy.process;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds the command lines of child JVMs. Options common to all JVMs are in {@code jvm.options}; each JVM passes them on to
 * its children.
 */
public final class JvmCommand {
    /** JVM options of a role. Only the JVM can end a process whose heap is exhausted, because any handler needs memory. */
    public static final List<String> ROLE = List.of(
        "-XX:+UseSerialGC", "-Xmx512m", "-XX:+ExitOnOutOfMemoryError", "-Dlogback.configurationFile=bourse-role-logback.xml");

    /**
     * G1 with a small young generation, because nearly all that a growing member allocates survives and must be copied. The
     * cards are small, because each new entry of a hash table makes the next collection scan a whole card. G1 is only made the
     * default, so that an operator can name another collector. The script bourse has the same options.
     */
    public static final List<String> MEMBER_COLLECTOR = List.of("-XX:-UseSerialGC", "-XX:+AlwaysActAsServerClassMachine",
        "-XX:MaxNewSize=4m", "-XX:MaxTenuringThreshold=1", "-XX:G1HeapRegionSize=1m", "-XX:MaxGCPauseMillis=10",
        "-XX:G1MixedGCCountTarget=128", "-XX:GCCardSizeInBytes=128");

    private static final List<String> COMMON =
        List.of("--add-opens", "--enable-native-access", "-XX:AOTCache=", "-Xlog:aot", "-Xlog:cds",
            "-Dbourse.cache=", "-XX:FreqInlineSize=", "-XX:InlineSmallCode=", "-XX:MetaspaceSize=",
            "-Dio.netty.leakDetection.level=disabled");

    private JvmCommand() {
    }

    /** JVM options of a member. If an option is repeated, the last one applies. */
    public static List<String> member(final String heap) {
        return Stream.of(ROLE, MEMBER_COLLECTOR, List.of("-Xmx" + heap)).flatMap(List::stream).toList();
    }

    /**
     * JVM options that the user has set for a role: first {@code BOURSE_JAVA_OPTS}, which applies to all roles, then the
     * variable of the role, such as {@code BOURSE_JAVA_OPTS_MARKET_DATA}. If options conflict, the last one applies.
     */
    public static List<String> chosen(final String role) {
        return chosen(role, System.getenv());
    }

    public static List<String> chosen(final String role, final Map<String, String> environment) {
        final String kind = role.replaceFirst("-\\d+$", "").replace('-', '_').toUpperCase(Locale.ROOT);
        return Stream.of("BOURSE_JAVA_OPTS", "BOURSE_JAVA_OPTS_" + kind)
            .flatMap(name -> Stream.of(environment.getOrDefault(name, "").split("\\s+")))
            .filter(option -> !option.isEmpty()).toList();
    }

    /** Java command with the options and class path of this process. The caller appends the main class. */
    public static List<String> ofThisProcess() {
        return command(ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    /**
     * Java command with the class path of this process and the options common to all JVMs. The caller appends more options
     * and the main class.
     */
    public static List<String> common() {
        return command(ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(option -> COMMON.stream().anyMatch(option::startsWith)).toList());
    }

    private static List<String> command(final List<String> options) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        return command;
    }
}
