package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.identity.RequestSignature;
import io.bourse.gateway.transport.request.RequestError;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.List;

/** Reads the signature or session in the headers of a request. */
final class HttpCredentials {
    private static final String BEARER = "Bearer ";
    private static final int HEADER_LENGTH_MAX = 128;

    private HttpCredentials() {
    }

    /**
     * Authenticates a request.
     *
     * @param userId    the user it names, or null; used only for demo users of a demo instance
     * @param isForeign whether it comes from a web page of a foreign origin, which may not name demo users
     */
    static Principal authenticate(
        final Authenticator authenticator, final RawRequest request, final String userId, final boolean isForeign) {
        final HttpHeaders headers = request.headers();
        final List<String> authorization = headers.getAll("Authorization");
        final String apiKey = single(headers, "X-API-KEY");
        final String timestamp = single(headers, "X-TIMESTAMP");
        final String signature = single(headers, "X-SIGNATURE");
        final boolean isSigned = apiKey != null || timestamp != null || signature != null;
        if (!authorization.isEmpty()) {
            if (isSigned || authorization.size() > 1 || !authorization.getFirst().startsWith(BEARER)) {
                throw RequestError.notAuthenticated();
            }
            return authenticator.token(authorization.getFirst().substring(BEARER.length()), request.remoteAddress());
        }
        if (isSigned) {
            return authenticator.signed(apiKey, signature,
                new RequestSignature(timestamp, request.method(), request.target(), request.body()), request.remoteAddress());
        }
        if (userId == null || isForeign) {
            throw RequestError.notAuthenticated();
        }
        return authenticator.demoUser(userId, request.isForwarded());
    }

    private static String single(final HttpHeaders headers, final String name) {
        final List<String> all = headers.getAll(name);
        if (all.size() > 1 || !all.isEmpty() && all.getFirst().length() > HEADER_LENGTH_MAX) {
            throw RequestError.notAuthenticated();
        }
        return all.isEmpty() ? null : all.getFirst();
    }
}
