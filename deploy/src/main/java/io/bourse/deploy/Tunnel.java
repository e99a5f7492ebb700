package io.bourse.deploy;

import com.google.crypto.tink.subtle.X25519;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.StartupException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The WireGuard network of an installation, as files for wg-quick.
 *
 * @param endpoints for each address in the tunnel, the name or IPv4 address of its host outside
 */
record Tunnel(Map<String, String> endpoints) {
    static final String FILE = "wireguard.conf";

    private static final String ENDPOINT = "# Outside the tunnel this host is ";
    private static final String PRIVATE_KEY = "PrivateKey = ";
    /** With it a new host announces itself. Its peers would otherwise send to its predecessor for 15 s. */
    private static final String KEEPALIVE = "PersistentKeepalive = 25\n";
    private static final String OCTET = "(25[0-4]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern ALLOWED = Pattern.compile("(?m)^AllowedIPs *= *([^/\\s]+)/");
    private static final int PORT = 51_820;
    /** Also holds the packets of a cluster from 0.8.0. With the 60 bytes of WireGuard over IPv4 it fills an Ethernet frame. */
    private static final int MTU = 1_440;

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

    /** @throws StartupException unless the tunnel is one network that has all these hosts */
    void require(final Collection<String> hosts) {
        final boolean isOneNetwork = endpoints.keySet().stream().allMatch(it -> it.matches(OCTET + "(\\." + OCTET + "){3}"))
            && endpoints.keySet().stream().map(it -> it.substring(0, it.lastIndexOf('.'))).distinct().count() == 1;
        if (!isOneNetwork || !endpoints.keySet().containsAll(hosts)
            || endpoints.values().stream().anyMatch(endpoints::containsKey)) {
            throw new StartupException("--wireguard needs ADDRESS=HOST for each of " + hosts + ", with addresses of one unused "
                + "/24 network, such as 10.0.0.11=192.0.2.11");
        }
    }

    /** @param earlier output of an earlier run, whose keys stay valid; null for none */
    void write(final Path out, final Path earlier) throws IOException {
        final Map<String, byte[]> keys = new HashMap<>();
        for (final String address : endpoints.keySet()) {
            final Optional<String> kept = earlier == null ? Optional.empty() : line(earlier.resolve(address), PRIVATE_KEY);
            keys.put(address, kept.map(Base64.getDecoder()::decode).orElseGet(X25519::generatePrivateKey));
        }
        for (final String address : endpoints.keySet()) {
            final StringBuilder text = new StringBuilder(ENDPOINT + endpoints.get(address) + "\n[Interface]\nAddress = " + address
                + "/24\nListenPort = " + PORT + "\nMTU = " + MTU + "\n" + PRIVATE_KEY + encode(keys.get(address)) + "\n");
            endpoints.forEach((peer, endpoint) -> {
                if (!peer.equals(address)) {
                    text.append("\n[Peer]\nPublicKey = " + publicKey(keys.get(peer)) + "\nAllowedIPs = " + peer
                        + "/32\nEndpoint = " + endpoint + ":" + PORT + "\n" + KEEPALIVE);
                }
            });
            DataFolder.writeAtomically(Files.createDirectories(out.resolve(address)).resolve(FILE), text.toString(), "rw-------");
        }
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

    private static Optional<String> line(final Path folder, final String start) throws IOException {
        return Files.notExists(folder.resolve(FILE)) ? Optional.empty() : Files.readAllLines(folder.resolve(FILE)).stream()
            .filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()).strip()).findFirst();
    }
}
