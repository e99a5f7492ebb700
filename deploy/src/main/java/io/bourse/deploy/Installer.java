package io.bourse.deploy;

import io.bourse.deploy.config.BackupSchedule;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostNames;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The steps that bring an output of {@code cluster init} to its hosts, by ssh. Each of them can be repeated. */
final class Installer {
    private static final String AS_BOURSE = "runuser -u bourse -- bourse ";
    /** An unsafe market or control is shown, but must not keep a lost host from being replaced. */
    private static final String CHECKS = """
        said=$(%s check setup) || true; printf "%%s\\n" "$said"
        printf "%%s\\n" "$said" | grep -Eq "^[0-9]+ failures"
        ! printf "%%s\\n" "$said" | grep ^FAILURE | grep -Evq "^FAILURE +(controls|markets|perpetuals) "
        """.formatted(AS_BOURSE);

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
    private static final String PEERS = """
        { command -v wg-quick && command -v nft; } > /dev/null || { echo install wireguard-tools and nftables first >&2; exit 1; }
        ! test -e /etc/wireguard/bourse.conf || grep -v ^PrivateKey /etc/wireguard/bourse.conf
        """;
    /** A missing parent may be a mount that has failed, so it is not created. */
    private static final String STORE = """
        eval "$(grep ^STORE= /etc/bourse/backup.env)"
        case $STORE in /*) [ -e "$STORE" ] || { mkdir -m 700 "$STORE"; chown bourse: "$STORE"; } ;; esac
        """;
    private static final String TUNNEL = """
        umask 077; mkdir -p /etc/wireguard; cat > /etc/wireguard/bourse.conf
        sed -n "s/^PreUp = //p" /etc/wireguard/bourse.conf | sh
        systemctl enable --now wg-quick@bourse; systemctl reload wg-quick@bourse
        """;

    private final Progress progress = new Progress(System.out);

    @Parameters(paramLabel = "DIR", description = "Output of cluster init.")
    private Path hosts;

    @Option(names = "--user", defaultValue = "root", paramLabel = "USER",
        description = "User of ssh; another one than root needs sudo without a password. Default: ${DEFAULT-VALUE}")
    private String user;

    /** What is done for each host that has roles. */
    interface Step {
        void run(Path folder) throws IOException, InterruptedException;
    }

    Path output() {
        return hosts;
    }

    /** The folders of all hosts, also of those that only join the tunnel. */
    List<Path> allFolders() throws IOException {
        if (!Files.isDirectory(hosts)) {
            throw new StartupException(hosts + " is no folder: name the output of cluster init");
        }
        try (Stream<Path> entries = Files.list(hosts)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        }
    }

    /** The folders of the hosts that have roles. */
    List<Path> folders() throws IOException {
        final List<Path> folders = allFolders().stream().filter(folder -> Files.exists(HostFile.in(folder))).toList();
        if (folders.isEmpty()) {
            throw new StartupException(hosts + " has no folder of a host: name the output of cluster init");
        }
        return folders;
    }

    /** The name or address at which ssh reaches the host of a folder. */
    static String hostOf(final Path folder) throws IOException {
        return Tunnel.endpoint(folder).orElse(folder.getFileName().toString());
    }

