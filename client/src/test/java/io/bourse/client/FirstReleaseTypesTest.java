package io.bourse.client;

import io.bourse.config.ClusterKey;
import io.bourse.schema.InstrumentState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The calls that only programs of release 0.4.0 make. */
@SuppressWarnings("deprecation")
final class FirstReleaseTypesTest {
    @Test
    void shouldKeepEachRuleOfTheFormerConstructor() {
        final Instrument instrument = new Instrument(1, "A_Q", new Asset(1, "A", 3), new Asset(2, "Q", 6), 10_000, 1, 10,
            2, 3, 4, 5, 6, -7, 8, 9, InstrumentState.TRADING);
        assertEquals(List.of(2L, 3L, 4L, 5L, 6L, -7, 8, 9, "0.01"), List.of(instrument.minQuantityLots(),
            instrument.maxQuantityLots(), instrument.maxPriceTicks(), instrument.minNotional(), instrument.maxNotional(),
            instrument.makerFeePpm(), instrument.takerFeePpm(), instrument.priceRangeBasisPoints(), instrument.tickSizeText()));
    }

    @Test
    void shouldProveANameWithTheFormerKey(@TempDir final Path folder) throws IOException {
        final ClusterKey cluster = ClusterKey.readOrCreate(folder.resolve("cluster"));
        cluster.principal("md-2").write(folder.resolve("key"));
        final byte[] challenge = new byte[io.bourse.wire.PrincipalKey.CHALLENGE_LENGTH];
        assertTrue(cluster.isProof("md-2", challenge,
            new PrincipalCredentials(io.bourse.wire.PrincipalKey.read(folder.resolve("key"), "md-2")).onChallenge(challenge)));
    }

    @Test
    void shouldCheckAndResolveTheFormerEndpoints() {
        assertEquals(new io.bourse.config.ClusterEndpoints(List.of("localhost"), 9_100).ingressEndpoints(),
            new io.bourse.wire.ClusterEndpoints(List.of("localhost"), 9_100).ingressEndpoints());
        assertThrows(IllegalArgumentException.class, () -> new io.bourse.wire.ClusterEndpoints(List.of(), 9_100));
    }
}
