package io.bourse.gateway.transport.websocket;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A stream that is polled, and published when it has changed. */
public final class Sample {
    /** Fields that differ at each poll. They alone do not count as a change. */
    private static final Set<String> MOMENTS = Set.of("E", "O", "C", "T", "u");

    private final Supplier<List<Map<String, Object>>> reading;
    /** Turns the events that have changed into updates. */
    private final Function<List<Map<String, Object>>, List<?>> updates;
    private Set<Map<String, Object>> told = Set.of();
    private volatile boolean isRequested;

    private Sample(
        final Supplier<List<Map<String, Object>>> reading, final Function<List<Map<String, Object>>, List<?>> updates) {
        this.reading = reading;
        this.updates = updates;
    }

    /** A stream whose update is one event. Reading it may block. */
    public static Sample of(final Supplier<Map<String, Object>> reading) {
        return of(reading, UnaryOperator.identity());
    }

    /** The same with a last step for each event that is published. */
    public static Sample of(final Supplier<Map<String, Object>> reading, final UnaryOperator<Map<String, Object>> finishing) {
        return new Sample(() -> List.of(reading.get()), changed -> changed.stream().map(finishing).toList());
    }

    /** A stream with an update for each event that has changed. */
    public static Sample ofEach(final Supplier<List<Map<String, Object>>> reading) {
        return new Sample(reading, changed -> changed);
    }

    /** A stream whose update is a list of those events that have changed. */
    public static Sample ofList(final Supplier<List<Map<String, Object>>> reading) {
        return new Sample(reading, List::of);
    }

    /** Publishes the state at the next poll even if it has not changed, for a new reader. */
    void request() {
        isRequested = true;
    }

    /** Polls the stream and publishes a change; blocks. Without readers the last published state is forgotten. */
    void tell(final boolean hasReaders, final Consumer<Object> publisher) {
        if (!hasReaders) {
            told = Set.of();
            return;
        }
        if (isRequested) {
            isRequested = false;
            told = Set.of();
        }
        final List<Map<String, Object>> events = reading.get();
        final List<Map<String, Object>> changed = events.stream().filter(event -> !told.contains(lasting(event))).toList();
        told = events.stream().map(Sample::lasting).collect(Collectors.toSet());
        if (!changed.isEmpty()) {
            updates.apply(changed).forEach(publisher);
        }
    }

    private static Map<String, Object> lasting(final Map<String, Object> event) {
        final Map<String, Object> lasting = new HashMap<>(event);
        lasting.keySet().removeAll(MOMENTS);
        return lasting;
    }
}
