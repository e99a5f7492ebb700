package io.bourse.deploy.metrics;

import io.bourse.client.CommandTelemetry;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.net.Authorities;
import io.bourse.schema.CommandResultDecoder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * OpenTelemetry traces of commands from the gateway to PostgreSQL. No trace context passes through the Raft log. Gateway and
 * persistence both see the result event of a command, and derive the same ids and the same sampling decision from it.
 * Used by one agent thread; a bounded queue of the SDK decouples it from the collector.
 */
public final class CommandTraces implements CommandTelemetry.Listener {
    public static final String DEFAULT_RATIO = "0.01";
    /** Sampled commands that wait for their transaction. Further ones get no spans of persistence. */
    private static final int UNCOMMITTED_MAX = 4_096;
    /** The multiplier of Fibonacci hashing, which spreads consecutive numbers evenly. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** Engine time by event sequence. */
    private final NavigableMap<Long, Long> uncommitted = new TreeMap<>();
    private final double ratio;
    private final Tracer tracer;
    /** The ids for the root span that is being started; null otherwise. */
    private SpanContext startingRoot;

    CommandTraces(final HostRole role, final SpanProcessor processor, final double ratio) {
        this.ratio = ratio;
        tracer = SdkTracerProvider.builder().addSpanProcessor(processor)
            .addResource(Resource.builder().put("service.name", "bourse-" + role).build())
            .setIdGenerator(new IdGenerator() {
                @Override
                public String generateTraceId() {
                    return startingRoot.getTraceId();
                }

                @Override
                public String generateSpanId() {
                    return startingRoot == null ? IdGenerator.random().generateSpanId() : startingRoot.getSpanId();
                }
            }).build().get("io.bourse");
    }

    /** Exports to an OTLP/HTTP endpoint. Throws {@link IllegalArgumentException} if an option is invalid. */
    public static CommandTraces start(final HostRole role, final String url, final String ratio, final Path caFile) {
        if (!ratio.matches("0(\\.\\d+)?|1(\\.0+)?")) {
            throw new IllegalArgumentException(HostFile.TRACES_RATIO + " must be 0 to 1, such as 0.01, not " + ratio);
        }
        if (!url.matches("https?://.+")) {
            throw new IllegalArgumentException(HostFile.TRACES_URL + " must be like http://HOST:4318/v1/traces, not " + url);
        }
        final TrustManagerFactory trust = Authorities.ofJavaAnd(caFile);
        final OtlpHttpSpanExporter exporter = OtlpHttpSpanExporter.builder().setEndpoint(url)
            .setSslContext(Authorities.context(trust), (X509TrustManager) trust.getTrustManagers()[0]).build();
        return new CommandTraces(role, BatchSpanProcessor.builder(exporter).build(), Double.parseDouble(ratio));
    }

    @Override
    public void onAnswered(final CommandResultDecoder result, final long latencyNs) {
        if (!isSampled(result.gatewayId(), result.header().eventSequence())) {
            return;
        }
        final Instant now = Instant.now();
        startingRoot = root(result.header().eventSequence(), result.header().timestampNs());
        tracer.spanBuilder("command").setNoParent().setSpanKind(SpanKind.SERVER).setStartTimestamp(now.minusNanos(latencyNs))
            .setAttribute("bourse.gateway_id", result.gatewayId())
            .setAttribute("bourse.template_id", result.commandTemplateId())
            .setAttribute("bourse.account_id", result.accountId())
            .setAttribute("bourse.subject_id", result.subjectId())
            .setAttribute("bourse.result", result.resultCode().name())
            .startSpan().addEvent("appended to the log", result.header().timestampNs(), TimeUnit.NANOSECONDS).end(now);
        startingRoot = null;
    }

    @Override
    public void onRead(final int gatewayId, final long eventSequence, final long timestampNs) {
        if (isSampled(gatewayId, eventSequence) && uncommitted.size() < UNCOMMITTED_MAX) {
            uncommitted.put(eventSequence, timestampNs);
        }
    }

    @Override
    public void onCommitted(final long eventSequence, final long durationNs) {
        final Instant now = Instant.now();
        final Map<Long, Long> committed = uncommitted.headMap(eventSequence, true);
        committed.forEach((sequence, timestampNs) -> {
            final Span persist = tracer.spanBuilder("persist").setSpanKind(SpanKind.CONSUMER)
                .setParent(Context.root().with(Span.wrap(root(sequence, timestampNs))))
                .setStartTimestamp(timestampNs, TimeUnit.NANOSECONDS).startSpan();
            tracer.spanBuilder("transaction").setSpanKind(SpanKind.CLIENT).setParent(Context.root().with(persist))
                .setAttribute("db.system.name", "postgresql").setStartTimestamp(now.minusNanos(durationNs)).startSpan().end(now);
            persist.end(now);
        });
        committed.clear();
    }

    /** The work of timers has no gateway and is not traced. */
    private boolean isSampled(final int gatewayId, final long eventSequence) {
        return gatewayId > 0 && (eventSequence * SPREAD >>> 1) <= ratio * Long.MAX_VALUE;
    }

    private static SpanContext root(final long eventSequence, final long timestampNs) {
        return SpanContext.createFromRemoteParent(TraceId.fromLongs(timestampNs, eventSequence * SPREAD),
            SpanId.fromLong(eventSequence), TraceFlags.getSampled(), TraceState.getDefault());
    }
}
