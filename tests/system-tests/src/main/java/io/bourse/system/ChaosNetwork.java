package io.bourse.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A virtual network with one host per process, inside the namespaces of {@code ./bourse chaos}. The addresses are from the
 * range that RFC 2544 reserves for benchmarks. The network disappears with the last process inside. All traffic between
 * hosts, and between hosts and the clients in this process, passes a bridge, where nftables rules drop packets.
 */
final class ChaosNetwork {
    /** Address of this process, and thus of the clients, on the bridge. */
    static final String CLIENT_ADDRESS = "198.18.0.100";

    private static final String TABLE = "bridge chaos";
    private static final String BETWEEN = "forward";
    private static final String TO_CLIENTS = "input";
    private static final String FROM_CLIENTS = "output";
    private static final List<String> HOOKS = List.of(BETWEEN, TO_CLIENTS, FROM_CLIENTS);
    private static final boolean HAS_RULES = Shell.attempt("/bin/sh", "-c", "command -v nft").exitCode() == 0;
    private static final Path NAMESPACES = Path.of("/run/netns");

    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final List<String> divertedPorts = new ArrayList<>();
    private DelayLine delayLine;

    /** Creates the bridge without hosts. */
    ChaosNetwork() {
        requireOwnNamespaces();
        mountOver(NAMESPACES);
        mountOver(Path.of("/dev/shm"));
        Shell.line("ip link set lo up");
        Shell.line("ip link add br0 type bridge");
        Shell.line("ip link set br0 up");
        Shell.line("ip addr add " + CLIENT_ADDRESS + "/24 dev br0");
        if (hasRules()) {
            Shell.line("nft add table " + TABLE);
            for (final String hook : HOOKS) {
                Shell.run("nft", "add chain " + TABLE + " " + hook + " { type filter hook " + hook +
                    " priority 0; policy accept; }");
            }
        }
    }

    /** Whether this machine can drop and duplicate packets. */
    static boolean hasRules() {
        return HAS_RULES;
    }

    /** Adds a host. */
    void add(final String host, final String address) {
        addresses.put(host, address);
        Shell.line("ip netns add " + host);
        Shell.line("ip link add " + port(host) + " type veth peer name eth0 netns " + host);
        Shell.line("ip link set " + port(host) + " master br0 up");
        Shell.line("ip -n " + host + " addr add " + address + "/24 dev eth0");
        Shell.line("ip -n " + host + " link set eth0 up");
        Shell.line("ip -n " + host + " link set lo up");
    }

    String address(final String host) {
        return addresses.get(host);
    }

    /**
     * Command prefix that runs a program on a host. The program replaces the prefix process and shares the mounts of this
     * process.
     */
    static List<String> prefix(final String host) {
        return List.of("nsenter", "--net=" + NAMESPACES.resolve(host));
    }

    /** Drops all packets from and to a host. */
    void isolate(final String host) {
        mute(host);
        deafen(host);
    }

    /** Drops all packets in one direction. The opposite direction stays open. */
    void cut(final String from, final String to) {
        rule(BETWEEN, "iifname \"" + port(from) + "\" oifname \"" + port(to) + "\" drop");
    }

    /** Drops all packets from a host. It still receives packets. */
    void mute(final String host) {
        rule(BETWEEN, "iifname \"" + port(host) + "\" drop");
        rule(TO_CLIENTS, "iifname \"" + port(host) + "\" drop");
    }

    /** Drops all packets to a host. It can still send packets. */
    void deafen(final String host) {
        rule(BETWEEN, "oifname \"" + port(host) + "\" drop");
        rule(FROM_CLIENTS, "oifname \"" + port(host) + "\" drop");
    }

    /** Drops a percentage of the UDP packets between all hosts. */
    void lose(final int percent) {
        HOOKS.forEach(hook -> rule(hook, "meta l4proto udp numgen random mod 100 < " + percent + " drop"));
    }

    /** Duplicates a percentage of the packets between these hosts. */
    void duplicate(final List<String> hosts, final int percent) {
        divert(hosts, to -> "numgen random mod 100 < " + percent + " dup to \"" + port(to) + "\"");
    }

    /** Sends the packets between these hosts through the {@link DelayLine}. */
    void delay(final List<String> hosts) {
        if (delayLine == null) {
            delayLine = new DelayLine();
            Shell.line("ip link set " + DelayLine.DEVICE + " master br0 up");
            Shell.line("bridge link set dev " + DelayLine.DEVICE + " learning off flood off mcast_flood off bcast_flood off");
        }
        divert(hosts, _ -> "fwd to \"" + DelayLine.DEVICE + "\"");
    }

    void link(final String host, final boolean isUp) {
        Shell.line("ip link set " + port(host) + " " + (isUp ? "up" : "down"));
    }

    /** Removes all faults. */
    void heal() {
        if (hasRules()) {
            HOOKS.forEach(hook -> Shell.line("nft flush chain " + TABLE + " " + hook));
        }
        if (!divertedPorts.isEmpty()) {
            Shell.line("nft delete table netdev chaos");
            divertedPorts.clear();
        }
        addresses.keySet().forEach(host -> link(host, true));
    }

    /** Applies a statement, which depends on the receiver, to the packets between these hosts before they reach the bridge. */
    private void divert(final List<String> hosts, final UnaryOperator<String> statement) {
        Shell.line("nft add table netdev chaos");
        for (final String from : hosts) {
            Shell.run("nft", "add chain netdev chaos " + from + " { type filter hook ingress device \"" + port(from) +
                "\" priority 0; policy accept; }");
            for (final String to : hosts) {
                if (!to.equals(from)) {
                    Shell.run("nft", "add rule netdev chaos " + from + " ip daddr " + address(to) + " " + statement.apply(to));
                }
            }
        }
        divertedPorts.addAll(hosts);
    }

    private static void rule(final String hook, final String rule) {
        Shell.run("nft", "add rule " + TABLE + " " + hook + " " + rule);
    }

    private static String port(final String host) {
        return "p-" + host;
    }

    private static void mountOver(final Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        Shell.line("mount -t tmpfs chaos " + folder);
    }

    /** Fails if this process runs in the namespaces of the machine, where its mounts and links must never be created. */
    static void requireOwnNamespaces() {
        for (final String kind : List.of("net", "mnt", "pid")) {
            final String outer = System.getenv("BOURSE_CHAOS_OUTER_" + kind.toUpperCase(java.util.Locale.ROOT));
            try {
                if (outer == null || outer.equals(Files.readSymbolicLink(Path.of("/proc/self/ns/" + kind)).toString())) {
                    throw new IllegalStateException("not in a " + kind + " namespace of its own: run ./bourse chaos");
                }
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
    }
}
