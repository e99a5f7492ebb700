package io.bourse.gateway.api.fix;

import io.bourse.wire.OrderFlag;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The user-defined Boolean fields that {@link OrderFlag} declares. */
final class FixFlags {
    static final Set<OrderFlag> ALL = OrderFlag.where(flag -> flag.fixTag() != 0);
    static final List<OrderFlag> OF_REQUESTS = OrderFlag.ofRequests().stream().filter(ALL::contains).toList();

    private FixFlags() {
    }

    /** Its name in the dictionary, such as ClosePosition. */
    static String name(final OrderFlag flag) {
        return Stream.of(flag.name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());
    }

    /** The tags that a request may have, together with some others. */
    static Set<Integer> tagsAnd(final Integer... others) {
        return Stream.concat(OF_REQUESTS.stream().map(OrderFlag::fixTag), Stream.of(others)).collect(Collectors.toSet());
    }
}
