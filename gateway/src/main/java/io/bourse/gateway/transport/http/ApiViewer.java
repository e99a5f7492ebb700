package io.bourse.gateway.transport.http;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The page {@code /docs}, on which Swagger UI shows {@code /openapi.json}. It loads nothing from other hosts. */
public final class ApiViewer {
    private ApiViewer() {
    }

    /** Its files by path. */
    public static Map<String, WebFile> load() {
        final String version = new String(WebPages.resource("/META-INF/maven/org.webjars/swagger-ui/pom.properties"),
            StandardCharsets.UTF_8).replaceFirst("(?s).*version=(\\S+).*", "$1");
        final String library = "/META-INF/resources/webjars/swagger-ui/" + version;
        return Map.of("/docs", file("/docs/index.html"), "/docs/start.js", file("/docs/start.js"),
            "/docs/swagger-ui.css", file(library + "/swagger-ui.css"),
            "/docs/swagger-ui-bundle.js", file(library + "/swagger-ui-bundle.js"));
    }

    private static WebFile file(final String resource) {
        return WebPages.file(resource, WebPages.resource(resource));
    }
}
