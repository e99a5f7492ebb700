package io.bourse.deploy;

import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs the hosts of {@code cluster init} by ssh. No role starts before all hosts have passed their checks. */
@Command(name = "install", mixinStandardHelpOptions = true,
    description = "Gives each host what it lacks, by ssh: the package, its configuration and its WireGuard tunnel. Then runs "
        + "bourse check setup on each, and starts the roles. An installed package or configuration is kept, so it can be "
        + "repeated.")
final class InstallCommand implements Callable<Integer> {
    private static final long STEP_MINUTES_MAX = 15;
    private static final String PACKAGE = """
        file=$(mktemp --suffix=.deb); cat > "$file"; dpkg --install "$file"; rm "$file"
        """;
    /** The folder becomes visible with bourse.conf, so that an interrupted copy is repeated. */
    private static final String CONFIGURATION = """
        umask 077; new=$(mktemp -d); tar -C "$new" -x; chown -R bourse: "$new"
        if [ -e /etc/bourse/bourse.conf ]; then echo kept /etc/bourse; else
          mkdir -p /etc/bourse
          tar -C "$new" -c --exclude=./bourse.conf --exclude=./wireguard.conf . | tar -C /etc/bourse -x
          mv "$new/bourse.conf" /etc/bourse
        fi
        rm -r "$new"
        """;
    /** A file that is replaced stays under another name, because it may be the only copy of a key. */
    private static final String KEYS = """
        umask 077; new=$(mktemp -d); tar -C "$new" -x; chown -R bourse: "$new"
        for file in "$new"/*; do
          cmp -s "$file" "/etc/bourse/secrets/${file##*/}" || mv --backup=numbered "$file" /etc/bourse/secrets
        done
        rm -r "$new"
        """;
    private static final String PEERS = "! test -e /etc/wireguard/bourse.conf || grep -v ^PrivateKey /etc/wireguard/bourse.conf";
    private static final String TUNNEL = """
        command -v wg-quick > /dev/null || { echo install the package wireguard-tools first; exit 1; }
        umask 077; mkdir -p /etc/wireguard; cat > /etc/wireguard/bourse.conf
        systemctl enable --now wg-quick@bourse; systemctl reload wg-quick@bourse
        """;

    private final Progress progress = new Progress(System.out);

    @Parameters(paramLabel = "DIR", description = "Output of cluster init.")
    private Path hosts;

    @Option(names = "--package", required = true, paramLabel = "FILE", description = "The Debian package of Bourse.")
    private Path debian;

    @Option(names = "--user", defaultValue = "root", paramLabel = "USER",
        description = "User of ssh; another one than root needs sudo without a password. Default: ${DEFAULT-VALUE}")
    private String user;

    @Option(names = "--no-start", description = "Start no role, as before cluster replace.")
    private boolean isOnlyInstalling;

    @Option(names = "--keys", description = "Also replaces the keys and passwords that hosts have by those in DIR, as after a "
        + "rotation. Running roles keep the former ones until they are restarted.")
    private boolean isReplacingKeys;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.isDirectory(hosts) || !Files.isRegularFile(debian)) {
            throw new StartupException("DIR must be the output of cluster init, and --package a file");
        }
        final List<Path> all;
        try (Stream<Path> entries = Files.list(hosts)) {
            all = entries.filter(Files::isDirectory).sorted().toList();
        }
        final List<Path> folders = all.stream().filter(folder -> Files.exists(HostFile.in(folder))).toList();
        if (folders.isEmpty()) {
            throw new StartupException(hosts + " has no folder of a host: name the output of cluster init");
        }
        final List<String> installedPeers = installedPeers(all);
        for (final Path folder : all) {
            if (folders.contains(folder)) {
                install(folder);
            }
            if (Tunnel.endpoint(folder).isPresent()) {
                Tunnel.addPeers(folder, installedPeers);
                require(folder, "tunnel", TUNNEL, "cat", "--", folder.resolve(Tunnel.FILE).toString());
            }
        }
        for (final Path folder : folders) {
            require(folder, "checks", "runuser -u bourse -- bourse check setup");
        }
        for (final Path folder : isOnlyInstalling ? List.<Path>of() : folders) {
            final HostFile host = HostFile.read(HostFile.in(folder));
            require(folder, "start", Stream.of(HostRole.values()).filter(role -> role.isProcess() && host.has(role))
                .map(role -> " bourse@" + role).collect(Collectors.joining("", "systemctl enable --now", "")));
        }
        return 0;
    }

    private void install(final Path folder) throws IOException, InterruptedException {
        if (run(folder, "test -x /usr/bin/bourse", ProcessBuilder.Redirect.INHERIT) != 0) {
            require(folder, "package", PACKAGE, "cat", "--", debian.toString());
        }
        require(folder, "configuration", CONFIGURATION, "tar", "-C", folder.toString(), "-c", ".");
        if (isReplacingKeys) {
            require(folder, "keys", KEYS, "tar", "-C", folder.resolve("secrets").toString(), "-c", ".");
        }
    }

    /** The tunnel files of the hosts, without their private keys. They may have peers that were added from another folder. */
    private List<String> installedPeers(final List<Path> folders) throws IOException, InterruptedException {
        final List<String> files = new ArrayList<>();
        final Path output = Files.createTempFile("bourse-peers", "");
        try {
            for (final Path folder : folders) {
                if (Tunnel.endpoint(folder).isPresent()) {
                    requireDone(folder, "peers", run(folder, PEERS, ProcessBuilder.Redirect.to(output.toFile())));
                    files.add(Files.readString(output));
                }
            }
        } finally {
            Files.delete(output);
        }
        return files;
    }

    private void require(final Path folder, final String step, final String script, final String... input)
        throws IOException, InterruptedException {
        progress.step(folder.getFileName() + ": " + step);
        requireDone(folder, step, run(folder, script, ProcessBuilder.Redirect.INHERIT, input));
    }

    private static void requireDone(final Path folder, final String step, final int exitCode) {
        if (exitCode != 0) {
            throw new StartupException("the step '" + step + "' has failed on " + folder.getFileName()
                + "; mend what the lines above say, and repeat the command");
        }
    }

    /** Runs a script without single quotes on a host. It reads the output of a local command, if there is one. */
    private int run(final Path folder, final String script, final ProcessBuilder.Redirect output, final String... input)
        throws IOException, InterruptedException {
        final ProcessBuilder ssh = new ProcessBuilder("ssh", "-o", "ConnectTimeout=10", "-l", user, "--",
            Tunnel.endpoint(folder).orElse(folder.getFileName().toString()),
            ("root".equals(user) ? "" : "sudo -n ") + "sh -ec 'cd /; " + script + "'")
            .redirectOutput(output).redirectError(ProcessBuilder.Redirect.INHERIT);
        final ProcessBuilder source = new ProcessBuilder(input.length == 0 ? List.of("true") : List.of(input))
            .redirectError(ProcessBuilder.Redirect.INHERIT);
        final List<Process> both = ProcessBuilder.startPipeline(List.of(source, ssh));
        if (!both.getLast().waitFor(STEP_MINUTES_MAX, TimeUnit.MINUTES)) {
            both.forEach(Process::destroyForcibly);
        }
        return both.getLast().waitFor() | both.getFirst().waitFor();
    }
}
