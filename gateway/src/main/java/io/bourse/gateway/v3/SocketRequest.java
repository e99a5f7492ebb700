package io.bourse.gateway.v3;

import java.util.Map;

/** A request that was received as a WebSocket message. */
final class SocketRequest {
    private final String method;
    private final Form form;
    private final CompatibleApi.Login login;
    private final CancelOnDisconnect cancelOnDisconnect;
    private final String address;
    private final String network;

    /**
     * @param method   such as {@code order.place}
     * @param params   as read from JSON
     * @param login    of the connection; null for none
     * @param address  of the client
     * @param network  key of the client for limits
     */
    SocketRequest(
        final String method, final Map<?, ?> params, final CompatibleApi.Login login,
        final CancelOnDisconnect cancelOnDisconnect, final String address, final String network) {
        this.method = method;
        this.form = Form.of(params);
        this.login = login;
        this.cancelOnDisconnect = cancelOnDisconnect;
        this.address = address;
        this.network = network;
    }

    /** A parameter as text; null when it is missing or empty. */
    String text(final String name) {
        return form.text(name);
    }

    String method() {
        return method;
    }

    Form form() {
        return form;
    }

    CompatibleApi.Login login() {
        return login;
    }

    /** The session whose end cancels the orders of the connection; null for none. */
    CancelOnDisconnect cancelOnDisconnect() {
        return cancelOnDisconnect;
    }

    String address() {
        return address;
    }

    String network() {
        return network;
    }
}
