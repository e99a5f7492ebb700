package io.bourse.simulator.loader;

import java.util.List;

/**
 * A promise that the exchange has broken.
 *
 * @param text   what was wrong
 * @param timeMs the virtual time since the start of the run
 * @param trace  the steps of the order or client concerned, with the faults of that time
 */
public record Violation(String text, long timeMs, List<String> trace) {
}
