package io.bourse.deploy.warmup;

import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * When a process warms up. This is an option of the JVM instead of the role, because it applies before the role starts, and not
 * at all to roles that share a process.
 */
enum WarmUpMode {
    /** As long as other processes do the work of this one, unless the machine is too busy. */
    AUTO,
    /** At every start. */
    ALWAYS,
    /** At no start. */
    NEVER;

    private static final String PROPERTY = "bourse.warm-up";

    /** Throws {@link IllegalArgumentException} if the system property names no mode. */
    static WarmUpMode ofThisProcess() {
        final String text = System.getProperty(PROPERTY, AUTO.name());
        return Arrays.stream(values()).filter(mode -> mode.name().equalsIgnoreCase(text)).findFirst().orElseThrow(
            () -> new IllegalArgumentException("-D" + PROPERTY + " must be auto, always or never, not " + text));
    }

    /** The condition under which a warm-up begins and continues. */
    BooleanSupplier condition(final BooleanSupplier isCovered) {
        return switch (this) {
            case AUTO -> isCovered;
            case ALWAYS -> () -> true;
            case NEVER -> () -> false;
        };
    }
}