    /** Gives the hosts their files and the tunnel, creates the database roles, checks each host and starts the timers. */
    void prepare(final Step files) throws IOException, InterruptedException {
        final List<Path> folders = folders();
        final List<Path> all = allFolders();
        requireDifferentHosts(all);
        final List<String> installedPeers = installedPeers(all);
        for (final Path folder : all) {
            if (folders.contains(folder)) {
                files.run(folder);
            }
            if (Tunnel.endpoint(folder).isPresent()) {
                Tunnel.addPeers(folder, installedPeers);
                require(folder, "tunnel", TUNNEL, "cat", "--", folder.resolve(Tunnel.FILE).toString());
            }
        }
        final Optional<Path> writer = folders.stream().filter(it -> HostFile.read(HostFile.in(it))
            .value(HostRole.PERSISTENCE, HostFile.GATEWAY_PASSWORD_FILE).isPresent()).findFirst();
        if (writer.isPresent()) {
            require(writer.get(), "database roles", AS_BOURSE + "cluster database-roles");
        }
        final List<Path> scheduling = folders.stream().filter(it -> Files.exists(it.resolve(BackupSchedule.FILE))).toList();
        for (final Path folder : scheduling) {
            require(folder, "backup store", STORE);
        }
        for (final Path folder : folders) {
            require(folder, "checks", CHECKS);
        }
        for (final Path folder : scheduling) {
            require(folder, "schedule of backups", "systemctl enable --now bourse-backup.timer bourse-backup-verify.timer");
        }
        final Optional<Path> member =
            folders.stream().filter(it -> HostFile.read(HostFile.in(it)).has(HostRole.MEMBER)).findFirst();
        if (member.isPresent()) {
            require(member.get(), "schedule of reconciliations", "systemctl enable --now bourse-reconcile.timer");
        }
    }

    /** Installs the package and the configuration, unless the host has them. */
    void install(final Path folder, final Path debian) throws IOException, InterruptedException {
        if (run(folder, "test -x /usr/bin/bourse", ProcessBuilder.Redirect.INHERIT) != 0) {
            require(folder, "package", PACKAGE, "cat", "--", debian.toString());
        }
        require(folder, "configuration", CONFIGURATION, "tar", "-C", folder.toString(), "-c", ".");
    }

    void replaceKeys(final Path folder) throws IOException, InterruptedException {
        // A store keeps its key.
        require(folder, "keys", KEYS, "tar", "-C", folder.resolve("secrets").toString(), "-c", "--exclude=backup-key", ".");
    }

    /** The second tunnel file would replace the first. */
    private static void requireDifferentHosts(final List<Path> folders) throws IOException {
        final Map<InetAddress, String> names = new HashMap<>();
        for (final Path folder : folders) {
            final Optional<String> name = Tunnel.endpoint(folder);
            name.flatMap(HostNames::resolve).map(address -> names.put(address, name.get())).ifPresent(other -> {
                throw new StartupException(other + " and " + name.get() + " are one host: give cluster init one name for it");
            });
        }
    }

    /** The tunnel files of the hosts, without their private keys. They may have peers that were added from another folder. */
    private List<String> installedPeers(final List<Path> folders) throws IOException, InterruptedException {
        final List<String> files = new ArrayList<>();
        final Path output = Files.createTempFile("bourse-peers", "");
        try {
            for (final Path folder : folders) {
                if (Tunnel.endpoint(folder).isPresent()) {
                    if (run(folder, PEERS, ProcessBuilder.Redirect.to(output.toFile())) != 0) {
                        throw new StartupException(hostOf(folder) + " cannot join the tunnel, and no host was changed: mend what "
                            + "the lines above say. A managed store stays outside with sslmode=verify-full or rediss://, and a "
                            + "managed load balancer if --trusted-proxies names its network");
                    }
                    files.add(Files.readString(output));
                }
            }
        } finally {
            Files.delete(output);
        }
        return files;
    }

    void require(final Path folder, final String step, final String script, final String... input)
        throws IOException, InterruptedException {
        progress.step(folder.getFileName() + ": " + step);
        if (run(folder, script, ProcessBuilder.Redirect.INHERIT, input) != 0) {
            throw new StartupException("the step '" + step + "' has failed on " + folder.getFileName()
                + "; mend what the lines above say, and repeat the command");
        }
    }

    /** Runs a script without single quotes on a host. It reads the output of a local command, if there is one. */
    private int run(final Path folder, final String script, final ProcessBuilder.Redirect output, final String... input)
        throws IOException, InterruptedException {
        final ProcessBuilder ssh = new ProcessBuilder("ssh", "-o", "ConnectTimeout=10", "-l", user, "--",
            hostOf(folder),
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
