package io.bourse.simulator.truth;

import io.bourse.schema.OrderStatus;
import io.bourse.schema.Side;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is said about an order, by the engine or by a protocol. A fact that is not mentioned is not claimed. */
public final class Facts {
    private final Map<Fact, Object> values = new EnumMap<>(Fact.class);

    /** Sets a fact. Null leaves it unmentioned. */
    public Facts with(final Fact fact, final Object value) {
        if (value != null) {
            values.put(fact, value instanceof Integer number ? (Object) number.longValue() : value);
        }
        return this;
    }

    /** Removes facts that a message does not claim. */
    public Facts without(final Fact... facts) {
        Stream.of(facts).forEach(values::remove);
        return this;
    }

    /** Returns a copy in which the facts of the other take precedence. */
    public Facts plus(final Facts newer) {
        final Facts sum = new Facts();
        sum.values.putAll(values);
        sum.values.putAll(newer.values);
        return sum;
    }

    /** Whether a fact is mentioned. */
    public boolean has(final Fact fact) {
        return values.containsKey(fact);
    }

    /** The value of a fact; null if it is not mentioned. */
    public Object get(final Fact fact) {
        return values.get(fact);
    }

    /** The value of a number; 0 if it is not mentioned. */
    public long number(final Fact fact) {
        return (Long) values.getOrDefault(fact, 0L);
    }

    /** The client order id; empty if there is none. */
    public String clientOrderId() {
        return (String) values.getOrDefault(Fact.CLIENT_ORDER_ID, "");
    }

    /** Whether the order is said to have a flag. */
    public boolean hasFlag(final OrderFlag flag) {
        return values.get(Fact.FLAGS) instanceof Set<?> flags && flags.contains(flag);
    }

    /** A label of the order; 0 for none. */
    public long label(final OrderLabel label) {
        return values.get(Fact.LABELS) instanceof Map<?, ?> labels && labels.get(label) instanceof Long value ? value : 0;
    }

    /** Whether the order buys. */
    public boolean isBuy() {
        return values.get(Fact.SIDE) == Side.BUY;
    }

    /** Whether the status is that of an order which has not ended. */
    public boolean isOpen() {
        return values.get(Fact.STATUS) == OrderStatus.NEW || values.get(Fact.STATUS) == OrderStatus.PARTIALLY_FILLED;
    }

    /** Describes each of these facts that is not among the true ones. */
    public List<String> contradictions(final Facts truth) {
        final List<String> wrong = new ArrayList<>();
        values.forEach((fact, value) -> {
            if (!value.equals(truth.get(fact))) {
                wrong.add(fact + " is " + truth.get(fact) + ", not " + value);
            }
        });
        return wrong;
    }

    @Override
    public String toString() {
        return values.entrySet().stream().filter(each -> !each.getValue().equals(0L))
            .map(each -> each.getKey().name().toLowerCase(Locale.ROOT) + "=" + each.getValue()).collect(Collectors.joining(" "));
    }
}
