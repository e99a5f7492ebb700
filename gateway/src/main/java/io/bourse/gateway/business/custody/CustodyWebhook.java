package io.bourse.gateway.business.custody;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.transport.identity.RequestSignature;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.net.Authorities;
import io.bourse.net.Deadline;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.TransferHistory.TransferRow;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Reports withdrawals that may be paid to the wallet service of a custodian, each until it is received. Reports are sent
 * side by side, so one that stalls does not hold up the others.
 * The history shows what is to be reported, and the cluster gives each report to one gateway, if the withdrawal is still due.
 */
public final class CustodyWebhook implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CustodyWebhook.class);
    private static final long POLL_MS = 500;
    private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(10);
    private static final int SECRET_LENGTH_MIN = 16;
    private static final Duration PAUSE_MAX = Duration.ofHours(1);
    private static final int DOUBLINGS_MAX = 12;
    private static final int CALLS_MAX = 16;
    private static final int BATCH_MAX = 1_000;
    private static final int REASONS_MAX = 100;

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().daemon().name("custody-webhook").factory());
    private final HttpClient http;
    private final Catalogue catalogue;
    private final Registry registry;
    private final History history;
    private final Freshness freshness;
    private final URI address;
    private final byte[] secret;
    private final Semaphore calls = new Semaphore(CALLS_MAX);
    /** The reasons of failures that were logged since all withdrawals were last reported. */
    private final Set<String> reasons = new HashSet<>();
    private final Gauge age;
    /** Of the oldest unreported withdrawal, as last read; 0 if there is none. A scrape must not wait for PostgreSQL. */
    private volatile long oldestRequestedNs;

    /**
     * @param secret of the signatures
     * @param caFile authorities that are trusted beside those of Java; null for none
     * @throws IllegalArgumentException if the secret is too short
     */
    public CustodyWebhook(
        final Catalogue catalogue, final Registry registry, final History history, final Freshness freshness, final URI address,
        final String secret, final Path caFile) {
        if (secret.length() < SECRET_LENGTH_MIN) {
            throw new IllegalArgumentException("the secret of --custody-webhook-secret-file has less than " +
                SECRET_LENGTH_MIN + " characters");
        }
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(RESPONSE_LIMIT)
            .sslContext(Authorities.context(Authorities.ofJavaAnd(caFile))).build();
        this.catalogue = catalogue;
        this.registry = registry;
        this.history = history;
        this.freshness = freshness;
        this.address = address;
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
        age = Gauge.builder("bourse.gateway.unreported.withdrawal.seconds", this, CustodyWebhook::oldestAgeSeconds)
            .description("Age of the oldest withdrawal that may be paid and that the wallet service has not confirmed; else 0")
            .register(Metrics.globalRegistry);
        executor.scheduleWithFixedDelay(this::reportAll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        executor.shutdownNow();
        http.shutdownNow();
        Metrics.globalRegistry.remove(age);
    }

    private double oldestAgeSeconds() {
        final long requestedMs = TimeUnit.NANOSECONDS.toMillis(oldestRequestedNs);
        return requestedMs == 0 ? 0 : Math.max(0, System.currentTimeMillis() - requestedMs) / 1_000.0;
    }

    private void reportAll() {
        try {
            oldestRequestedNs = history.transfers().oldestUnreportedWithdrawal().map(TransferRow::requestedNs).orElse(0L);
            if (isFailing() && oldestRequestedNs == 0) {
                onRecovery();
            }
            if (!freshness.isFresh(history.appliedEventSequence())) {
                return;
            }
            for (final TransferRow withdrawal : history.transfers().unreportedWithdrawals(BATCH_MAX)) {
                begin(withdrawal);
            }
        } catch (final RuntimeException failure) {
            onFailure("withdrawals", failure);
        } catch (final InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a free call, which takes at most {@link #RESPONSE_LIMIT}: less than the time for which the report is ours. */
    private void begin(final TransferRow withdrawal) throws InterruptedException {
        final int attempt;
        try {
            attempt = registry.execute(new Command.BeginReport(withdrawal.withdrawalId())).number();
        } catch (final RefusedException notDue) {
            return;
        }
        calls.acquire();
        Thread.ofVirtual().name("custody-webhook-call").start(() -> {
            try {
                report(withdrawal, attempt);
            } catch (final RuntimeException failure) {
                onFailure("withdrawal " + withdrawal.withdrawalId(), failure);
            } finally {
                calls.release();
            }
        });
    }

    private void report(final TransferRow withdrawal, final int attempt) {
        final String failure = send(Json.bytes(new Requested(
            "withdrawal-" + withdrawal.withdrawalId(), "withdrawal_requested",
            Withdrawal.of(catalogue, withdrawal))));
        if (failure == null) {
            registry.execute(new Command.EndReport(withdrawal.withdrawalId(), null));
        } else {
            onFailure("withdrawal " + withdrawal.withdrawalId(), failure);
            final Duration pause = Duration.ofSeconds(1L << Math.min(attempt - 1, DOUBLINGS_MAX));
            registry.execute(
                new Command.EndReport(withdrawal.withdrawalId(), Math.min(pause.toMillis(), PAUSE_MAX.toMillis())));
        }
    }

    /** Returns null if the service has confirmed it, else the reason. */
    private String send(final byte[] body) {
        final String timestamp = Long.toString(System.currentTimeMillis());
        final String path = address.getRawPath().isEmpty() ? "/" : address.getRawPath();
        final String target = address.getRawQuery() == null ? path : path + '?' + address.getRawQuery();
        final HttpRequest request = HttpRequest.newBuilder(address)
            .header("Content-Type", "application/json").header("X-TIMESTAMP", timestamp)
            .header("X-SIGNATURE", new RequestSignature(timestamp, "POST", target, body).hex(secret))
            .POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
        try {
            final int status =
                Deadline.of(RESPONSE_LIMIT, () -> http.send(request, HttpResponse.BodyHandlers.discarding())).statusCode();
            return status / 100 == 2 ? null : "status " + status;
        } catch (final IOException failure) {
            return failure.toString();
        }
    }

    private synchronized boolean isFailing() {
        return !reasons.isEmpty();
    }

    private synchronized void onRecovery() {
        reasons.clear();
        LOG.info("the wallet service at {} has received all withdrawals", address);
    }

    /** An outage of the cluster or of PostgreSQL has warnings of its own, and is no fault of the wallet service. */
    private void onFailure(final String subject, final RuntimeException failure) {
        final RequestError error = RequestErrors.of(failure);
        if (!error.isUnavailable()) {
            onFailure(subject, failure.toString());
        } else if (isNew(error.code().name())) {
            LOG.info("reports to the wallet service wait: {}", error.code());
        }
    }

    private void onFailure(final String subject, final String reason) {
        if (isNew(reason)) {
            LOG.warn("{} cannot be reported to the wallet service at {}, and will be sent again: {}", subject, address, reason);
        }
    }

    private synchronized boolean isNew(final String reason) {
        if (reasons.size() >= REASONS_MAX) {
            reasons.clear();
        }
        return reasons.add(reason) && !executor.isShutdown();
    }

    record Requested(String eventId, String event, @JsonUnwrapped Withdrawal withdrawal) {
    }
}
