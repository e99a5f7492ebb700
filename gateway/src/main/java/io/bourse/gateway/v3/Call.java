package io.bourse.gateway.v3;

import io.bourse.gateway.identity.Principal;

/**
 * A call of a handler.
 *
 * @param form      its parameters
 * @param apiKey    of the client; null for public data
 * @param principal owner of the key; null for public data
 * @param address   of the client
 */
record Call(Form form, String apiKey, Principal principal, String address) {
    long accountId() {
        return principal.accountId();
    }
}
