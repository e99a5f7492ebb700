package io.bourse.deploy;

import com.google.crypto.tink.subtle.X25519;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.transport.request.Networks;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The WireGuard network of an installation, as files for wg-quick. It chooses the address of each host that joins it. */
final class Tunnel {
    static final String FILE = "wireguard.conf";

    private static final String ENDPOINT = "# Outside the tunnel this host is ";
    private static final String ADDRESS = "Address = ";
    private static final String PRIVATE_KEY = "PrivateKey = ";
    /** Linux takes packets for the tunnel's address at any interface, so a neighbour could otherwise bypass the tunnel. */
    private static final String GUARD = """
        PreUp = nft 'add table ip bourse; add chain ip bourse guard { type filter hook prerouting priority raw; }; \
        flush chain ip bourse guard; add rule ip bourse guard iifname != { "bourse", "lo" } ip daddr %s drop'
        PostDown = nft delete table ip bourse
        """;
    /** With it a new host announces itself. Its peers would otherwise send to its predecessor for 15 s. */
    private static final String KEEPALIVE = "PersistentKeepalive = 25\n";
    private static final Pattern ALLOWED = Pattern.compile("(?m)^AllowedIPs *= *([^/\\s]+)/");
    /** Each private block, with the network that the tunnel takes if the hosts use nothing in that block. */
    private static final List<Map.Entry<String, String>> CHOICES = List.of(Map.entry("10.0.0.0/8", "10.0.0.0/24"),
        Map.entry("172.16.0.0/12", "172.30.0.0/24"), Map.entry("192.168.0.0/16", "192.168.207.0/24"));
    private static final String NETWORK_END = "0/24";
    private static final int HOST_NUMBER_MAX = 254;
    private static final int PORT = 51_820;
    /** Also holds the packets of a cluster from 0.8.0. With the 60 bytes of WireGuard over IPv4 it fills an Ethernet frame. */
    private static final int MTU = 1_440;
    private static final int MTU_OVER_IPV6 = 1_420;

    private final String network;
    /** By the name or address of the host outside. */
    private final Map<String, Peer> peers = new LinkedHashMap<>();

    private record Peer(String address, byte[] privateKey) {
    }

    Tunnel(final String network) {
        if (!network.endsWith("." + NETWORK_END) || network.contains(":") || !Networks.isNetwork(network)) {
            throw new StartupException("--tunnel-network must be an unused network such as 10.0.0.0/24, not " + network);
        }
        this.network = network;
    }

