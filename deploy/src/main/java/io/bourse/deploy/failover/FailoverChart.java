package io.bourse.deploy.failover;

import io.bourse.deploy.failover.LeaderKills.Kill;
import io.bourse.tools.load.Acknowledgements.Summary;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Draws acknowledgements per second, the current leader and the latency over time, as SVG. */
final class FailoverChart {
    private static final int WIDTH = 860;
    private static final int HEIGHT = 470;
    private static final int LEFT = 70;
    private static final int RIGHT = 20;
    /** Upper and lower edge of each of the three charts. */
    private static final int[] COUNTS = {80, 220};
    private static final int[] LEADERS = {235, 255};
    private static final int[] LATENCIES = {285, 405};
    /** Width of the label of a kill. */
    private static final int WORDS_WIDTH = 100;
    private static final int LINES_MAX = 6;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final List<String> LATENCY_NAMES = List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s");
    private static final List<String> LEADER_COLOURS = List.of("#4c78a8", "#59a14f", "#b07aa1");

    private final StringBuilder svg = new StringBuilder(32_768);
    private final FailoverView view;

    private FailoverChart(final FailoverView view) {
        this.view = view;
    }

    /** Returns the complete picture. */
    static String svg(final FailoverView view, final List<Kill> kills, final String verdict) {
        final FailoverChart picture = new FailoverChart(view);
        picture.add("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" font-family=\"sans-serif\" font-size=\"12\">"
            + "<rect width=\"%d\" height=\"%d\" fill=\"white\"/>", WIDTH, HEIGHT, WIDTH, HEIGHT);
        picture.text(LEFT, 22, "start", String.format(Locale.ROOT,
            "%,d requests per second, the leader killed %s. %s", view.rate(), times(kills.size()), verdict));
        picture.drawCounts();
        picture.drawLeaders(kills);
        picture.drawLatencies();
        for (int second = 0; second <= view.seconds(); second += Math.max(5, view.seconds() / 60 * 5)) {
            picture.text(picture.x(second), LATENCIES[1] + 18, "middle", second + " s");
        }
        for (final Kill kill : kills) {
            final double x = picture.x(view.second(kill.killedNs()));
            picture.line(x, COUNTS[0] - 8, x, LATENCIES[1], "#d62728\" stroke-dasharray=\"4 3");
            if (kills.size() * WORDS_WIDTH < WIDTH - LEFT - RIGHT) {
                picture.text(x, COUNTS[0] - 28, "middle", "member " + kill.member() + " killed");
            }
            picture.text(x, COUNTS[0] - 14, "middle", LeaderKills.seconds(kill.gapNs()));
        }
        picture.text(LEFT, HEIGHT - 26, "start",
            "Above: acknowledgements per second; at each kill, the time until orders were acknowledged again.");
        picture.text(LEFT, HEIGHT - 10, "start",
            "Below: time from when a request was due to its acknowledgement, median dark, 99th percentile light.");
        return picture.svg.append("</svg>\n").toString();
    }

    /** Formats a count as "once" or "N times". */
    static String times(final int count) {
        return count == 1 ? "once" : count + " times";
    }

    private void drawCounts() {
        int highest = view.rate();
        for (int second = 0; second < view.seconds(); second++) {
            highest = Math.max(highest, countAt(second));
        }
        // Grid lines are at multiples of the request rate, with a wider spacing if there would be too many.
        final int step = view.rate() * Math.ceilDiv(highest, LINES_MAX * view.rate());
        final int lines = Math.ceilDiv(highest, step);
        final StringBuilder bars = new StringBuilder();
        for (int second = 0; second < view.seconds(); second++) {
            bar(bars, second + 0.5, COUNTS, countAt(second) / (double) (lines * step));
        }
        for (int i = 0; i <= lines; i++) {
            grid(COUNTS, i / (double) lines, String.format(Locale.ROOT, "%,d/s", i * step));
        }
        add("<path d=\"%s\" stroke=\"#9ecae1\" stroke-width=\"%.2f\"/>", bars, 0.85 * (x(1) - x(0)));
    }

    private int countAt(final int second) {
        return view.between(second * SECOND_NS, (second + 1) * SECOND_NS).count();
    }

    private void drawLeaders(final List<Kill> kills) {
        double from = 0;
        for (int i = 0; i <= kills.size(); i++) {
            final double to = i < kills.size() ? view.second(kills.get(i).killedNs()) : view.seconds();
            final int leader = i < kills.size() ? kills.get(i).member() : kills.get(i - 1).nextLeader();
            add("<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"%d\" fill=\"%s\"/>", x(from), LEADERS[0], x(to) - x(from),
                LEADERS[1] - LEADERS[0], LEADER_COLOURS.get(leader));
            if (x(to) - x(from) > WORDS_WIDTH) {
                add("<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\" fill=\"white\">member %d leads</text>",
                    (x(from) + x(to)) / 2, LEADERS[1] - 6, leader);
            }
            from = i < kills.size() ? to + kills.get(i).electionNs() / 1e9 : to;
        }
    }

    private void drawLatencies() {
        final StringBuilder medians = new StringBuilder();
        final StringBuilder highest = new StringBuilder();
        for (long timeNs = 0; timeNs < view.seconds() * SECOND_NS; timeNs += STEP_NS) {
            final Summary step = view.between(timeNs, timeNs + STEP_NS);
            if (step.count() > 0) {
                final double middle = (timeNs + STEP_NS / 2.0) / SECOND_NS;
                bar(medians, middle, LATENCIES, FailoverView.latencyShare(step.medianNs()));
                bar(highest, middle, LATENCIES, FailoverView.latencyShare(step.p99Ns()));
            }
        }
        for (int i = 0; i < LATENCY_NAMES.size(); i++) {
            grid(LATENCIES, i / (LATENCY_NAMES.size() - 1.0), LATENCY_NAMES.get(i));
        }
        final double width = x(STEP_NS / 1e9) - x(0);
        add("<path d=\"%s\" stroke=\"#fdbe85\" stroke-width=\"%.2f\"/>", highest, width);
        add("<path d=\"%s\" stroke=\"#d95f0e\" stroke-width=\"%.2f\"/>", medians, width);
    }

    private double x(final double second) {
        return LEFT + second / view.seconds() * (WIDTH - LEFT - RIGHT);
    }

    private void bar(final StringBuilder path, final double second, final int[] part, final double share) {
        path.append(String.format(Locale.ROOT, "M%.1f %dV%.1f", x(second), part[1], part[1] - share * (part[1] - part[0])));
    }

    private void grid(final int[] part, final double share, final String name) {
        final double y = part[1] - share * (part[1] - part[0]);
        line(LEFT, y, WIDTH - RIGHT, y, "#ddd");
        text(LEFT - 6, y + 4, "end", name);
    }

    private void line(final double x1, final double y1, final double x2, final double y2, final String colour) {
        add("<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" stroke=\"%s\"/>", x1, y1, x2, y2, colour);
    }

    private void text(final double x, final double y, final String anchor, final String text) {
        add("<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>", x, y, anchor, text);
    }

    private void add(final String format, final Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
