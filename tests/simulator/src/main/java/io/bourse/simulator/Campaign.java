package io.bourse.simulator;

import io.bourse.gateway.transport.request.Json;
import io.bourse.simulator.loader.Run;
import io.bourse.simulator.loader.Subject;
import io.bourse.simulator.loader.Violation;

import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The results of the runs of one command, as text or JSON. Real time is counted from the start of the process. */
final class Campaign {
    private final Map<String, Long> counts = new TreeMap<>();
    private final Subject subject;
    private final int faultsPerRun;
    private Run first;
    private Run last;
    private int runCount;
    private long faultCount;
    private long simulatedMs;
    private long recoveryMs;

    Campaign(final Subject subject, final int faultsPerRun) {
        this.subject = subject;
        this.faultsPerRun = faultsPerRun;
    }

    static String line(final Run run) {
        return String.format(Locale.ROOT, "seed %d: %d faults in %,d simulated s, trace hash %s, %s", run.seed(), run.faults(),
            run.simulatedMs() / 1_000, run.traceHash(), run.violations().isEmpty() ? "no violation" : "VIOLATION");
    }

    void add(final Run run) {
        first = first == null ? run : first;
        last = run;
        runCount++;
        faultCount += run.faults();
        simulatedMs += run.simulatedMs();
        recoveryMs = Math.max(recoveryMs, run.recoveryMs());
        run.counts().forEach((name, count) -> counts.merge(name, count, Long::sum));
    }

    int runCount() {
        return runCount;
    }

    boolean isClean() {
        return last.violations().isEmpty();
    }

    double realSeconds() {
        return ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
    }

    /** The trace hash is that of the first seed, so that it does not depend on how many runs fit into the time. */
    Map<String, Object> json() {
        return Json.object("seed", first.seed(), "seeds", runCount, "faults", faultCount, "trace_hash", first.traceHash(),
            "simulated_seconds", simulatedMs / 1e3, "real_seconds", realSeconds(), "longest_recovery_seconds", recoveryMs / 1e3,
            "violations", last.violations().stream().map(violation -> Json.object("seed", last.seed(),
                "time_seconds", violation.timeMs() / 1e3, "text", violation.text(), "repeat", repeatCommand(),
                "trace", violation.trace())).toList(),
            "counts", counts);
    }

    String text() {
        final StringBuilder text = new StringBuilder();
        for (final Violation violation : last.violations()) {
            text.append(String.format(Locale.ROOT, "%nThe steps before the violation:%n"));
            violation.trace().forEach(step -> text.append(step).append('\n'));
            text.append(String.format(Locale.ROOT, "%nViolation at %.3f s: %s%n", violation.timeMs() / 1e3, violation.text()));
        }
        if (!isClean()) {
            return text + "\nTo repeat this run: " + repeatCommand() + "\nAdd --trace to see every step.";
        }
        final String work = switch (subject) {
            case PROTOCOLS -> String.format(Locale.ROOT, "%,d requests and %,d reports", sum("request "), sum("report "));
            case MARKET -> String.format(Locale.ROOT, "%,d trades and %,d forced fills", sum("trade"), sum("forced "));
            case WALLET -> String.format(Locale.ROOT, "%,d credits and %,d payments", sum("deposit CREDITED"),
                sum("payment SETTLED"));
        };
        final String recovery = subject == Subject.MARKET ? "" :
            String.format(Locale.ROOT, " The longest recovery took %.1f s.", recoveryMs / 1e3);
        return String.format(Locale.ROOT, "No violation in %,d faults, %s.%s%n" +
            "%,d simulated seconds took %.1f s, a ratio of %.0f.", faultCount, work,
            recovery, simulatedMs / 1_000, realSeconds(), simulatedMs / 1e3 / realSeconds());
    }

    private long sum(final String prefix) {
        return counts.entrySet().stream().filter(each -> each.getKey().startsWith(prefix)).mapToLong(Map.Entry::getValue).sum();
    }

    private String repeatCommand() {
        final String option = subject == Subject.PROTOCOLS ? "" : " --" + subject.name().toLowerCase(Locale.ROOT);
        return "./bourse simulate" + option + " --seed " + last.seed() + " --faults " + faultsPerRun;
    }
}
