package io.bourse.deploy.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.bourse.client.CommandTelemetry;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.process.StartupException;
import io.bourse.node.pause.Pauses;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.logging.LogbackMetrics;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Prometheus endpoint {@code GET /metrics} with the metrics of this process. It requires no authentication. */
public final class MetricsEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsEndpoint.class);
    private static final String PATH = "/metrics";
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final AeronMetrics aeron;

    private MetricsEndpoint(final HostRole role, final Path disk) {
        registry.config().commonTags("role", role.toString());
        // The registry keeps strong references to the binders; some must not be garbage collected.
        new JvmMemoryMetrics().bindTo(registry);
        new JvmGcMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new LogbackMetrics().bindTo(registry);
        new DiskSpaceMetrics(disk.toFile()).bindTo(registry);
        aeron = new AeronMetrics(registry, role == HostRole.MEMBER);
        CommandTelemetry.add(new CommandMetrics(registry));
        if (role == HostRole.MEMBER) {
            Pauses.listener(new PauseMetrics(registry));
        }
        // Metrics of the role itself.
        Metrics.addRegistry(registry);
    }

    /**
     * Serves until the process ends.
     *
     * @param disk a folder on the disk whose free space is reported
     * @throws StartupException if it cannot listen. A later start may succeed: at boot, an address or its name can come late
     */
    public static void start(final HostRole role, final String host, final int port, final Path disk) {
        try {
            final MetricsEndpoint endpoint = new MetricsEndpoint(role, disk);
            final HttpServer server = HttpServer.create(new InetSocketAddress(host, port), 0);
            server.setExecutor(task -> Thread.ofPlatform().daemon().name("metrics").start(task));
            server.createContext("/", endpoint::response);
            // The dispatcher inherits the daemon status, so that it does not keep a stopped role alive.
            Thread.ofPlatform().daemon().start(server::start);
        } catch (final IOException e) {
            throw new StartupException("metrics cannot be served at " + host + ":" + port + ": " + e.getMessage()
                + "; choose another with metrics-host and metrics-port, or BOURSE_METRICS_PORT", e);
        }
    }

    private synchronized void response(final HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestURI().getPath().equals(PATH)) {
                exchange.sendResponseHeaders(NOT_FOUND, -1);
                return;
            }
            aeron.refresh();
            final byte[] body = registry.scrape().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(OK, body.length);
            exchange.getResponseBody().write(body);
        } catch (final RuntimeException failure) {
            // The HTTP server would close the connection without a word.
            LOG.error("the metrics cannot be read", failure);
        }
    }
}
