package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.Networks;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.List;
import java.util.Locale;

/**
 * A complete and well-formed HTTP request.
 *
 * @param method        such as GET
 * @param target        path and query exactly as sent
 * @param headers       exactly as sent
 * @param body          empty for none
 * @param remoteAddress of the client, without port
 * @param keepAlive     whether the connection stays open after the response
 */
public record RawRequest(
    String method, String target, HttpHeaders headers, byte[] body, String remoteAddress, boolean keepAlive) {
    /** The path, not decoded. */
    public String path() {
        final int mark = target.indexOf('?');
        return mark < 0 ? target : target.substring(0, mark);
    }

    /** The query, not decoded; empty for none. */
    public String query() {
        final int mark = target.indexOf('?');
        return mark < 0 ? "" : target.substring(mark + 1);
    }

    /**
     * The value of a header, or null.
     *
     * @throws RequestError if the request has several headers of this name
     */
    public String header(final String name) {
        final List<String> all = headers.getAll(name);
        if (all.size() > 1) {
            throw RequestCode.DUPLICATE_HEADER.error("There is more than one header " + name + ".");
        }
        return all.isEmpty() ? null : all.getFirst();
    }

    /** Key for limits per client, see {@link Networks#keyOf}. */
    public String network() {
        return Networks.keyOf(remoteAddress);
    }

    /** Whether the request has headers of a proxy. */
    public boolean isForwarded() {
        return headers.names().stream().map(name -> name.toLowerCase(Locale.ROOT)).anyMatch(name ->
            "forwarded".equals(name) || "via".equals(name) || "x-real-ip".equals(name) || name.startsWith("x-forwarded"));
    }

    /** The method of the route that responses: HEAD is GET without the body of the response. */
    public String routeMethod() {
        return isSafe() ? "GET" : method;
    }

    /** Whether the method is GET or HEAD. Such requests change nothing and may run concurrently. */
    boolean isSafe() {
        return "GET".equals(method) || "HEAD".equals(method);
    }
}
