package io.bourse.service;

import io.bourse.config.Principal;

/** The name of a gateway in the cluster, "gw-1" and up. It is used in its credentials and as its principal in the log. */
public final class GatewayPrincipal {
    /** Returned by {@link #gatewayId(byte[])} if the name is not that of a gateway. */
    public static final int NONE = 0;

    private GatewayPrincipal() {
    }

    /**
     * Extracts the gateway id from a name.
     *
     * @param principal name to parse; may be null or hold any bytes
     * @return 1 to 999,999,999, or {@link #NONE}
     */
    public static int gatewayId(final byte[] principal) {
        return Principal.kindOf(principal) == Principal.GATEWAY ? Principal.numberOf(principal) : NONE;
    }
}
