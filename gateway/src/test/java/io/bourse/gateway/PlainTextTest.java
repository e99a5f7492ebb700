package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.testing.FreePorts;
import io.bourse.trading.SessionCode;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The client takes another address of this machine, which a gateway at the loopback address cannot tell from a foreign one. */
@Tag("protocols")
@Timeout(120)
class PlainTextTest {
    private static final String TIME = "GET /api/v1/time";

    private InetAddress foreign;

    @Test
    void shouldTakePlainTextOnlyFromTheTunnelAndItsProxies() throws Exception {
        foreign = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
            .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress()).findFirst().orElse(null);
        Assumptions.assumeTrue(foreign != null, "SKIPPED: this machine has only loopback addresses");
        try (TestExchange exchange = TestExchange.startAs("signed")) {
            final RestClient user = exchange.trader();
            final int operatorPort = FreePorts.tcp();
            final Gateway strict =
                exchange.gateway(2, "--binary-port", "0", "--operator-port", "" + operatorPort, "--tunnel", "198.51.100.0/24");
            for (final String request : List.of(TIME, "POST /api/v1/session", "GET /api/v3/time", "GET /", "GET /ws")) {
                for (final int port : List.of(strict.port(), operatorPort)) {
                    final RawClient.Response refusal = ask(port, request);
                    assertTrue(refusal.status() == 403 && refusal.body().contains("TLS_REQUIRED"), refusal::toString);
                }
            }
            assertEquals(200, ask(strict.port(), "GET /api/v1/ready").status());
            try (BinaryClient client = new BinaryClient(strict.binaryPort(), foreign)) {
                assertEquals(SessionCode.TLS_REQUIRED.value(), client.logOn(user, 1, 0).await("LogonReject").number("code"));
            }

            int id = 3;
            for (final String option : List.of("--tunnel=" + foreign.getHostAddress() + "/24",
                "--trusted-proxies=" + foreign.getHostAddress(), "--unsafe-plain-text=true")) {
                final Gateway gateway = exchange.gateway(id++, "--binary-port", "0", option.split("=")[0], option.split("=")[1]);
                assertEquals(200, ask(gateway.port(), TIME).status(), option);
                try (BinaryClient client = new BinaryClient(gateway.binaryPort(), foreign)) {
                    client.logOn(user, id, 0).await("LogonAck");
                }
            }
        }
    }

    private RawClient.Response ask(final int port, final String request) throws IOException {
        try (RawClient client = new RawClient(port, foreign)) {
            return client.send(request + " HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: 127.0.0.1\r\n\r\n").response();
        }
    }
}
