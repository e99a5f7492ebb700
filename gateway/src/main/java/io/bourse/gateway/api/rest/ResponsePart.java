package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A field of a response, as {@link Json} writes it from a record.
 *
 * @param isOptional whether it may be missing or null
 * @param isList     whether it has a list of values
 * @param parts      the fields of its value if that is a record; else empty
 */
record ResponsePart(String name, boolean isOptional, boolean isList, List<ResponsePart> parts) {
    /** The fields of a record. Those of a sealed interface are optional unless all of its records have them. */
    static List<ResponsePart> of(final Class<?> type) {
        if (type == DeclaredTerms.class) {
            return DeclaredTerms.parts();
        }
        if (type.isSealed()) {
            return anyOf(Stream.of(type.getPermittedSubclasses()).map(ResponsePart::of).toList());
        }
        final List<ResponsePart> parts = new ArrayList<>();
        for (final BeanPropertyDefinition property : Json.properties(type)) {
            final AnnotatedMember member = property.getAccessor();
            final boolean isList = member.getType().isCollectionLikeType();
            final JavaType value = isList ? member.getType().getContentType() : member.getType();
            final List<ResponsePart> inner =
                value.isRecordType() || value.isInterface() && value.getRawClass().isSealed() ? of(value.getRawClass())
                    : List.of();
            if (member.hasAnnotation(JsonUnwrapped.class)) {
                parts.addAll(inner);
            } else {
                parts.add(new ResponsePart(property.getName(),
                    member.hasAnnotation(OrNull.class) || member.hasAnnotation(OrMissing.class), isList, inner));
            }
        }
        return parts;
    }

    private static List<ResponsePart> anyOf(final List<List<ResponsePart>> forms) {
        final Map<String, ResponsePart> byName = new LinkedHashMap<>();
        forms.forEach(form -> form.forEach(part -> byName.putIfAbsent(part.name, new ResponsePart(part.name,
            part.isOptional || !forms.stream().allMatch(other -> other.contains(part)), part.isList, part.parts))));
        return List.copyOf(byName.values());
    }
}
