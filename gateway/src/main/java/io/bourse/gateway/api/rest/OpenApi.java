package io.bourse.gateway.api.rest;

import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Responder;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Json;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The route table as an OpenAPI 3.1 document. The descriptions of fields and routes are in
 * {@code openapi.properties}. A gateway does not start if one is missing.
 */
public final class OpenApi {
    private static final Pattern PATH_PARAMETER = Pattern.compile("\\{([a-z_]+)}");
    private static final String TEXTS = "openapi.properties";
    private static final Map<String, Object> ERROR = Json.object("type", "object", "required", List.of("code", "reason"),
        "properties", Json.object(
            "code", Json.object("type", "string", "description", "Stable, for programs"),
            "reason", Json.object("type", "string", "description", "A sentence for people"),
            "status", Json.object("type", "string", "description", "The operation that failed, for requests on orders or funds"),
            "server_time", Json.object("type", "integer", "description", "With BAD_TIMESTAMP: ms since 1970")));

    private final Properties texts = texts();
    private final List<Route> routes;
    private HttpResponse rendered;

    /** Creates the document from all routes except its own. */
    public OpenApi(final List<Route> routes) {
        this.routes = routes;
    }

    public List<Route> routes() {
        return List.of(Route.get("/openapi.json", Access.PUBLIC, call -> rendered()));
    }

    /** Rendering is most of the work of a gateway's start, so it waits for the first reader. */
    private synchronized HttpResponse rendered() {
        if (rendered == null) {
            rendered = HttpResponse.ok(document());
        }
        return rendered;
    }

    private Map<String, Object> document() {
        final Map<String, Object> paths = new LinkedHashMap<>();
        for (final Route route : routes) {
            @SuppressWarnings("unchecked")
            final Map<String, Object> path =
                (Map<String, Object>) paths.computeIfAbsent(route.path(), key -> new LinkedHashMap<String, Object>());
            path.put(route.method().toLowerCase(Locale.ROOT), operation(route));
        }
        return Json.object("openapi", "3.1.0",
            "info", Json.object("title", "Bourse", "version", "1", "license",
                Json.object("name", "Apache 2.0", "identifier", "Apache-2.0"),
                "description", "Numbers in responses are decimal texts, times are milliseconds since 1970."),
            "servers", List.of(Json.object("url", "/")),
            "paths", paths,
            "components", Json.object(
                "schemas", Json.object("Error", ERROR),
                "securitySchemes", Json.object(
                    "signature", Json.object("type", "apiKey", "in", "header", "name", "X-API-KEY", "description",
                        "With X-TIMESTAMP and X-SIGNATURE: HMAC-SHA256 in hex, or Ed25519 in Base64, of " +
                        "timestamp \\n METHOD \\n path?query \\n body"),
                    "session", Json.object("type", "http", "scheme", "bearer", "description",
                        "The token of POST /api/v1/session"))));
    }

    private Map<String, Object> operation(final Route route) {
        final List<Object> parameters = new ArrayList<>();
        final Map<String, Object> properties = new LinkedHashMap<>();
        final Matcher inPath = PATH_PARAMETER.matcher(route.path());
        while (inPath.find()) {
            parameters.add(Json.object("name", inPath.group(1), "in", "path", "required", true,
                "description", text(inPath.group(1)), "schema", Json.object("type", "string")));
        }
        for (final Field field : route.fields().values()) {
            if (route.body() == Route.Body.NONE || "GET".equals(route.method()) || "DELETE".equals(route.method())) {
                parameters.add(Json.object("name", field.name(), "in", "query",
                    "description", text(field.name()), "schema", Json.object("type", "string")));
            } else {
                properties.put(field.name(), schema(field));
            }
        }
        final Map<String, Object> operation = Json.object(
            "operationId", (route.method().toLowerCase(Locale.ROOT) + route.path()).replaceAll("[^A-Za-z0-9]+", "_"),
            "summary", text(route.method() + route.path()), "tags", List.of(tag(route)), "parameters", parameters);
        operation.put("description", details(route).orElse("") + "\n\nAccess: " + access(route.access()) + ".");
        if (!properties.isEmpty()) {
            operation.put("requestBody", Json.object("required", route.body() == Route.Body.REQUIRED, "content",
                Json.object("application/json", Json.object("schema",
                    Json.object("type", "object", "additionalProperties", false, "properties", properties)))));
        }
        operation.put("security", route.access() == Access.PUBLIC ? List.of() : route.access() == Access.LOGIN ?
            List.of(Json.object("session", List.of())) :
            List.of(Json.object("signature", List.of()), Json.object("session", List.of())));
        final Map<String, Object> error = Json.object("application/json",
            Json.object("schema", Json.object("$ref", "#/components/schemas/Error")));
        operation.put("responses", Json.object(
            "200", Json.object("description", "Done", "content", Json.object("application/json",
                route.response() == null ? Json.object() : Json.object("schema", schema(route.response())))),
            "4XX", Json.object("description", "Rejected", "content", error),
            "5XX", Json.object("description", "Temporarily unavailable", "content", error)));
        return operation;
    }

