package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.testing.Programs;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.testing.FreePorts;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two gateways at their default settings restart in turn, behind nginx and HAProxy with the files of the package. */
@Tag("protocols")
@Timeout(300)
class BalancerTest {
    private static final Path PACKAGE = Path.of("../deploy/src/package");
    private static final int CUSTOMERS_PER_BALANCER = 4;
    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** Longer than the fail_timeout of nginx. */
    private static final Duration SLOW_START = Duration.ofSeconds(8);
    private static final String NGINX = """
        daemon off; master_process off; pid pid; events { }
        http {
          access_log off;
          client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
          %s
        }
        """;

    private final int[] ports = {FreePorts.tcp(), FreePorts.tcp()};
    private final Gateway[] gateways = new Gateway[ports.length];
    private final List<Process> balancers = new ArrayList<>();
    private final List<Customer> customers = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    @TempDir
    private Path folder;
    private TestExchange exchange;
    private volatile boolean isOver;

    @AfterEach
    void stop() throws InterruptedException {
        stopCustomers();
        for (final Process balancer : balancers) {
            balancer.destroyForcibly().waitFor();
        }
        CloseHelper.closeAll(gateways);
        CloseHelper.close(exchange);
    }

    @Test
    void shouldFailNoRequestWhileTheGatewaysRestart() throws Exception {
        final Map<String, Integer> balancerPorts = Map.of("nginx", FreePorts.tcp(), "haproxy", FreePorts.tcp());
        Files.writeString(folder.resolve("nginx.conf"), NGINX.formatted(local("nginx.conf").replaceAll(" *ssl_cert.*\n", "")
            .replace("listen 443 ssl", "listen 127.0.0.1:" + balancerPorts.get("nginx"))));
        Files.writeString(folder.resolve("haproxy.cfg"),
            local("haproxy.cfg").replaceAll("bind :443 .*", "bind 127.0.0.1:" + balancerPorts.get("haproxy")));
        final ProcessBuilder nginx = command("nginx", "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr");
        final ProcessBuilder haproxy = command("haproxy", "-f", "haproxy.cfg");
        exchange = TestExchange.start();
        exchange.defineAssets("BASE", "QUOTE");
        exchange.defineMarket("BASE", "QUOTE");
        for (int i = 0; i < gateways.length; i++) {
            launch(i);
        }
        balancers.addAll(List.of(nginx.start(), haproxy.start()));
        for (final Map.Entry<String, Integer> balancer : balancerPorts.entrySet()) {
            TestExchange.await(() -> isReady(balancer.getValue()));
            assertUpgrades(balancer.getValue());
            for (int i = 0; i < CUSTOMERS_PER_BALANCER; i++) {
                customers.add(new Customer(balancer.getKey(), balancer.getValue()));
            }
        }

        // The first gateway has been idle when its drain begins, and the requests begin only afterwards.
        final Thread firstDrain = Thread.ofPlatform().start(gateways[0]::drain);
        TestExchange.await(() -> !isReady(ports[0]));
        customers.forEach(customer -> customer.thread.start());
        firstDrain.join();
        restart(0);
        gateways[1].drain();
        restartSlowly(1);
        stopCustomers();

        assertEquals(List.of(), List.copyOf(failures));
        for (final Customer customer : customers) {
            assertEquals(0, customer.user.get("/api/v1/orders").ok().json().size());
        }
    }

    private void restart(final int index) throws Exception {
        gateways[index].close();
        awaitTrading();
        launch(index);
        awaitTrading();
    }

    /** An outdated key file keeps the gateway from being ready until nginx has tried it again. */
    private void restartSlowly(final int index) throws Exception {
        gateways[index].close();
        final Path key = folder.resolve("master-key");
        Users.createMasterKey(key);
        final FutureTask<Path> correction = new FutureTask<>(() -> {
            Thread.sleep(SLOW_START);
            final Path right = Files.copy(Path.of(exchange.option("--master-key-file")), folder.resolve("right-key"));
            return Files.move(right, key, StandardCopyOption.ATOMIC_MOVE);
        });
        Thread.ofVirtual().start(correction);
        launch(index, key.toString());
        correction.get();
        awaitTrading();
    }

    private void launch(final int index) throws Exception {
        launch(index, exchange.option("--master-key-file"));
    }

    private void launch(final int index, final String masterKeyFile) throws Exception {
        gateways[index] = exchange.launchGateway(2 + index, "--http-port", "" + ports[index], "--trusted-proxies", "127.0.0.1",
            "--master-key-file", masterKeyFile,
            "--gateway-urls", "http://127.0.0.1:" + ports[0] + ",http://127.0.0.1:" + ports[1]);
        TestExchange.await(() -> isReady(ports[index]));
    }

    private void awaitTrading() throws Exception {
        for (final Customer customer : customers) {
            final long wanted = customer.roundCount + 2;
            TestExchange.await(() -> customer.roundCount >= wanted);
        }
    }

    private void stopCustomers() throws InterruptedException {
        isOver = true;
        for (final Customer customer : customers) {
            customer.thread.join();
        }
    }

    /** A file of the package with the two gateways in place of its three. */
    private String local(final String name) throws IOException {
        final String text = Files.readString(PACKAGE.resolve(name)).replaceAll(".*10\\.0\\.0\\.13:8080.*\n", "")
            .replace("10.0.0.11:8080", "127.0.0.1:" + ports[0]).replace("10.0.0.12:8080", "127.0.0.1:" + ports[1]);
        assertTrue(text.lines().map(String::strip).filter(line -> line.matches("server [^{].*"))
            .allMatch(line -> line.contains("127.0.0.1:")), text);
        return text;
    }

    private ProcessBuilder command(final String name, final String... arguments) {
        final String program = Programs.require(name, "a restart behind a load balancer");
        return new ProcessBuilder(Stream.concat(Stream.of(program), Stream.of(arguments)).toList())
            .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(folder.resolve(name + ".log").toFile());
    }

    private static boolean isReady(final int port) throws IOException {
        try (RawClient client = new RawClient(port)) {
            return client.send("GET /api/v1/ready HTTP/1.1\r\nHost: localhost\r\n\r\n").response().status() == 200;
        } catch (final ConnectException closed) {
            return false;
        }
    }

    private static void assertUpgrades(final int port) throws Exception {
        try (WebSocketClient socket = new WebSocketClient(port, "/ws-api/v3")) {
            socket.send("{\"id\":1,\"method\":\"ping\"}");
            assertEquals(200, socket.awaitReply().path("status").asInt());
        }
    }

    /** Places an order, reads the book and cancels the order, again and again, and never repeats a request. */
    private final class Customer {
        private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
        private final String balancer;
        private final RestClient user;
        private volatile long roundCount;

        private Customer(final String balancer, final int port) throws Exception {
            this.balancer = balancer;
            user = exchange.trader("QUOTE").at("http://127.0.0.1:" + port);
        }

        private void run() {
            for (long round = 1; !isOver; round++) {
                try {
                    user.post("/api/v1/order", Map.of("market", "BASE_QUOTE", "side", "BUY", "price", "9", "quantity", "1",
                        "client_order_id", "o" + round)).ok();
                    user.get("/api/v1/depth?symbol=BASE_QUOTE").ok();
                    user.delete("/api/v1/order?client_order_id=o" + round).ok();
                } catch (final RuntimeException | AssertionError failure) {
                    failures.add(balancer + ": " + failure);
                }
                roundCount = round;
                LockSupport.parkNanos(PACE_NS);
            }
        }
    }
}
