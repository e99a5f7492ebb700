package io.bourse.simulator.host;

import io.bourse.simulator.loader.Violation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What has happened in a run: a hash of all bytes that were sent, the newest steps as text, and the violations. */
public final class Trace {
    /** The subject of faults, which are part of the story of every order. */
    public static final String FAULT = "fault";

    private static final int STEPS_MAX = 100_000;
    private static final int STORY_LINES_MAX = 70;
    private static final int STACK_LINES_MAX = 12;
    /** A story begins this long before the first step of its order, or before the violation if it concerns no order. */
    private static final long PRELUDE_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long PRIME = 0x100000001B3L;

    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    private final List<Violation> violations = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private final Scheduler scheduler;
    private Consumer<String> echo;
    private long hash;

    private record Step(long timeNs, String host, String subject, Supplier<String> text) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%11.6f s  %-10s %s", timeNs / 1e9, host, text.get());
        }
    }

    Trace(final Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Passes every later step to a consumer as a line of text. */
    public void echo(final Consumer<String> lines) {
        echo = lines;
    }

    /** Adds bytes that are sent or stored, with the present time, to the hash. */
    public void onBytes(final byte[] bytes) {
        hash = ((hash ^ scheduler.nowNs()) * PRIME ^ Arrays.hashCode(bytes)) * PRIME;
    }

    /** Records a step. The subject names the order or the process that it concerns. */
    public void note(final String subject, final String text) {
        note(subject, () -> text);
    }

    /** Records a step whose text is made only if somebody reads it. */
    public void note(final String subject, final Supplier<String> text) {
        if (steps.size() == STEPS_MAX) {
            steps.removeFirst();
        }
        steps.addLast(new Step(scheduler.nowNs(), scheduler.running().name(), subject, text));
        if (echo != null) {
            echo.accept(steps.getLast().toString());
        }
    }

    /** Counts something that has happened, to show what a run has covered. */
    public void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    /** Records a broken promise with the story of its subject. This ends the run. */
    public void violation(final String subject, final String text) {
        violations.add(new Violation(text, TimeUnit.NANOSECONDS.toMillis(scheduler.nowNs()), story(subject)));
    }

    /** Records an exception that nothing has handled. */
    public void onFailure(final Throwable failure) {
        final StringBuilder text = new StringBuilder("An exception has ended a task of " + scheduler.running().name() + ":");
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            text.append("\n  ").append(cause);
            Stream.of(cause.getStackTrace()).limit(STACK_LINES_MAX).forEach(frame -> text.append("\n    at ").append(frame));
        }
        violation("", text.toString());
    }

    /** Whether a promise has been broken. */
    public boolean hasViolations() {
        return !violations.isEmpty();
    }

    /** The broken promises. */
    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** The counts by name. */
    public Map<String, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /** The hash of everything that was sent or stored so far. */
    public long hash() {
        return hash;
    }

    private List<String> story(final String subject) {
        final long beginNs = steps.stream().filter(step -> !subject.isEmpty() && step.subject.equals(subject))
            .mapToLong(Step::timeNs).findFirst().orElse(scheduler.nowNs()) - PRELUDE_NS;
        final String host = scheduler.running().name();
        final List<Step> story = steps.stream().filter(step -> step.timeNs >= beginNs)
            .filter(step -> step.subject.equals(subject) || step.subject.equals(FAULT) || step.subject.equals(host)).toList();
        return story.stream().skip(Math.max(0, story.size() - STORY_LINES_MAX)).map(Step::toString).toList();
    }
}
