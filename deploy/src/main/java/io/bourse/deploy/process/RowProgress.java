package io.bourse.deploy.process;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Counts rows, and says how many there were every two seconds. */
public final class RowProgress implements Runnable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final PrintStream out;
    private final String verb;
    private long count;
    private long dueNs = System.nanoTime() + INTERVAL_NS;

    /** @param verb such as "written" */
    public RowProgress(final PrintStream out, final String verb) {
        this.out = out;
        this.verb = verb;
    }

    /** Counts one row. */
    @Override
    public void run() {
        count++;
        if (System.nanoTime() - dueNs > 0) {
            dueNs = System.nanoTime() + INTERVAL_NS;
            out.printf(Locale.ROOT, "%,d rows %s so far%n", count, verb);
        }
    }
}
