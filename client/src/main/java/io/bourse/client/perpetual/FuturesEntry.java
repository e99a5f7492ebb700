package io.bourse.client.perpetual;

import io.bourse.schema.PositionCause;
import io.bourse.schema.PositionChangedDecoder;

import java.util.Set;

/**
 * An entry of the futures ledger. The account's money in the asset changes by the amount less the fee.
 *
 * @param referenceId the id of the trade or the number of the funding round; else 0
 * @param after the position after the entry; all zeros for a transfer of a user
 */
public record FuturesEntry(
    long eventSequence, long timestampNs, long accountId, int assetId, PositionCause cause, long referenceId, Fill fill,
    long amount, long fee, long walletBalance, Holding after) {

    /** The causes of the entries that reduce a position which is being liquidated. */
    public static final Set<PositionCause> LIQUIDATIONS = Set.of(PositionCause.LIQUIDATION, PositionCause.TAKEOVER);

    /** The lots that the entry has bought or, if negative, sold. The order is 0 if the fill has none. */
    public record Fill(long orderId, long lots, long priceTicks) {
    }

    /** Reads an event. */
    public static FuturesEntry of(final PositionChangedDecoder it) {
        final Holding after = new Holding(it.instrumentId(), it.lots(), it.cost(), it.markTicks(), it.leverage(),
            it.isIsolated() == 1, it.isolatedBalance(), it.maintenance());
        return new FuturesEntry(it.header().eventSequence(), it.header().timestampNs(), it.accountId(), it.assetId(), it.cause(),
            it.referenceId(), new Fill(it.orderId(), it.filledLots(), it.priceTicks()), it.amount(), it.fee(), it.walletBalance(),
            after);
    }
}
