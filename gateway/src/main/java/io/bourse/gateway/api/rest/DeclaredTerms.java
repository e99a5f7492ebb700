package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The labels and flags of an order, as fields of a response. Those that it does not have are left out. */
record DeclaredTerms(@JsonIgnore Map<OrderLabel, Long> labels, @JsonIgnore Set<OrderFlag> flags) {
    static List<ResponsePart> parts() {
        return Stream.concat(Stream.of(OrderLabel.values()).map(OrderLabel::field),
            Stream.of(OrderFlag.values()).map(OrderFlag::field))
            .map(name -> new ResponsePart(name, true, false, List.of())).toList();
    }

    @JsonAnyGetter
    Map<String, Object> fields() {
        final Map<String, Object> fields = new LinkedHashMap<>();
        labels.forEach((label, value) -> fields.put(label.field(), value));
        flags.forEach(flag -> fields.put(flag.field(), true));
        return fields;
    }
}
