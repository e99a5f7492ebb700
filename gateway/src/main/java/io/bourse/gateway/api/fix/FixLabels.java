package io.bourse.gateway.api.fix;

import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.wire.OrderLabel;
import quickfix.field.TargetStrategyParameters;

import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels of an order as TargetStrategyParameters, such as {@code strategy_id:42 strategy_type:7}. That is a standard field,
 * so an engine without this gateway's dictionary accepts it in the reports of orders that others have entered.
 */
final class FixLabels {
    private FixLabels() {
    }

    static Map<OrderLabel, Long> read(final Fields order) {
        if (!order.isSetField(TargetStrategyParameters.FIELD)) {
            return Map.of();
        }
        final Map<OrderLabel, Long> labels = new EnumMap<>(OrderLabel.class);
        order.getOptionalString(TargetStrategyParameters.FIELD).stream().flatMap(text -> Stream.of(text.split(" ", -1)))
            .forEach(pair -> {
                final OrderLabel label = Stream.of(OrderLabel.values()).filter(each -> pair.matches(each.field() + ":[0-9]+"))
                    .findFirst().orElseThrow(FixLabels::invalid);
                if (labels.put(label, number(pair.substring(pair.indexOf(':') + 1))) != null) {
                    throw invalid();
                }
            });
        return OrderLabel.read(label -> labels.getOrDefault(label, 0L));
    }

    static void write(final Map<OrderLabel, Long> labels, final Fields report) {
        if (!labels.isEmpty()) {
            report.setString(TargetStrategyParameters.FIELD, labels.entrySet().stream()
                .map(label -> label.getKey().field() + ':' + label.getValue()).collect(Collectors.joining(" ")));
        }
    }

    private static long number(final String digits) {
        try {
            return Long.parseLong(digits);
        } catch (final NumberFormatException tooLarge) {
            throw invalid();
        }
    }

    private static RequestError invalid() {
        return RequestCode.UNEXPECTED_FIELD.error("TargetStrategyParameters (848) may have, once each and separated " +
            "by blanks: " + Stream.of(OrderLabel.values()).map(each -> each.field() + ":NUMBER")
            .collect(Collectors.joining(", ")));
    }
}
