package io.bourse.benchmarks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A short run of {@code ./bourse bench websocket}. It fails if a reader receives other bytes than were published. */
@Timeout(120)
@Tag("benchmarks")
final class WebSocketCommandTest {
    private static final int READERS = 50;
    private static final int UPDATES_PER_SECOND = 200;
    private static final String FIGURES = " +([\\d,]+) +([\\d.]+) +([\\d.]+) .*\\R";
    private static final Pattern RUN =
        Pattern.compile("bare" + FIGURES + "gateway" + FIGURES + "run 1: the gateway reaches (\\d+) % of bare Netty");

    @Test
    void shouldDeliverTheSameBytesFromBothServersAndCompareTheirRates() {
        final StringWriter out = new StringWriter();
        assertEquals(0, new CommandLine(new Bench()).setOut(new PrintWriter(out))
            .execute("websocket", "--readers=" + READERS, "--rate=" + UPDATES_PER_SECOND, "--seconds=1", "--runs=1"));

        final Matcher run = RUN.matcher(out.toString());
        assertTrue(run.find(), out::toString);
        final double bareRate = Double.parseDouble(run.group(1).replace(",", ""));
        final double gatewayRate = Double.parseDouble(run.group(4).replace(",", ""));
        assertTrue(Math.min(bareRate, gatewayRate) >= READERS * UPDATES_PER_SECOND, () -> "a server cannot keep up: " + out);
        assertTrue(Double.parseDouble(run.group(5)) <= Double.parseDouble(run.group(6)), () -> "p50 is above p99: " + out);
        assertEquals(100 * gatewayRate / bareRate, Integer.parseInt(run.group(7)), 1, out::toString);
    }
}
