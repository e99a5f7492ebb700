package io.bourse.system;

import io.bourse.config.Version;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The dependency and the example of a library's README, built as a Maven project of its own. */
final class ReadmeProject {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final List<String> LIBRARIES = List.of("sbe-schema", "trading-client", "engine");
    private static final Pattern PROGRAM = Pattern.compile("```java\n(.*?public class (\\w+).*?)```", Pattern.DOTALL);
    private static final String POM = """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId><artifactId>example</artifactId><version>1</version>
          <properties><maven.compiler.release>%d</maven.compiler.release></properties>
          <dependencies>%s</dependencies>
          <build><plugins>
            <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
            <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
            <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
          </plugins></build>
        </project>
        """;

    private final Path target;

    /** Builds the project in a new folder, for a release of Java. */
    ReadmeProject(final String module, final int javaRelease, final Path folder) throws IOException {
        final String readme = Files.readString(ROOT.resolve(module).resolve("README.md"));
        final Path sources = Files.createDirectories(folder.resolve("src/main/java"));
        for (final MatchResult program : PROGRAM.matcher(readme).results().toList()) {
            Files.writeString(sources.resolve(program.group(2) + ".java"), program.group(1));
        }
        final Path pom = Files.writeString(folder.resolve("pom.xml"), POM.formatted(javaRelease, block(readme, "xml")));
        Shell.run("env", "JAVA_HOME=" + System.getProperty("java.home"), "MAVEN_OPTS=" + QuickStarts.OPTIONS, "mvn", "-q", "-f",
            pom.toString(), "-Dmaven.repo.local=" + repository(folder.resolve("repository")), "compile",
            "dependency:copy-dependencies");
        target = folder.resolve("target");
    }

    /** The jars that Maven resolved. */
    List<Path> jars() throws IOException {
        try (Stream<Path> files = Files.list(target.resolve("dependency"))) {
            return files.sorted().toList();
        }
    }

    /** The command that runs the example. */
    List<String> command(final List<String> jvmOptions, final String... arguments) {
        return command("Example", jvmOptions, arguments);
    }

    /** The same for another program of the README. */
    List<String> command(final String program, final List<String> jvmOptions, final String... arguments) {
        final List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp", target.resolve("classes") + File.pathSeparator + target.resolve("dependency/*")));
        command.addAll(jvmOptions);
        command.add(program);
        command.addAll(List.of(arguments));
        return command;
    }

    private static String block(final String readme, final String language) {
        final Matcher block = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(readme);
        assertTrue(block.find(), "the README has no " + language);
        return block.group(1);
    }

    /** The user's local repository by links, but with the libraries of this build, so that nothing is installed in theirs. */
    private static Path repository(final Path own) throws IOException {
        final Path users = Path.of(System.getProperty("localRepository"));
        link(users, own, "io");
        link(users.resolve("io"), own.resolve("io"), "bourse");
        install(own, "bourse", ROOT.resolve("pom.xml"), ".pom");
        for (final String module : LIBRARIES) {
            final String artifact = "bourse-" + module;
            install(own, artifact, ROOT.resolve(module + "/pom.xml"), ".pom");
            install(own, artifact, ROOT.resolve(module + "/target/" + artifact + "-" + Version.TEXT + ".jar"), ".jar");
        }
        return own;
    }

    private static void link(final Path from, final Path to, final String except) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (final Path entry : entries.filter(each -> !each.endsWith(except)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private static void install(final Path repository, final String artifact, final Path file, final String ending)
        throws IOException {
        final Path folder = Files.createDirectories(repository.resolve("io/bourse/" + artifact + "/" + Version.TEXT));
        Files.copy(file, folder.resolve(artifact + "-" + Version.TEXT + ending));
    }
}
