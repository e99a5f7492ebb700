package io.bourse.gateway.trading.orders;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Protections;
import io.bourse.gateway.transport.request.TradingCode;

/** The check of the text protocols before they set the protection of a quote set. */
public final class ProtectionLimits {
    private ProtectionLimits() {
    }

    /** Rejects a net limit that the leader would ignore. */
    public static void requireSupported(final ClusterRequests cluster, final Protections.Limits limits) {
        if (limits.maxNetLots() != 0 && !cluster.hasRulesOf012()) {
            throw TradingCode.INVALID_SETTING.error("The net lots can be limited only when the members run release 0.12.");
        }
    }
}
