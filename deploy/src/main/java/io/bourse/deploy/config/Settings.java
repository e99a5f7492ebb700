package io.bourse.deploy.config;

import io.bourse.config.ClusterEndpoints;
import io.bourse.config.Durability;
import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.CompatibilityOptions;
import io.bourse.gateway.transport.identity.Identity;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The settings of an exchange, with all defaults resolved.
 *
 * @param folder          data folder
 * @param members         number of cluster members
 * @param httpPort        HTTP port of the first gateway
 * @param binaryPort      port of the first gateway for the binary protocol
 * @param clusterPortBase first UDP port of the cluster
 * @param demoBot         whether a demo has the liquidity bot and the play wallet
 * @param gateways        number of gateways; each uses the ports after those of the previous one
 * @param hasStandby      whether market-data and persistence each have a standby process
 * @param isRestarting   whether processes that end by themselves are restarted
 * @param identity       how users authenticate
 * @param heap           maximum heap of a member, in the format of the JVM
 * @param memberOptions   additional options of each member, one argument per element
 * @param gatewayOptions  additional options of each gateway, see {@link CompatibilityOptions}
 */
public record Settings(
    DataFolder folder, int members, int httpPort, int binaryPort, int clusterPortBase, boolean demoBot, int gateways,
    boolean hasStandby, boolean isRestarting, Identity identity, String heap, List<String> memberOptions,
    List<String> gatewayOptions) {
    /** All processes of this launcher run on this machine. */
    public static final String HOST = "127.0.0.1";
    /** The maximum of two million open orders needs at most 1.7 GiB. The JVM allocates only what it uses. */
    public static final String DEFAULT_HEAP = "3g";

    public Settings {
        memberOptions = List.copyOf(memberOptions);
        gatewayOptions = List.copyOf(gatewayOptions);
    }

    /** Settings for an exchange in one process, with one gateway and one process of each other role. */
    public Settings(
        final DataFolder folder, final int members, final int httpPort, final int binaryPort, final int clusterPortBase,
        final boolean demoBot) {
        this(folder, members, httpPort, binaryPort, clusterPortBase, demoBot, 1, false, true, Identity.DEMO, DEFAULT_HEAP,
            ofOneProcess(Durability.PROCESS), List.of());
    }

    /** Copy with another number of gateways, standbys, restart policy, heap and member options. */
    public Settings with(
        final int gatewayCount, final boolean standby, final boolean restarting, final String memberHeap,
        final List<String> options) {
        return new Settings(
            folder, members, httpPort, binaryPort, clusterPortBase, demoBot, gatewayCount, standby, restarting, identity,
            memberHeap, options, gatewayOptions);
    }

    /** Copy for an exchange in one process with another durability. */
    public Settings with(final Durability durability) {
        return with(gateways, hasStandby, isRestarting, heap, ofOneProcess(durability));
    }

    /** Copy with another authentication method. */
    public Settings with(final Identity newIdentity) {
        return new Settings(folder, members, httpPort, binaryPort, clusterPortBase, demoBot, gateways, hasStandby, isRestarting,
            newIdentity, heap, memberOptions, gatewayOptions);
    }

    /** Copy with other additional options of the gateways. */
    public Settings withGatewayOptions(final List<String> options) {
        return new Settings(folder, members, httpPort, binaryPort, clusterPortBase, demoBot, gateways, hasStandby, isRestarting,
            identity, heap, memberOptions, options);
    }

    /** Durability of the members' log. */
    public Durability durability() {
        return memberOptions.contains("--durability=" + Durability.PROCESS) ? Durability.PROCESS : Durability.POWER;
    }

    /** Hosts of the members, by member id. */
    public List<String> clusterHosts() {
        return Collections.nCopies(members, HOST);
    }

    /** Endpoints of the members. */
    public ClusterEndpoints endpoints() {
        return new ClusterEndpoints(clusterHosts(), clusterPortBase);
    }

    /** HTTP port of a gateway, numbered from 1. */
    public int httpPort(final int gateway) {
        return httpPort + gateway - 1;
    }

    /** Binary protocol port of a gateway, numbered from 1. */
    public int binaryPort(final int gateway) {
        return binaryPort + gateway - 1;
    }

    /** Port of the operator's page of a gateway, numbered from 1. */
    public int operatorPort(final int gateway) {
        return binaryPort(gateway) + Ports.OPERATOR_PORT_OFFSET;
    }

    /** Whether the liquidity bot and the play wallet run. They make money and settle without paying, so only in a demo. */
    public boolean hasBotAndWallet() {
        return demoBot && identity == Identity.DEMO;
    }

    /** Its port lies between those of the operator's pages and those of the binary protocol. */
    public URI playWalletUrl() {
        return URI.create("http://" + HOST + ":" + (binaryPort - 1) + "/");
    }

    public String operatorUrl() {
        return "http://" + HOST + ":" + operatorPort(1);
    }

    /** FIX port of a gateway, numbered from 1. The FIX ports follow those of the binary protocol. */
    public int fixPort(final int gateway) {
        return binaryPort(gateway) + Ports.FIX_PORT_OFFSET;
    }

    /** HTTP URL of a gateway, numbered from 1. */
    public String httpUrl(final int gateway) {
        return "http://" + HOST + ":" + httpPort(gateway);
    }

    /** HTTP URL of the first gateway. */
    public String httpUrl() {
        return httpUrl(1);
    }

    /** Host and port of the binary protocol of a gateway, numbered from 1. */
    public String binaryAddress(final int gateway) {
        return HOST + ":" + binaryPort(gateway);
    }

    /** Host and FIX port of a gateway, numbered from 1. */
    public String fixAddress(final int gateway) {
        return HOST + ":" + fixPort(gateway);
    }

    /** HTTP URLs of all gateways. */
    public List<String> httpUrls() {
        return IntStream.rangeClosed(1, gateways).mapToObj(this::httpUrl).toList();
    }

    /** Number of processes of market-data, and of persistence. */
    public int consumersEach() {
        return hasStandby ? 2 : 1;
    }

    /** Stores the settings, which must not change while some of the processes are running, for {@link #ofRunningCluster}. */
    public void remember() {
        try {
            final List<String> lines = new ArrayList<>();
            for (final Object each : List.of(
                members, httpPort, binaryPort, clusterPortBase, demoBot, gateways, hasStandby, isRestarting, identity, heap)) {
                lines.add(each.toString());
            }
            lines.addAll(memberOptions);
            lines.addAll(gatewayOptions);
            DataFolder.writeAtomically(file(folder), String.join("\n", lines) + "\n", "rw-------");
        } catch (final IOException e) {
            throw new StartupException("cannot write " + file(folder) + ": " + e, e);
        }
    }

    /** The settings of the running processes of a local cluster. */
    public static Settings ofRunningCluster(final DataFolder folder) {
        try {
            final List<String> lines = FormerSettings.withoutFormer(Files.readAllLines(file(folder)));
            final Map<Boolean, List<String>> options =
                lines.subList(10, lines.size()).stream().collect(Collectors.partitioningBy(ExchangeOptions::isOfGateways));
            return new Settings(folder, Integer.parseInt(lines.get(0)), Integer.parseInt(lines.get(1)),
                Integer.parseInt(lines.get(2)), Integer.parseInt(lines.get(3)), Boolean.parseBoolean(lines.get(4)),
                Integer.parseInt(lines.get(5)), Boolean.parseBoolean(lines.get(6)), Boolean.parseBoolean(lines.get(7)),
                Identity.valueOf(lines.get(8)), lines.get(9), options.get(false), options.get(true));
        } catch (final IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new StartupException("cannot read " + file(folder) + ": " + e
                + "; stop what runs with ./bourse down --data " + folder.root(), e);
        }
    }

    /** Options of members that share one process. The longer timeout prevents elections during its garbage collections. */
    private static List<String> ofOneProcess(final Durability durability) {
        return List.of("--durability=" + durability, "--leader-timeout=2000");
    }

    private static Path file(final DataFolder folder) {
        return folder.run().resolve("cluster-settings");
    }
}
