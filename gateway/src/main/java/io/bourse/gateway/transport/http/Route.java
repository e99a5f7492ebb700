package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.cache.ResponseCache;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.limits.Work;
import io.bourse.gateway.transport.request.Field;
import io.bourse.wire.Cancels;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An entry of the route table.
 *
 * @param method        HTTP method
 * @param path          with {@code {name}} for parts that are parameters
 * @param access        who may call it
 * @param body          whether a JSON body is read
 * @param fields        accepted in query and body, by name
 * @param response        what it responds with; null is allowed only outside of {@code /api/v1}
 * @param failureStatus value of the field {@code status} in errors; null for none
 * @param handler       called on a virtual thread
 * @param isShared      whether all readers get the same body from the {@link ResponseCache}
 */
public record Route(
    String method, String path, Access access, Body body, Map<String, Field> fields, Responder response,
    String failureStatus, Handler handler, boolean isShared) {
    /** Lets the caller act as one of its sub-accounts. All READ and TRADE routes have this field. */
    public static final Field SUB_ACCOUNT = Field.text("sub_account");
    /** Makes retries of a request for new orders safe, even after the orders have ended. */
    public static final Field FIRST_SENT = Field.integer("first_sent");
    /** The time after which a request is rejected instead of executed. All routes that change orders or funds have it. */
    public static final Field DEADLINE = Field.integer("deadline");

    /** Whether a JSON body is read. */
    public enum Body { NONE, OPTIONAL, REQUIRED }

    /** Responds to a call; may throw {@link RequestError}. */
    @FunctionalInterface
    public interface Handler {
        /** Returns the response; may block. */
        HttpResponse handle(HttpCall call);
    }

    /** A GET without body. */
    public static Route get(final String path, final Access access, final Handler handler, final Field... fields) {
        return of("GET", path, access, Body.NONE, handler, fields);
    }

    /** A POST with body. */
    public static Route post(final String path, final Access access, final Handler handler, final Field... fields) {
        return of("POST", path, access, Body.REQUIRED, handler, fields);
    }

    /** A PUT with body. */
    public static Route put(final String path, final Access access, final Handler handler, final Field... fields) {
        return of("PUT", path, access, Body.REQUIRED, handler, fields);
    }

    /** A DELETE without body. */
    public static Route delete(final String path, final Access access, final Handler handler, final Field... fields) {
        return of("DELETE", path, access, Body.NONE, handler, fields);
    }

    /** Returns a copy with an optional body. */
    public Route optionalBody() {
        return new Route(method, path, access, Body.OPTIONAL, fields, response, failureStatus, handler, isShared);
    }

    /** Returns a copy with a field {@code status} in its errors. */
    public Route failing(final String status) {
        return new Route(method, path, access, body, fields, response, status, handler, isShared);
    }

    /** Returns a copy with another handler. */
    public Route with(final Handler newHandler) {
        return new Route(method, path, access, body, fields, response, failureStatus, newHandler, isShared);
    }

    /** Returns a copy that {@link #isShared}. Its handler must respond with plain JSON, and report what it reads. */
    public Route shared() {
        return new Route(method, path, access, body, fields, response, failureStatus, handler, true);
    }

    /** Whether calls are audited: they change accounts or the exchange, not only orders and money of the caller. */
    public boolean isAudited() {
        return !"GET".equals(method) && (access == Access.LOGIN || access == Access.CUSTODY ||
            access == Access.VERIFY || access == Access.OPERATE);
    }

    /** Whether it is a route of orders or quotes. Their handlers send all commands on their own thread. */
    boolean changesOrders() {
        return access == Access.TRADE && (path.startsWith("/api/v1/order") || path.startsWith("/api/v1/quotes"));
    }

    /** The budget that a call with this body counts against. */
    Work work(final byte[] requestBody) {
        return switch (access) {
            case PUBLIC -> path.endsWith("/ready") ? Work.PROBE : Work.PUBLIC;
            case TRADE -> Cancels.includesHttp(method, path, requestBody) ? Work.CANCEL : Work.ORDER;
            case READ, WITHDRAW, LOGIN -> Work.ACCOUNT;
            case INSPECT, CUSTODY, VERIFY, OPERATE, INDEX -> Work.OPERATOR;
        };
    }

    /** The request weight: 5 for a page of rows, else 1. */
    int weight() {
        return fields.containsKey("limit") ? 5 : 1;
    }

    /** Whether parts of the path are parameters. */
    boolean isTemplate() {
        return path.indexOf('{') >= 0;
    }

    /** The parameters in the path if it matches this route, else null. */
    Map<String, String> match(final List<String> segments) {
        final String[] parts = path.substring(1).split("/");
        if (parts.length != segments.size()) {
            return null;
        }
        final Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < parts.length; i++) {
            if (parts[i].startsWith("{")) {
                values.put(parts[i].substring(1, parts[i].length() - 1), segments.get(i));
            } else if (!parts[i].equals(segments.get(i))) {
                return null;
            }
        }
        return values;
    }

    private static Route of(
        final String method, final String path, final Access access, final Body body, final Handler handler,
        final Field... fields) {
        return new Route(method, path, access, body, byName(method, access, fields),
            handler instanceof final Responder responding ? responding : null, null, handler, false);
    }

    private static Map<String, Field> byName(final String method, final Access access, final Field... fields) {
        final Map<String, Field> byName = new LinkedHashMap<>();
        for (final Field field : fields) {
            byName.put(field.name(), field);
        }
        if (access != Access.PUBLIC) {
            byName.put(Router.USER_ID, Field.text(Router.USER_ID));
        }
        if (access == Access.READ || access == Access.TRADE) {
            byName.put(SUB_ACCOUNT.name(), SUB_ACCOUNT);
        }
        if (!"GET".equals(method) && (access == Access.TRADE || access == Access.WITHDRAW)) {
            byName.put(DEADLINE.name(), DEADLINE);
        }
        return byName;
    }
}
