package io.bourse.client.cluster;

import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NetLimitEncoder;
import io.bourse.schema.ProtectionReplyDecoder;
import io.bourse.schema.ResetProtectionEncoder;

import java.util.ArrayList;
import java.util.List;

/** The quote sets of an account, oldest first and up to date with a report. */
public record Protections(long reportNumber, List<Status> quoteSets) {
    /**
     * What a quote set may trade in a window. A limit of 0 stands for none.
     *
     * @param windowNs   1 ns to 1 h
     * @param maxNetLots the largest difference between the lots bought and sold
     */
    public record Limits(long windowNs, long maxLots, int maxFills, long maxNetLots) {
        /** The block length of the ResetProtection that {@link #encode} writes. */
        public int blockLength() {
            return ResetProtectionEncoder.BLOCK_LENGTH + (maxNetLots == 0 ? 0 : NetLimitEncoder.BLOCK_LENGTH);
        }

        /** Writes them into a command that has its message header. */
        public void encode(final ResetProtectionEncoder command) {
            command.windowNs(windowNs).maxLots(maxLots).maxFills(maxFills);
            if (maxNetLots != 0) {
                new MessageHeaderEncoder().wrap(command.buffer(), command.offset() - MessageHeaderEncoder.ENCODED_LENGTH)
                    .blockLength(blockLength());
                new NetLimitEncoder().wrap(command.buffer(), command.limit()).maxNetLots(maxNetLots);
            }
        }
    }

    /**
     * A quote set, with the sums of its present window or of the one that has triggered its protection.
     *
     * @param netLots negative if more was sold than bought
     */
    public record Status(int quoteSetId, Limits limits, boolean isTriggered, long lots, long fills, long netLots) {
    }

    static Protections of(final ProtectionReplyDecoder reply) {
        final List<Status> sets = new ArrayList<>();
        for (final ProtectionReplyDecoder.QuoteSetsDecoder set : reply.quoteSets()) {
            final Limits limits = new Limits(set.windowNs(), set.maxLots(), set.maxFills(), set.maxNetLots());
            sets.add(new Status(set.quoteSetId(), limits, set.isTriggered() == 1, set.lots(), set.fills(), set.netLots()));
        }
        return new Protections(reply.reportNumber(), List.copyOf(sets));
    }
}
