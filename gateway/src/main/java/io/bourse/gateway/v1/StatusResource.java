package io.bourse.gateway.v1;

import io.bourse.config.Version;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

import static io.bourse.gateway.identity.Access.PUBLIC;

/** Health and server time. */
final class StatusResource {
    static final String HEALTH = "/api/v1/health";

    private static final Logger LOG = LoggerFactory.getLogger(StatusResource.class);

    /** Account for the query to the members; any would do. */
    private static final long OPERATOR = 0;
    private static final long ANSWER_TIMEOUT_MS = 2_000;
    private static final AnswerSchema PROJECTION = AnswerSchema.of("status").optional("event_sequence");

    private final Services services;

    StatusResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.get(HEALTH, PUBLIC, this::health)
                .answering(AnswerSchema.of("status", "version", "cluster", "event_sequence")
                    .with("market_data", PROJECTION).with("persistence", PROJECTION)),
            Route.get("/api/v1/time", PUBLIC, this::time).answering(AnswerSchema.of("server_time", "serverTime")));
    }

    HttpAnswer health(final HttpCall call) {
        final boolean isConnected = services.cluster().isConnected();
        final boolean isOpen = services.registry().isKnownToBeOpen();
        // The exchange is healthy only if clients can also read its markets and receive updates.
        final Map<String, Object> marketData = services.reader().isSubscribed()
            ? projection(services.reader()::appliedEventSequence) : unreachable();
        final Map<String, Object> history = projection(services.history()::appliedEventSequence);
        final boolean isWell = isConnected && isOpen && isFresh(marketData) && isFresh(history) && areMarketsRead();
        final Map<String, Object> answer = Json.object(
            "status", isWell ? "ok" : "unavailable",
            "version", Version.TEXT,
            "cluster", isConnected ? "connected" : "no leader",
            "event_sequence", services.freshness().eventSequence(),
            "market_data", marketData,
            "persistence", history);
        if (!isWell) {
            answer.put("code", "UNHEALTHY");
            answer.put("reason", isConnected && !isOpen && isFresh(history)
                ? "The users are not in the log yet; the log of the gateway says what that waits for."
                : "A part of the exchange does not work or is behind; the other fields say which.");
        }
        return HttpAnswer.json(isWell ? 200 : 503, answer);
    }

    private HttpAnswer time(final HttpCall call) {
        final long nowMs = System.currentTimeMillis();
        return HttpAnswer.ok(Json.object("server_time", nowMs, "serverTime", nowMs));
    }

    private Map<String, Object> projection(final LongSupplier appliedEventSequence) {
        try {
            final long applied = appliedEventSequence.getAsLong();
            final boolean isFresh = services.freshness().isFresh(applied);
            final boolean isAhead = applied > services.freshness().eventSequence() && applied > membersEventSequence() ||
                !isFresh && services.cluster().isConnected() && services.registry().wasUndone(applied);
            return Json.object("status", isAhead ? "ahead" : isFresh ? "fresh" : "stale", "event_sequence", applied);
        } catch (final RuntimeException ex) {
            LOG.warn("health: a projection cannot be read: {}", ex.toString());
            return unreachable();
        }
    }

    /**
     * Newest event of the members. This gateway may not have received it yet. A projection with later events has another
     * history: the members have lost the end of theirs.
     */
    private long membersEventSequence() {
        try {
            return services.cluster().balances(OPERATOR).get(ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS).eventSequence();
        } catch (final ExecutionException | TimeoutException noAnswer) {
            return Long.MAX_VALUE;
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Long.MAX_VALUE;
        }
    }

    private static Map<String, Object> unreachable() {
        return Json.object("status", "unreachable");
    }

    private boolean areMarketsRead() {
        final Catalogue catalogue = services.catalogue();
        if (!catalogue.isRead()) {
            catalogue.refresh();
        }
        return catalogue.isRead();
    }

    private static boolean isFresh(final Map<String, Object> projection) {
        return "fresh".equals(projection.get("status"));
    }
}
