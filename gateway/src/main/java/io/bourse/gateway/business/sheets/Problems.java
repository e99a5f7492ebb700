package io.bourse.gateway.business.sheets;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Collects the errors of a file, so that one run reports all of them. */
public final class Problems {
    /** Earlier ones are printed and forgotten, which keeps the memory constant. */
    private static final int KEPT_MAX = 100;

    private final List<String> kept = new ArrayList<>();
    private final Set<String> advised = new HashSet<>();
    private final Consumer<String> out;
    private long count;

    /** An error in a line, after which the other lines can still be checked. */
    public static final class Problem extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        /** What mends it for the whole file, so that it is reported once; null if it concerns only its line. */
        private final String advice;

        Problem(final String text, final String advice) {
            super(advice == null ? text : text + ": " + advice);
            this.advice = advice;
        }
    }

    Problems(final Consumer<String> out) {
        this.out = out;
    }

    /** Notes an error. */
    public void add(final Problem problem) {
        if (advised.contains(problem.advice)) {
            return;
        }
        if (problem.advice != null && advised.size() < KEPT_MAX) {
            advised.add(problem.advice);
        }
        if (kept.size() == KEPT_MAX) {
            kept.forEach(out);
            kept.clear();
        }
        kept.add(Sheet.printable(problem.getMessage()));
        count++;
    }

    /** Reads a value, or notes why that is not possible. */
    public <T> Optional<T> read(final Supplier<T> reader) {
        try {
            return Optional.ofNullable(reader.get());
        } catch (final Problem problem) {
            add(problem);
            return Optional.empty();
        }
    }

    /** Runs a check, and notes its error. */
    public void check(final Runnable check) {
        try {
            check.run();
        } catch (final Problem problem) {
            add(problem);
        }
    }

    /** @throws IllegalArgumentException with the errors that have not been printed yet, if there are any */
    public void requireNone() {
        if (count > 0) {
            throw new IllegalArgumentException(
                String.join("\n", kept) + (count == 1 ? "" : String.format(Locale.ROOT, "%nThe file has %,d errors", count)));
        }
    }
}
