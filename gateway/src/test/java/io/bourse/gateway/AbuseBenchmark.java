package io.bourse.gateway;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the latency of a healthy client with and without abuse. It needs an idle machine, and runs only when it is named. */
@Tag("benchmarks")
class AbuseBenchmark {
    private static final int WARM_UP_ROUNDS = 5;
    /** With fewer rounds, a handful of slow requests would decide the 99th percentile. */
    private static final int ROUNDS = 50;

    @Test
    void shouldAtMostDoubleTheLatencyOfAHealthyClient() throws Exception {
        try (TestExchange exchange = TestExchange.start()) {
            exchange.defineAssets("AAA", "QQQ");
            exchange.defineMarket("AAA", "QQQ");
            final int port = exchange.gateway(2, "--identity", "signed", "--trusted-proxies", "127.0.0.1").port();
            final RestClient user = exchange.trader("QQQ").at("http://localhost:" + port);
            final List<Long> calmUs = new ArrayList<>();
            final List<Long> abusedUs = new ArrayList<>();
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                trade(user, round < 0 ? new ArrayList<>() : calmUs);
                try (Abuse _ = new Abuse(port, user.apiKey())) {
                    trade(user, round < 0 ? new ArrayList<>() : abusedUs);
                }
            }
            final String figures = "p99 of a healthy client: " + p99(calmUs) + " us, during abuse " + p99(abusedUs) + " us";
            Figures.note(figures);
            assertTrue(p99(abusedUs) <= 2 * p99(calmUs), figures);
        }
    }

    private static void trade(final RestClient user, final List<Long> latenciesUs) {
        for (int i = 0; i < 50; i++) {
            latenciesUs.add(Abuse.trade(user));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private static long p99(final List<Long> values) {
        return values.stream().sorted().toList().get(values.size() * 99 / 100);
    }
}