    /** A tunnel in a private block that neither the hosts nor the interfaces of this machine use. */
    static Tunnel avoiding(final Collection<String> hosts) throws IOException {
        final List<String> used = Stream.concat(hosts.stream().filter(Networks::isAddress), NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses).filter(Inet4Address.class::isInstance).map(InetAddress::getHostAddress))
            .toList();
        return CHOICES.stream().filter(choice -> used.stream().noneMatch(it -> Networks.contain(List.of(choice.getKey()), it)))
            .map(choice -> new Tunnel(choice.getValue())).findFirst().orElseThrow(() -> new StartupException(
                "the hosts use all private address blocks: name a free network, as in --tunnel-network 10.99.0.0/24"));
    }

    /** The tunnel in an output of {@code cluster init}, with the addresses and keys of its peers; empty if it has none. */
    static Optional<Tunnel> read(final Path output) throws IOException {
        Tunnel tunnel = null;
        try (Stream<Path> folders = Files.list(output)) {
            for (final Path folder : folders.sorted().toList()) {
                final Optional<String> endpoint = endpoint(folder);
                if (endpoint.isPresent()) {
                    final String address = require(folder, ADDRESS).split("/")[0];
                    tunnel = tunnel != null ? tunnel : new Tunnel(address.replaceFirst("\\d+$", NETWORK_END));
                    tunnel.peers.put(endpoint.get(), new Peer(address, Base64.getDecoder().decode(require(folder, PRIVATE_KEY))));
                }
            }
        }
        return Optional.ofNullable(tunnel);
    }

    /** Where a host with this folder is reached while its tunnel is down; empty if it has none. */
    static Optional<String> endpoint(final Path folder) throws IOException {
        return line(folder, ENDPOINT);
    }

    /** Adds to the file of a host the peers of other files that it lacks, so that an older folder takes no peer away. */
    static void addPeers(final Path folder, final List<String> otherFiles) throws IOException {
        final StringBuilder text = new StringBuilder(Files.readString(folder.resolve(FILE)));
        for (final String peer : otherFiles.stream().flatMap(file -> Stream.of(file.split("(?m)^\\[Peer]$")).skip(1)).toList()) {
            final Matcher allowed = ALLOWED.matcher(peer);
            if (allowed.find() && text.indexOf(" " + allowed.group(1) + "/") < 0) {
                text.append("\n[Peer]\n").append(peer.strip()).append('\n');
            }
        }
        DataFolder.writeAtomically(folder.resolve(FILE), text.toString(), "rw-------");
    }

    String network() {
        return network;
    }

    /** The names or addresses of all peers outside the tunnel. */
    Set<String> hosts() {
        return peers.keySet();
    }

    /** Whether an address, or the first one of a network, is in the tunnel's network. */
    boolean contains(final String address) {
        return Networks.isNetwork(address) && Networks.contain(List.of(network), address.split("/")[0]);
    }

    /** The name of a host outside the tunnel, which may be given by its address inside. */
    String outside(final String host) {
        if (!contains(host)) {
            return host;
        }
        return hostAt(host).orElseThrow(() -> new StartupException(host + " is in the tunnel's network " + network
            + ": give the real address of that host, or another --tunnel-network"));
    }

    /** Returns the address of a host in the tunnel. A new peer keeps the last number of its real address, if that is free. */
    String join(final String host) {
        final String name = outside(host);
        if (!peers.containsKey(name)) {
            final IntStream own = Networks.isAddress(name) && !name.contains(":")
                ? IntStream.of(Integer.parseInt(name.substring(name.lastIndexOf('.') + 1))) : IntStream.empty();
            final String address = IntStream.concat(own, IntStream.rangeClosed(1, HOST_NUMBER_MAX))
                .filter(number -> number >= 1 && number <= HOST_NUMBER_MAX)
                .mapToObj(number -> network.replace(NETWORK_END, Integer.toString(number))).filter(it -> hostAt(it).isEmpty())
                .findFirst().orElseThrow(() -> new StartupException("a tunnel has at most " + HOST_NUMBER_MAX + " hosts"));
            peers.put(name, new Peer(address, X25519.generatePrivateKey()));
        }
        return peers.get(name).address();
    }

    /** Writes the file of each peer into the folder of its name. */
    void write(final Path out) throws IOException {
        final int mtu = hosts().stream().anyMatch(host -> host.contains(":")) ? MTU_OVER_IPV6 : MTU;
        for (final String host : hosts()) {
            final Peer own = peers.get(host);
            final StringBuilder text = new StringBuilder(ENDPOINT + host + "\n[Interface]\n" + ADDRESS + own.address()
                + "/24\nListenPort = " + PORT + "\nMTU = " + mtu + "\n" + PRIVATE_KEY + encode(own.privateKey()) + "\n"
                + GUARD.formatted(own.address()));
            peers.forEach((other, peer) -> {
                if (!other.equals(host)) {
                    text.append("\n[Peer]\nPublicKey = " + publicKey(peer.privateKey()) + "\nAllowedIPs = " + peer.address()
                        + "/32\nEndpoint = " + (other.contains(":") ? "[" + other + "]" : other) + ":" + PORT + "\n" + KEEPALIVE);
                }
            });
            DataFolder.writeAtomically(Files.createDirectories(out.resolve(host)).resolve(FILE), text.toString(), "rw-------");
        }
    }

    private Optional<String> hostAt(final String address) {
        return hosts().stream().filter(host -> peers.get(host).address().equals(address)).findFirst();
    }

    private static String publicKey(final byte[] privateKey) {
        try {
            return encode(X25519.publicFromPrivate(privateKey));
        } catch (final InvalidKeyException e) {
            throw new IllegalArgumentException("a PrivateKey in " + FILE + " is no key of WireGuard", e);
        }
    }

    private static String encode(final byte[] key) {
        return Base64.getEncoder().encodeToString(key);
    }

    private static String require(final Path folder, final String start) throws IOException {
        return line(folder, start).orElseThrow(() -> new StartupException(folder.resolve(FILE) + " has no line " + start));
    }

    private static Optional<String> line(final Path folder, final String start) throws IOException {
        return !Files.isRegularFile(folder.resolve(FILE)) ? Optional.empty() : Files.readAllLines(folder.resolve(FILE)).stream()
            .filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()).strip()).findFirst();
    }
}
