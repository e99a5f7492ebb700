package io.bourse.gateway.transport.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The web origins that may use the API, and the host names of the gateway. */
public final class Origins {
    private static final Set<String> LOOPBACK_NAMES = Set.of("localhost", "127.0.0.1", "[::1]");

    private final Set<String> allowed;
    private final boolean loopback;

    /**
     * @param allowed  origins such as {@code https://trade.example.com}
     * @param loopback whether pages of this machine may use the API and the Host header must be a loopback name, which
     *                 protects against DNS rebinding
     */
    public Origins(final Set<String> allowed, final boolean loopback) {
        this.allowed = Set.copyOf(allowed);
        this.loopback = loopback;
    }

    /** Whether a Host header names this gateway. */
    boolean isHost(final String host) {
        if (!host.matches("([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?")) {
            return false;
        }
        return !loopback || LOOPBACK_NAMES.contains(host.replaceFirst(":[0-9]+$", "").toLowerCase(java.util.Locale.ROOT));
    }

    /** Whether the request comes from a web page that may not use the API. */
    public boolean isForeign(final RawRequest request) {
        final String origin = request.header("Origin");
        return origin != null && !isAllowed(origin, request);
    }

    HttpResponse allow(final RawRequest request, final HttpResponse response) {
        final String origin = request.headers().get("Origin");
        if (origin == null || !isAllowed(origin, request)) {
            return response;
        }
        final Map<String, String> headers = new LinkedHashMap<>(response.headers());
        headers.put("Access-Control-Allow-Origin", origin);
        headers.put("Vary", "Origin");
        return response.withHeaders(headers);
    }

    HttpResponse preflight(final RawRequest request, final String methods) {
        if (request.headers().get("Access-Control-Request-Method") == null || request.headers().get("Origin") == null ||
            isForeign(request)) {
            return null;
        }
        return allow(request, new HttpResponse(204, "text/plain", new byte[0], Map.of(
            "Access-Control-Allow-Methods", methods,
            "Access-Control-Allow-Headers", "Authorization, Content-Type, X-API-KEY, X-TIMESTAMP, X-SIGNATURE",
            "Access-Control-Max-Age", "600")));
    }

    private boolean isAllowed(final String origin, final RawRequest request) {
        if (allowed.contains(origin)) {
            return true;
        }
        try {
            final URI uri = new URI(origin);
            final String host = request.headers().get("Host");
            return uri.getHost() != null && (uri.getAuthority().equalsIgnoreCase(host) ||
                loopback && LOOPBACK_NAMES.contains(uri.getHost()));
        } catch (final URISyntaxException ex) {
            return false;
        }
    }
}
