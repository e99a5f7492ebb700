package io.bourse.load;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

final class ChartTest {
    @Test
    void shouldPlacePointsByTheirAxesAndLeaveGapsAndKeepTextAsText() {
        final double[] values = {1, 10, Double.NaN, 100};
        final String svg = Chart.svg(new Chart("a <b> & c", Chart.Axis.linear(5, " s"), Chart.Axis.logarithmic(2, 80, " ms"))
            .line("100 %", values.length, i -> i, i -> values[i]));

        for (final String part : List.of("d='M75.0 270.0L202.0 165.0M456.0 60.0'", "a &lt;b&gt; &amp; c", ">100 ms<", ">5 s<")) {
            assertTrue(svg.contains(part), () -> part + " is not in " + svg);
        }
    }
}
