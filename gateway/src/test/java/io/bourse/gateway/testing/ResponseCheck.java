package io.bourse.gateway.testing;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.transport.request.Json;
import tools.jackson.databind.JsonNode;

import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Checks responses of {@code /api/v1} against {@code /openapi.json} of the same gateway. It is stricter than the document: only
 * errors may have fields that are not described.
 */
final class ResponseCheck {
    /** The document is the same for all gateways of a build. */
    private static JsonNode document;

    private ResponseCheck() {
    }

    static void check(final HttpResponse<String> response) {
        final String path = response.uri().getPath();
        if (!path.startsWith("/api/v1/")) {
            return;
        }
        final JsonNode operation =
            operation(document(response), path, response.request().method().toLowerCase(Locale.ROOT));
        if (!operation.isMissingNode()) {
            final JsonNode responses = operation.path("responses");
            final JsonNode described = responses.path(
                response.statusCode() == 200 ? "200" : response.statusCode() / 100 + "XX");
            final JsonNode schema = described.path("content").path("application/json").path("schema");
            final String where = response.request().method() + ' ' + path + ' ' + response.statusCode();
            if (schema.isMissingNode()) {
                throw new AssertionError(where + " is not described: see Responder");
            }
            check(schema, Json.tree(response.body()), where);
        }
    }

    private static synchronized JsonNode document(final HttpResponse<String> response) {
        if (document == null) {
            document = RestClient.anonymous(response.uri().resolve("/").toString()).get("openapi.json").json();
        }
        return document;
    }

    private static JsonNode operation(final JsonNode openApi, final String path, final String method) {
        if (openApi.path("paths").has(path)) {
            return openApi.path("paths").path(path).path(method);
        }
        for (final Map.Entry<String, JsonNode> each : openApi.path("paths").properties()) {
            if (path.matches(each.getKey().replaceAll("[{][a-z_]+}", "[^/]+"))) {
                return each.getValue().path(method);
            }
        }
        return openApi.path("nothing");
    }

    private static void check(final JsonNode schema, final JsonNode value, final String where) {
        if (schema.has("$ref")) {
            check(error(), value, where);
            return;
        }
        if (schema.has("oneOf")) {
            check(schema.path("oneOf").path(value.isArray() ? 1 : 0), value, where);
            return;
        }
        final String type = switch (value.getNodeType()) {
            case NUMBER -> value.isIntegralNumber() ? "integer" : "number";
            default -> value.getNodeType().name().toLowerCase(Locale.ROOT);
        };
        require(texts(schema.path("type")).contains(type), where, value, schema);
        require(!schema.has("enum") || texts(schema.path("enum")).contains(value.asString()), where, value, schema);
        require(!schema.has("pattern") || value.isNull() || value.asString().matches(schema.path("pattern").asString()), where,
            value,
            schema);
        value.forEach(element -> {
            if (value.isArray()) {
                check(schema.path("items"), element, where + "[]");
            }
        });
        schema.path("required")
            .forEach(name -> require(value.has(name.asString()), where + '.' + name.asString(), value, schema));
        if (value.isObject() && schema.has("properties")) {
            value.properties().forEach(field -> {
                final String name = where + '.' + field.getKey();
                final boolean isDescribed = schema.path("properties").has(field.getKey());
                require(isDescribed || schema == error(), name, value, schema);
                if (isDescribed) {
                    check(schema.path("properties").path(field.getKey()), field.getValue(), name);
                }
            });
        }
    }

    private static JsonNode error() {
        return document.path("components").path("schemas").path("Error");
    }

    private static Set<String> texts(final JsonNode textOrTexts) {
        final Set<String> texts = new HashSet<>();
        if (textOrTexts.isArray()) {
            textOrTexts.forEach(text -> texts.add(text.asString()));
        } else {
            texts.add(textOrTexts.asString());
        }
        return texts;
    }

    private static void require(final boolean isRight, final String where, final JsonNode value, final JsonNode schema) {
        if (!isRight) {
            throw new AssertionError(where + ": " + value + " is not as described by " + schema);
        }
    }
}
