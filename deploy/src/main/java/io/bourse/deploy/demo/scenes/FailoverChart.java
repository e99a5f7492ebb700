package io.bourse.deploy.demo.scenes;

import io.bourse.deploy.demo.scenes.Handovers.Handover;
import io.bourse.deploy.demo.scenes.LeaderKills.Kill;
import io.bourse.tools.load.Acknowledgements.Summary;
import io.bourse.tools.load.Chart;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import java.util.stream.LongStream;

/** Draws acknowledgements per second, the handovers, the kills and the latency over time. */
final class FailoverChart {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private FailoverChart() {
    }

    /** Returns the complete picture. */
    static String svg(final FailoverView view, final List<Kill> kills, final List<Handover> handovers, final String verdict) {
        final Chart.Axis time = Chart.Axis.linear(view.seconds(), " s");
        final List<Summary> seconds = summaries(view, SECOND_NS);
        final Chart rate = new Chart(String.format(Locale.ROOT, "%,d requests per second, the leader killed %s. %s", view.rate(),
            times(kills.size()), verdict), time,
            Chart.Axis.linear(seconds.stream().mapToInt(Summary::count).max().orElse(0), "/s"))
            .line("acknowledgements", seconds.size(), i -> i + 0.5, i -> seconds.get(i).count());
        final List<Summary> steps = summaries(view, STEP_NS);
        final IntToDoubleFunction middle = i -> (i + 0.5) * STEP_NS / SECOND_NS;
        final Chart latency = new Chart("Time from when a request was due to its acknowledgement; red marks each interruption",
            time, Chart.Axis.logarithmic(0.1, 10_000, " ms"))
            .line("median", steps.size(), middle, i -> steps.get(i).count() == 0 ? Double.NaN : steps.get(i).medianNs() / 1e6)
            .line("p99", steps.size(), middle, i -> steps.get(i).count() == 0 ? Double.NaN : steps.get(i).p99Ns() / 1e6);
        for (int i = 0; i < kills.size(); i++) {
            final Handover handover = handovers.get(i);
            final double start = view.second(handover.startNs());
            rate.band(start, start + handover.pauseNs() / 1e9, "member " + handover.member() + " hands over");
            latency.band(start, start + handover.pauseNs() / 1e9, LeaderKills.seconds(handover.pauseNs()));
            final Kill kill = kills.get(i);
            final double from = view.second(kill.killedNs());
            rate.band(from, from + kill.gapNs() / 1e9, "member " + kill.member() + " killed");
            latency.band(from, from + kill.gapNs() / 1e9, LeaderKills.seconds(kill.gapNs()));
        }
        return Chart.svg(rate, latency);
    }

    /** Formats a count as "once" or "N times". */
    static String times(final int count) {
        return count == 1 ? "once" : count + " times";
    }

    private static List<Summary> summaries(final FailoverView view, final long stepNs) {
        return LongStream.range(0, view.seconds() * SECOND_NS / stepNs).mapToObj(i -> view.between(i * stepNs, (i + 1) * stepNs))
            .toList();
    }
}
