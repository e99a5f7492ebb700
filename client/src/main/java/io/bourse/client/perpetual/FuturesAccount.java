package io.bourse.client.perpetual;

import io.bourse.client.Instrument;
import io.bourse.schema.PositionsReplyDecoder;

import java.util.ArrayList;
import java.util.List;

/** The futures wallets and positions of an account after an event. */
public record FuturesAccount(long eventSequence, long reportNumber, List<Wallet> wallets, List<Position> positions) {
    /** An account that has neither. */
    public static final FuturesAccount EMPTY = new FuturesAccount(0, 0, List.of(), List.of());

    /** A wallet with its cross positions. Unrealised profit is available for orders, but cannot be withdrawn. */
    public record Wallet(int assetId, long balance, long equity, long available, long withdrawable) {
    }

    /**
     * A position, the values of its open orders, and their initial margins.
     *
     * @param liquidationMicroTicks millionths of a tick; 0 if no possible price liquidates it
     * @param quantile how early it would be deleveraged, from 0 to 4; 0 unless the query has asked for it
     */
    public record Position(
        Holding holding, long bids, long asks, long positionMargin, long orderMargin, long liquidationMicroTicks, int quantile) {

        /** The liquidation price as a decimal. */
        public String liquidationPriceText(final Instrument instrument) {
            return Holding.priceText(instrument, liquidationMicroTicks);
        }
    }

    /** Reads a reply. */
    public static FuturesAccount of(final PositionsReplyDecoder reply) {
        final List<Wallet> wallets = new ArrayList<>();
        final List<Position> positions = new ArrayList<>();
        reply.wallets().forEach(it -> wallets.add(new Wallet(it.assetId(), it.balance(), it.equity(), it.available(),
            it.withdrawable())));
        reply.positions().forEach(it -> positions.add(new Position(
            new Holding(it.instrumentId(), it.lots(), it.cost(), it.markTicks(), it.leverage(), it.isIsolated() == 1,
            it.isolatedBalance(), it.maintenance()),
            it.bids(), it.asks(), it.positionMargin(), it.orderMargin(), it.liquidationMicroTicks(), it.quantile())));
        return new FuturesAccount(reply.eventSequence(), reply.reportNumber(), wallets, positions);
    }

    /** The wallet of an asset, which may be empty. */
    public Wallet wallet(final int assetId) {
        return wallets.stream().filter(it -> it.assetId == assetId).findFirst().orElse(new Wallet(assetId, 0, 0, 0, 0));
    }

    /** The position in a market, which may be empty. */
    public Position position(final Perpetual market) {
        final Mark mark = market.mark();
        final Holding none = new Holding(mark.instrumentId(), 0, 0, mark.markTicks(), market.defaultLeverage(), false, 0, 0);
        return positions.stream().filter(it -> it.holding.instrumentId() == mark.instrumentId()).findFirst()
            .orElse(new Position(none, 0, 0, 0, 0, 0, 0));
    }
}
