package io.bourse.deploy.config;

import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.CompatibilityOptions;
import io.bourse.gateway.GatewayOptions;
import io.bourse.gateway.business.mail.MailOptions;
import io.bourse.gateway.transport.http.Brand;
import io.bourse.gateway.transport.identity.Identity;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Options of all commands that start an exchange. */
public final class ExchangeOptions {
    private static final int DEFAULT_MEMBERS = 3;
    private static final Pattern HEAP = Pattern.compile("[1-9]\\d*[mMgG]");

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "bourse-data",
        description = "Folder in which everything is kept. Default: ./${DEFAULT-VALUE}")
    private Path data;

    @Option(names = "--http-port", paramLabel = "PORT", defaultValue = "8080",
        description = "TCP port of REST and WebSocket on 127.0.0.1. Default: ${DEFAULT-VALUE}")
    private int httpPort;

    @Option(names = "--binary-port", paramLabel = "PORT", defaultValue = "0",
        description = "TCP port of the binary protocol on 127.0.0.1. FIX is 10 above, the operator's page 10 below. "
            + "Default: 1000 above --http-port, or the next free one")
    private int binaryPort;

    @Option(names = "--members", paramLabel = "1|3|5", defaultValue = "0",
        description = "Members of the cluster, fixed when the data folder is made. Default: 3, or what the folder has")
    private int members;

    @Option(names = "--cluster-port-base", paramLabel = "PORT", defaultValue = "0",
        description = "First of 100 UDP ports per member on 127.0.0.1. Default: the first free block from 9000")
    private int clusterPortBase;

    @Option(names = "--reset",
        description = "Empty the data folder first, if it is a Bourse data folder, and print what is removed.")
    private boolean reset;

    @Option(names = "--no-demo",
        description = "Do not run the liquidity bot and the play wallet; a demo still gets its markets and users.")
    private boolean noDemo;

    @Option(names = "--identity", paramLabel = "demo|signed",
        description = "demo: play money, and on this machine a request may just name a demo user; signed: every request of a " +
            "user needs a signature or a session, and money comes from an operator. Fixed when the data folder is made. " +
            "Default: demo, or what the folder has")
    private Identity identity;

    @Option(names = "--heap", paramLabel = "SIZE", defaultValue = Settings.DEFAULT_HEAP,
        description = "Maximum heap, such as 900m or 4g, of the process (up) or of each member (cluster up). Memory is " +
            "allocated as needed. Default: ${DEFAULT-VALUE}")
    private String heap;

    @Option(names = "--address-delay", paramLabel = "HOURS",
        description = "Time until a new withdrawal address can be used. Default: 24, and 0 with the play wallet")
    private Integer addressDelayHours;

    @Mixin
    private MailOptions mail = new MailOptions();

    @Mixin
    private Brand brand = new Brand();

    @Mixin
    private CompatibilityOptions compatibility = new CompatibilityOptions();

    /** Whether an argument is one of {@link #gatewayOptions}. */
    static boolean isOfGateways(final String argument) {
        return CommandSpec.forAnnotatedObject(new GatewayOptions()).findOption(argument.split("=")[0]) != null;
    }

    /** Additional options of each gateway, as arguments. */
    public List<String> gatewayOptions() {
        final List<String> arguments = new ArrayList<>(compatibility.arguments());
        arguments.addAll(mail.arguments());
        arguments.addAll(brand.arguments());
        if (addressDelayHours != null) {
            arguments.add("--address-delay=" + addressDelayHours);
        }
        return arguments;
    }

    public DataFolder folder() {
        return DataFolder.at(data);
    }

    public int httpPort() {
        return httpPort;
    }

    public int binaryPort() {
        return binaryPort;
    }

    public int clusterPortBase() {
        return clusterPortBase;
    }

    public String heap() {
        return heap;
    }

    public boolean demoBot() {
        return !noDemo;
    }

    /** The option, if it is given. */
    public Optional<Identity> identity() {
        return Optional.ofNullable(identity);
    }

    public boolean isReset() {
        return reset;
    }

    /** Checks the ranges of the options. Does not access files or ports. */
    public void requireSane() {
        Ports.metricsPort();
        try {
            compatibility.validate();
            mail.validate();
            brand.validate();
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        }
        if (members != 0 && members != 1 && members != 3 && members != 5) {
            throw new StartupException("--members must be 1, 3 or 5, not " + members);
        }
        if (!HEAP.matcher(heap).matches()) {
            throw new StartupException("--heap must be a number with m or g, such as 4g, not " + heap);
        }
        Ports.requireValid(httpPort, binaryPort, clusterPortBase);
    }

    /** Number of members: the option if given, else that of the folder, else three. */
    public int membersFor(final DataFolder folder) {
        return members != 0 ? members : folder.members().orElse(DEFAULT_MEMBERS);
    }

    /** Resolves all defaults and chooses free ports for the cluster. The folder must know its identity. */
    public Settings settings(final DataFolder folder) {
        final int count = membersFor(folder);
        return new Settings(folder, count, httpPort, Ports.binaryPort(binaryPort, httpPort),
            Ports.clusterPortBase(clusterPortBase, count), !noDemo).with(folder.identity().orElseThrow())
            .withGatewayOptions(gatewayOptions());
    }
}
