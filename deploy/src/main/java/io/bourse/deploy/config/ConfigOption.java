package io.bourse.deploy.config;

import io.bourse.client.ClusterOperator;
import io.bourse.config.ClusterOptions;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** The configuration of this host, for commands of a multi-host installation. */
public final class ConfigOption {
    @Option(names = "--config", paramLabel = "FILE", defaultValue = HostFile.DEFAULT,
        description = "Configuration of this host. Default: ${DEFAULT-VALUE}")
    private Path config;

    /** Reads the configuration. Throws {@link IllegalArgumentException} if it is invalid. */
    public HostFile host() {
        return HostFile.read(config);
    }

    /** Options with which an operator on this host connects to the exchange. */
    public static OperatorOptions operator(final HostFile host) {
        return ClusterOptions.read(new OperatorOptions(), host.arguments(HostRole.OPERATOR));
    }

    /** Opens a connection to the members. The caller must close it. */
    public static ClusterOperator connect(final OperatorOptions options) {
        return ClusterOperator.connect(
            options.endpoints(), PrincipalKey.read(options.principalKeyFile(), Principal.ADMIN.prefix()));
    }
}
