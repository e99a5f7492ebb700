package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.request.Parameters;

import java.util.Map;

/**
 * A call of a route's handler.
 *
 * @param request    as received
 * @param parameters from path, query and body
 * @param principal  authenticated caller; null on public routes
 * @param before     receives the previous values of what the handler changes, for the audit log; null if the call is not
 *                   audited
 */
public record HttpCall(RawRequest request, Parameters parameters, Principal principal, Map<String, Object> before)
    implements UserRequest {
    /** Creates a call that is not audited. */
    HttpCall(final RawRequest request, final Parameters parameters, final Principal principal) {
        this(request, parameters, principal, null);
    }

    @Override
    public String network() {
        return request.network();
    }

    @Override
    public String address() {
        return request.remoteAddress();
    }

    @Override
    public String device() {
        return request.headers().get("User-Agent", "");
    }

    @Override
    public String asProposal() {
        return request.method() + ' ' + request.path() + parameters.asQueryWithout(Router.USER_ID);
    }

    @Override
    public void was(final String name, final Object value) {
        if (before != null) {
            before.put(name, value);
        }
    }
}
