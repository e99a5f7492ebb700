package io.bourse.deploy.admin.doctor;

import java.io.PrintStream;

/** Prints each finding when it is made, and counts the bad ones. */
final class Report {
    /** A failure keeps a role from working, or is unsafe. With a warning it works, but worse. */
    enum Level { OK, WARNING, FAILURE }

    private final PrintStream out;
    private int failureCount;
    private int warningCount;

    Report(final PrintStream out) {
        this.out = out;
    }

    /** Reports a fact, and unless it is good, what to do. */
    void check(final boolean isGood, final Level otherwise, final String subject, final String fact, final String advice) {
        final Level level = isGood ? Level.OK : otherwise;
        failureCount += level == Level.FAILURE ? 1 : 0;
        warningCount += level == Level.WARNING ? 1 : 0;
        out.printf("%-8s %-12s %s%s%n", level, subject, fact, isGood ? "" : ": " + advice);
    }

    /** The command that sends these JSON fields to a route of operators. */
    static String api(final String path, final String fields) {
        return "bourse api POST /api/v1/admin/" + path + " '{" + fields + "}' --key FILE";
    }

    /** Prints what no check can confirm. */
    void remind(final String subject, final String text) {
        out.printf("%-8s %-12s %s%n", "NOTE", subject, text.replace("`", ""));
    }

    /** Prints the totals, and returns whether nothing has failed. */
    boolean end() {
        out.printf("%d failures, %d warnings%n", failureCount, warningCount);
        return failureCount == 0;
    }
}
