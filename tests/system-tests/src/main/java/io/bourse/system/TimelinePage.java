package io.bourse.system;

import io.bourse.load.Chart;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import static io.bourse.load.Chart.escape;

/**
 * A self-contained HTML page about one run: acknowledgements per second, faults and leaders. It has no scripts and no
 * external resources.
 */
final class TimelinePage {
    private final ChaosReport report;
    private final long startNs;
    private final int seconds;
    private final StringBuilder page = new StringBuilder(64 * 1024);

    private TimelinePage(final ChaosReport report, final long startNs) {
        this.report = report;
        this.startNs = startNs;
        this.seconds = (int) Math.max(1, (System.nanoTime() - startNs) / 1_000_000_000L + 1);
    }

    static String of(
        final ChaosReport report, final Progress progress, final List<ChaosCampaign.Leadership> leaderships,
        final long startNs) {
        final TimelinePage timeline = new TimelinePage(report, startNs);
        timeline.head();
        timeline.chart(progress.perSecond(startNs, timeline.seconds), leaderships);
        timeline.tables();
        return timeline.page.append("</body></html>\n").toString();
    }

    private void head() {
        page.append("""
            <!DOCTYPE html><html lang="en"><head><meta charset="utf-8"><title>Bourse under chaos</title><style>
            body{font:14px system-ui,sans-serif;margin:24px;color:#1f2937;background:#fff}h1{font-size:20px}
            table{border-collapse:collapse;margin:16px 0}td,th{padding:3px 12px 3px 0;text-align:left;vertical-align:top}
            th{border-bottom:1px solid #9ca3af}td.n,th.n{text-align:right;font-variant-numeric:tabular-nums}
            .bad{color:#b91c1c;font-weight:600}.good{color:#15803d;font-weight:600}svg{max-width:100%;height:auto}
            </style></head><body>
            """);
        line("<h1>Seed %d, %d faults, durability %s</h1>", report.seed(), report.faults().size(), report.durability());
        line("<p>%s, commit %s, %d s, load average at the end %s. %,d orders sent, %,d acknowledged " +
            "(median %.1f ms, 99 %% in %.1f ms), %,d rejected, %,d with an unknown outcome; %,d trades. " +
            "<span class=\"%s\">%d violations</span></p>",
            report.startedAt(), escape(report.commit()), report.seconds(), escape(report.load()), report.sent(),
            report.acknowledged(), report.p50Ms(), report.p99Ms(), report.rejected(), report.unknown(), report.trades(),
            report.violations().isEmpty() ? "good" : "bad", report.violations().size());
    }

    private void chart(final int[] perSecond, final List<ChaosCampaign.Leadership> leaderships) {
        final Chart.Axis time = Chart.Axis.linear(seconds, " s");
        final Chart rate = new Chart("Red marks the time from each fault until recovery", time,
            Chart.Axis.linear(Arrays.stream(perSecond).max().orElse(0), "/s"))
            .line("acknowledged orders", perSecond.length, i -> i + 0.5, i -> perSecond[i]);
        report.faults().forEach(it -> rate.band(second(it.beganNs()), second(it.wellNs()), Integer.toString(it.number())));
        // Each leadership has a point at its start and one at its end.
        final Chart leaders = new Chart("The member that leads", time, Chart.Axis.linear(2, ""))
            .line("leader", 2 * leaderships.size(),
                i -> (i + 1) / 2 < leaderships.size() ? second(leaderships.get((i + 1) / 2).sinceNs()) : seconds,
                i -> leaderships.get(i / 2).leader().isEmpty() ? Double.NaN
                    : ChaosExchange.MEMBERS.indexOf(leaderships.get(i / 2).leader()));
        page.append(Chart.svg(rate, leaders));
    }

    private void tables() {
        report.violations().forEach(violation -> line("<p class=\"bad\">%s</p>", escape(violation)));
        line("<table><tr><th class=\"n\">no.</th><th class=\"n\">at, s</th><th>fault</th><th>what</th>" +
            "<th class=\"n\">gap, ms</th><th class=\"n\">gap at healing, ms</th><th class=\"n\">recovered after, ms</th></tr>");
        for (final FaultRecord fault : report.faults()) {
            line("<tr><td class=\"n\">%d</td><td class=\"n\">%.1f</td><td>%s</td><td>%s</td><td class=\"n\">%d</td>" +
                "<td class=\"n\">%s</td><td class=\"n\">%d</td></tr>", fault.number(), second(fault.beganNs()),
                fault.kind().text(), escape(fault.text()), fault.gapMs(),
                fault.healGapMs() == 0 ? "" : Long.toString(fault.healGapMs()), fault.wellAfterMs());
        }
        line("</table><ul>");
        report.notes().forEach(note -> line("<li>%s</li>", escape(note)));
        line("</ul>");
    }

    private double second(final long atNs) {
        return (atNs - startNs) / 1e9;
    }

    private void line(final String format, final Object... values) {
        page.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