    private Map<String, Object> schema(final Field field) {
        final Object type = switch (field.kind()) {
            case TEXT, SECRET, DATA -> "string";
            case DECIMAL -> List.of("string", "number");
            case INTEGER, ID -> List.of("string", "integer");
            case FLAG -> "boolean";
            case OBJECTS -> "array";
        };
        final Map<String, Object> schema = Json.object("type", type, "description", text(field.name()));
        if (field.kind() == Field.Kind.OBJECTS) {
            schema.put("items", schema(field.parts()));
        }
        return schema;
    }

    private Map<String, Object> schema(final Map<String, Field> fields) {
        final Map<String, Object> properties = new LinkedHashMap<>();
        fields.forEach((name, field) -> properties.put(name, schema(field)));
        return Json.object("type", "object", "additionalProperties", false, "properties", properties);
    }

    private Map<String, Object> schema(final Responder response) {
        final Map<String, Object> object = object(ResponsePart.of(response.type()));
        return switch (response.form()) {
            case OBJECT -> object;
            case LIST -> list(object);
            case OBJECT_OR_LIST -> Json.object("oneOf", List.of(object, list(object)));
        };
    }

    private Map<String, Object> object(final List<ResponsePart> parts) {
        final Map<String, Object> properties = new LinkedHashMap<>();
        parts.forEach(part -> properties.put(part.name(), schema(part)));
        return Json.object("type", "object",
            "required", parts.stream().filter(part -> !part.isOptional()).map(ResponsePart::name).toList(),
            "properties", properties);
    }

    private Map<String, Object> schema(final ResponsePart part) {
        final ResponseField field = responseField(part);
        if (part.parts().isEmpty()) {
            return part.isList() ? list(field.schema(false)) : field.schema(part.isOptional());
        }
        final Map<String, Object> schema = part.isList() ? list(object(part.parts())) : object(part.parts());
        schema.put("description", field.description());
        return schema;
    }

    private static Map<String, Object> list(final Map<String, Object> items) {
        return Json.object("type", "array", "items", items);
    }

    private ResponseField responseField(final ResponsePart part) {
        return ResponseField.parse(text("response." + part.name()));
    }

    /** The group in which a viewer shows a route. */
    private static String tag(final Route route) {
        final String name = route.path().substring("/api/v1/".length());
        if (name.startsWith("admin/")) {
            return route.access() == Access.CUSTODY ? "Custody" : "Operations";
        }
        if (name.matches("(order|quotes|user/(countdown|trades|self-trade)).*")) {
            return "Trading";
        }
        if (name.matches("(networks|banks|user/(deposit|withdraw|transfer|balances|addresses|bank|ledger|statement)).*")) {
            return "Funds";
        }
        return route.access() == Access.PUBLIC && !name.matches("(users|session|password).*") ? "Market data" : "Account";
    }

    private static String access(final Access access) {
        return switch (access) {
            case PUBLIC -> "public";
            case READ, TRADE, WITHDRAW -> "a session, or an API key with the scope `" + access + "`";
            case LOGIN -> "a session that was opened in the last 10 minutes";
            case INSPECT -> "an operator with the scope `READ` or `OPERATE`";
            case VERIFY -> "an operator with the scope `VERIFY` or `OPERATE`";
            case INDEX -> "a feeder, whose key has the scope `INDEX`";
            case CUSTODY, OPERATE -> "an operator with the scope `" + access + "`";
        };
    }

    private Optional<String> details(final Route route) {
        return Optional.ofNullable(texts.getProperty("details." + route.method() + route.path()));
    }

    private String text(final String name) {
        final String text = texts.getProperty(name);
        if (text == null) {
            throw new IllegalStateException(TEXTS + " does not describe " + name);
        }
        return text;
    }

    private static Properties texts() {
        final Properties texts = new Properties();
        try (InputStream resource = OpenApi.class.getResourceAsStream(TEXTS)) {
            texts.load(resource);
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot read resource " + TEXTS, ex);
        }
        return texts;
    }
}
