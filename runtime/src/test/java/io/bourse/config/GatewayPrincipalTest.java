package io.bourse.config;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;

class GatewayPrincipalTest {
    @Test
    void shouldReadWhatItWrites() {
        for (final int gatewayId : new int[]{1, 9, 10, 42, 999_999_999}) {
            assertEquals(gatewayId, Principal.GATEWAY.numberIn(("gw-" + gatewayId).getBytes(StandardCharsets.US_ASCII)));
        }
    }

    @Test
    void shouldReadTheNumberOfEveryKind() {
        for (final Principal kind : Principal.values()) {
            assertEquals(42, kind.numberIn(kind.named(42).getBytes(StandardCharsets.US_ASCII)));
        }
    }

    @Test
    void shouldReadNothingElse() {
        assertEquals(0, Principal.GATEWAY.numberIn(null));
        for (final String other : new String[]{"", "gw-", "gw-0", "gw-01", "gw--1", "gw-1 ", "GW-1", "gw-1234567890", "x",
            "md-1"}) {
            assertEquals(0, Principal.GATEWAY.numberIn(other.getBytes(StandardCharsets.ISO_8859_1)), other);
        }
    }
}
