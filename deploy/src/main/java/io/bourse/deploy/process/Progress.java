package io.bourse.deploy.process;

import java.io.PrintStream;
import java.util.Locale;

/** Prints the progress of a start or stop on the console. Each line has the seconds since the beginning. */
public final class Progress {
    private final PrintStream out;
    private final long beginNs = System.nanoTime();

    public Progress(final PrintStream out) {
        this.out = out;
    }

    /** Prints a step with its time. */
    public synchronized void step(final String text) {
        out.printf(Locale.ROOT, "%6.1f s  %s%n", elapsedMs() / 1000.0, text);
        out.flush();
    }

    /** Prints a line without a time. */
    public synchronized void say(final String text) {
        out.println(text);
        out.flush();
    }

    /** Time since the beginning, in ms. */
    public long elapsedMs() {
        return (System.nanoTime() - beginNs) / 1_000_000;
    }
}
