package io.bourse.deploy.demo.scenes;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.TwoOperators;
import io.bourse.deploy.local.AllInOne;
import io.bourse.deploy.local.OperatorAccount;
import io.bourse.deploy.process.Progress;
import io.bourse.gateway.transport.identity.Identity;

import java.io.IOException;
import java.util.List;

/** A real exchange in this process, with one member, on which a saved address can be used at once. */
public final class TemporaryExchange implements AutoCloseable {
    private final Settings settings;
    private final AllInOne parts;

    /** Prepares it in an empty folder. */
    public TemporaryExchange(
        final DataFolder folder, final int httpPort, final int binaryPort, final int clusterPortBase, final Progress progress) {
        folder.prepare(1);
        settings = new Settings(folder, 1, httpPort, binaryPort, clusterPortBase, false).with(Identity.SIGNED)
            .withGatewayOptions(List.of("--address-delay=0"));
        parts = new AllInOne(settings, progress);
    }

    public void start() {
        parts.start();
    }

    public String url() {
        return settings.httpUrl();
    }

    /** @param name {@link DemoSetup#OPERATOR} or {@link DemoSetup#CUSTODIAN} */
    public RestClient client(final String name) throws IOException {
        return new DemoSetup(RestClient.anonymous(url()), DemoCredentials.open(settings.folder().credentials())).client(name);
    }

    /** The first operator and a new one. */
    public TwoOperators operators() throws IOException {
        return new TwoOperators(client(DemoSetup.OPERATOR), OperatorAccount.addSecond(settings));
    }

    @Override
    public void close() {
        parts.close();
        settings.folder().removeAeron();
    }
}
