package io.bourse.deploy.reference;

import io.bourse.gateway.Wiring;
import io.bourse.gateway.transport.http.Route;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The routes of {@code /api/v1}, from the OpenAPI document that a gateway serves. */
final class RestPage {
    private static final String JSON_SCHEMA = "/content/application~1json/schema";

    private RestPage() {
    }

    static String text() throws IOException {
        final List<Route> all = Wiring.withoutBackends(null, null, null).routes();
        final Route document = all.stream().filter(route -> route.path().equals("/openapi.json")).findFirst().orElseThrow();
        final JsonNode paths = new ObjectMapper().readTree(document.handler().handle(null).body()).path("paths");
        final List<Route> routes = all.stream().filter(route -> paths.has(route.path())).toList();

        final Page page = new Page("REST routes", "the route table and openapi.properties").paragraph("""
            This page lists every route of `/api/v1`. A running gateway serves the same content at `/openapi.json` and `/docs`.
            [The REST API](../clients/rest.md) explains how to sign a request, and [Error codes](errors.md) lists the errors.""");
        page.table(routes.stream().map(route -> List.of(link(route), operation(paths, route).path("summary").asString()))
            .toList(),
            "Route", "Purpose");
        routes.forEach(route -> describe(page, route, operation(paths, route)));
        return page.toString();
    }

    private static JsonNode operation(final JsonNode paths, final Route route) {
        return paths.path(route.path()).path(route.method().toLowerCase(Locale.ROOT));
    }

    private static String link(final Route route) {
        final String anchor = (route.method() + "-" + route.path()).toLowerCase(Locale.ROOT).replaceAll("[/{}]", "");
        return "[" + Page.code(route.method() + " " + route.path()) + "](#" + anchor + ")";
    }

    private static void describe(final Page page, final Route route, final JsonNode operation) {
        final List<List<String>> request = new ArrayList<>();
        operation.path("parameters").forEach(parameter -> request.add(List.of(
            Page.code(parameter.path("name").asString()), parameter.path("in").asString(),
                parameter.path("description").asString())));
        fields("", operation.at("/requestBody" + JSON_SCHEMA))
            .forEach(field -> request.add(List.of(field.get(0), "body", field.get(2))));
        final JsonNode response = operation.at("/responses/200" + JSON_SCHEMA);
        final JsonNode object = response.has("oneOf") ? response.at("/oneOf/0") : element(response);

        final String[] paragraphs = operation.path("description").asString().split("\n\n");
        page.heading(2, route.method() + " " + route.path())
            .paragraph(Page.sentence(operation.path("summary").asString()) + " " + paragraphs[0])
            .paragraph(paragraphs[1])
            .table(request, "Request field", "In", "Description")
            .paragraph(response.has("items") ? "The response is an array of objects with these fields." : "")
            .paragraph(response.has("oneOf") ? "The response is one object or an array of objects with these fields." : "")
            .table(fields("", object), "Response field", "Type", "Description");
    }

    private static List<List<String>> fields(final String prefix, final JsonNode object) {
        final List<List<String>> rows = new ArrayList<>();
        object.path("properties").properties().forEach(property -> {
            final JsonNode element = element(property.getValue());
            final String name = prefix + property.getKey() + (property.getValue().has("items") ? "[]" : "");
            final String description = property.getValue().path("description").asString(element.path("description").asString());
            rows.add(List.of(Page.code(name), type(element), description));
            rows.addAll(fields(name + ".", element));
        });
        return rows;
    }

    private static JsonNode element(final JsonNode schema) {
        return schema.has("items") ? schema.path("items") : schema;
    }

    private static String type(final JsonNode schema) {
        final JsonNode type = schema.has("enum") ? schema.path("enum") : schema.path("type");
        return type.isArray() ? type.valueStream().map(it -> it.asString("null"))
            .collect(Collectors.joining(", ")) : type.asString();
    }
}
