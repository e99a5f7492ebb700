package io.bourse.deploy;

import io.bourse.deploy.config.BackupSchedule;
import io.bourse.deploy.config.HostNames;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.store.BackupStore;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How {@code cluster init} and {@code cluster secure} protect an installation, and what the operator chooses to go without. */
final class SafetyOptions {
    private static final List<String> BUCKET_VARIABLES =
        List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_ENDPOINT_URL", "AWS_REGION");

    @Option(names = "--redis-password-file", paramLabel = "FILE",
        description = "File with the password of Redis. It is required, unless the URL has it.")
    private Path redisPasswordFile;

    @Option(names = "--backup-store", paramLabel = "DIR|s3://BUCKET/FOLDER", description = "Where the first host with "
        + "persistence adds an encrypted backup every hour: a mount of another machine, or a bucket, for which "
        + "AWS_ACCESS_KEY_ID and the other variables are copied from the environment. It is required for a new site.")
    private String backupStore;

    @Option(names = "--trusted-proxies", split = ",", paramLabel = "HOST|NETWORK", description = "Load balancers in front of the "
        + "gateways, which name the client in X-Forwarded-For, separated by commas. A host joins the tunnel. A network, such as "
        + "192.0.2.0/28, stays outside, and the gateways then listen at all addresses. Default: none")
    private List<String> trustedProxies = new ArrayList<>();

    @Option(names = "--peers", split = ",", paramLabel = "HOST",
        description = "Further hosts that join the tunnel, such as that of Prometheus or the wallet. Default: none")
    private List<String> peers = new ArrayList<>();

    @Option(names = "--tunnel-network", paramLabel = "NETWORK", description = "An unused /24 network for a new tunnel. Default: "
        + "10.0.0.0/24, 172.30.0.0/24 or 192.168.207.0/24, from the first private block that the hosts do not use")
    private String tunnelNetwork;

    @Option(names = "--unsafe-no-tunnel", description = "Makes no WireGuard tunnel. Whoever can send packets to the hosts can "
        + "then vote, act as a gateway and delete recordings.")
    private boolean isWithoutTunnel;

    @Option(names = "--unsafe-plain-text", description = "Accepts stores without verified TLS outside the tunnel and a Redis "
        + "without a password, and lets gateways take plain text from every address.")
    private boolean isPlainTextAllowed;

    @Option(names = "--unsafe-no-backups", description = "Schedules no backups, so that the loss of a majority of the members "
        + "loses the exchange.")
    private boolean isWithoutBackups;

    /** Null for none. */
    Path redisPasswordFile() {
        return redisPasswordFile;
    }

    /** The list may be changed. */
    List<String> trustedProxies() {
        return trustedProxies;
    }

    List<String> peers() {
        return peers;
    }

    boolean isWithoutTunnel() {
        return isWithoutTunnel;
    }

    boolean isPlainTextAllowed() {
        return isPlainTextAllowed;
    }

    /**
     * The tunnel between the hosts of the roles; empty if the operator wants none, or all of them are this machine.
     *
     * @param others  real addresses that the tunnel's network must not hide
     * @param earlier the tunnel that exists, if any
     */
    Optional<Tunnel> tunnel(final Collection<String> hosts, final Collection<String> others, final Optional<Tunnel> earlier)
        throws IOException {
        if (isWithoutTunnel && (earlier.isPresent() || tunnelNetwork != null || !peers.isEmpty())) {
            throw new StartupException("--unsafe-no-tunnel excludes --tunnel-network, --peers and hosts that have a tunnel");
        }
        if (isWithoutTunnel || hosts.stream().allMatch(HostNames::isLoopback)) {
            return Optional.empty();
        }
        if (hosts.stream().anyMatch(HostNames::isLoopback)) {
            throw new StartupException("other hosts cannot reach a loopback address: give the real address of each host");
        }
        if (earlier.isPresent()) {
            if (tunnelNetwork != null && !tunnelNetwork.equals(earlier.get().network())) {
                throw new StartupException("the tunnel has the network " + earlier.get().network() + ": omit --tunnel-network");
            }
            return earlier;
        }
        final List<String> real = new ArrayList<>(hosts);
        List.of(others, peers, trustedProxies).forEach(list -> list.forEach(host -> real.add(host.split("/")[0])));
        return Optional.of(tunnelNetwork == null ? Tunnel.avoiding(real) : new Tunnel(tunnelNetwork));
    }

    /**
     * The schedule of backups; empty if the operator wants none.
     *
     * @param earlier      that of an earlier output for the same site
     * @param hasMasterKey whether its host can start a backup for a trial
     */
    Optional<BackupSchedule> schedule(final Optional<BackupSchedule> earlier, final boolean hasMasterKey) throws IOException {
        if (isWithoutBackups) {
            if (backupStore != null) {
                throw new StartupException("--unsafe-no-backups and --backup-store exclude each other");
            }
            return Optional.empty();
        }
        if (backupStore == null) {
            return Optional.of(earlier.orElseThrow(() -> new StartupException("name a place for backups outside these hosts, as "
                + "in --backup-store s3://BUCKET/FOLDER or --backup-store /mnt/backups/bourse. For a trial, --unsafe-no-backups "
                + "does without")));
        }
        final Map<String, String> variables = new LinkedHashMap<>(Map.of(BackupSchedule.STORE, backupStore));
        if (BackupStore.isBucket(backupStore)) {
            BUCKET_VARIABLES.stream().filter(System.getenv()::containsKey).forEach(it -> variables.put(it, System.getenv(it)));
            if (System.getenv().containsKey("AWS_SESSION_TOKEN")) {
                throw new StartupException("backups need lasting credentials, but AWS_SESSION_TOKEN is set: export others");
            }
            // This verifies the location and the variables, and does not connect.
            new BackupStore(backupStore, variables, null, null);
        } else if (!backupStore.startsWith("/") || backupStore.matches("/(tmp|var/tmp|dev|run|home|root|etc|usr)(/.*)?")) {
            throw new StartupException("--backup-store must be s3://BUCKET/FOLDER, or the absolute path of a lasting folder that "
                + "a service may write, such as /mnt/backups/bourse, not " + backupStore);
        }
        if (!hasMasterKey) {
            variables.put("VERIFY_OPTIONS", "");
        }
        return Optional.of(new BackupSchedule(variables));
    }
}
