package io.bourse.client.perpetual;

import io.bourse.schema.AtRiskReplyDecoder;

import java.util.ArrayList;
import java.util.List;

/** How many margins have had a margin call and have not recovered, and up to 100 of them. */
public record MarginsAtRisk(int totalCount, List<Entry> entries) {
    /** A cross wallet, whose instrument is 0, or an isolated position. */
    public record Entry(long accountId, int assetId, int instrumentId, long equity, long maintenance) {
    }

    /** Reads a reply. */
    public static MarginsAtRisk of(final AtRiskReplyDecoder reply) {
        final List<Entry> entries = new ArrayList<>();
        reply.margins().forEach(it -> entries.add(new Entry(it.accountId(), it.assetId(), it.instrumentId(), it.equity(),
            it.maintenance())));
        return new MarginsAtRisk(reply.totalCount(), entries);
    }
}
