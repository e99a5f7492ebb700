package io.bourse.deploy.config;

import io.bourse.client.ClientOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.List;

/** Options of operator commands on a host of an installation. */
@Command(name = "operator", sortOptions = false, mixinStandardHelpOptions = true,
    description = "How commands of an operator on this host reach the exchange.")
public final class OperatorOptions extends ClientOptions {
    @Option(names = "--host", required = true, paramLabel = "HOST",
        description = "Name or address of this host at which members can reach it.")
    private String host;

    @Option(names = "--gateway-urls", split = ",", required = true, paramLabel = "URL",
        description = "URLs of the gateways, such as http://10.0.0.11:8080, separated by commas.")
    private List<String> gatewayUrls;

    public String host() {
        return host;
    }

    public List<String> gatewayUrls() {
        return gatewayUrls;
    }

    @Override
    protected void validate() {
        // The option types validate everything.
    }
}
