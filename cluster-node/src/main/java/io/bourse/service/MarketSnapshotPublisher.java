package io.bourse.service;

import io.bourse.engine.Asset;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.RecordKind;
import io.bourse.engine.StateVisitor;
import io.bourse.schema.MarketSnapshotAssetEncoder;
import io.bourse.schema.MarketSnapshotBeginEncoder;
import io.bourse.schema.MarketSnapshotEndEncoder;
import io.bourse.schema.MarketSnapshotInstrumentEncoder;
import io.bourse.schema.MarketSnapshotLevelEncoder;
import io.bourse.schema.MarketSnapshotOrderEncoder;
import io.bourse.schema.Side;

/**
 * Writes all books to the event stream in one step, for programs and rules that do not know {@link MarketPiecePublisher}. The
 * price levels are built in a single traversal of the orders, which are sorted by side, price and priority.
 */
final class MarketSnapshotPublisher implements StateVisitor {
    /** Value of {@code place} for an order that is in the book. */
    private static final int IN_BOOK = 0;

    private final MarketSnapshotBeginEncoder begin = new MarketSnapshotBeginEncoder();
    private final MarketSnapshotAssetEncoder assetEncoder = new MarketSnapshotAssetEncoder();
    private final MarketSnapshotInstrumentEncoder instrumentEncoder = new MarketSnapshotInstrumentEncoder();
    private final MarketSnapshotLevelEncoder level = new MarketSnapshotLevelEncoder();
    private final MarketSnapshotOrderEncoder order = new MarketSnapshotOrderEncoder();
    private final MarketSnapshotEndEncoder end = new MarketSnapshotEndEncoder();
    private final EventFrames frames;
    private Engine engine;
    private RecordKind kind;
    private int publishedInstrumentId;
    private long levelCount;
    // Fields of the order that is being read.
    private int instrumentId;
    private long orderId;
    private long displayLots;
    private long place;
    private int side;
    private long priceTicks;
    private long remainingLots;
    private long hiddenLots;
    // Fields of the level that is being summed up.
    private int levelInstrumentId;
    private int levelSide;
    private long levelPriceTicks;
    private long levelQuantityLots;
    private int levelOrderCount;

    MarketSnapshotPublisher(final EventFrames frames) {
        this.frames = frames;
    }

    void publish(final Engine source) {
        engine = source;
        kind = null;
        publishedInstrumentId = 0;
        levelCount = 0;
        levelOrderCount = 0;
        frames.head(begin.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        begin.assetCount(engine.assetCount()).instrumentCount(engine.instrumentCount());
        frames.publish();
        for (int assetId = 1; assetId <= engine.assetCount(); assetId++) {
            if (engine.asset(assetId) != null) {
                publish(engine.asset(assetId));
            }
        }
        for (int id = 1; id <= engine.instrumentCount(); id++) {
            if (engine.instrument(id) != null) {
                engine.newBookReader().accept(engine.instrument(id), this);
            }
        }
        endOrder();
        endLevel();
        publishInstrumentsThrough(engine.instrumentCount());
        frames.head(end.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        end.levelCount(levelCount);
        frames.publish();
    }

    @Override
    public void record(final RecordKind recordKind) {
        endOrder();
        kind = recordKind;
    }

    @Override
    public void field(final String name, final long value) {
        if (kind != RecordKind.ORDER) {
            return;
        }
        switch (name) {
            case "instrumentId" -> instrumentId = (int) value;
            case "orderId" -> orderId = value;
            case "displayLots" -> displayLots = value;
            case "place" -> place = value;
            case "side" -> side = (int) value;
            case "priceTicks" -> priceTicks = value;
            case "remainingLots" -> remainingLots = value;
            case "hiddenLots" -> hiddenLots = value;
            default -> {
                // Not public.
            }
        }
    }

    private void endOrder() {
        if (kind != RecordKind.ORDER) {
            return;
        }
        frames.head(order.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        order
            .orderId(orderId)
            .priceTicks(priceTicks)
            .remainingLots(remainingLots)
            .displayLots(displayLots)
            .shownLots(place == IN_BOOK ? remainingLots - hiddenLots : 0)
            .instrumentId(instrumentId)
            .side(Side.get((short) side));
        frames.publish();
        if (place != IN_BOOK) {
            return;
        }
        if (levelOrderCount > 0 &&
            (instrumentId != levelInstrumentId || side != levelSide || priceTicks != levelPriceTicks)) {
            endLevel();
        }
        levelInstrumentId = instrumentId;
        levelSide = side;
        levelPriceTicks = priceTicks;
        levelQuantityLots += remainingLots - hiddenLots;
        levelOrderCount++;
    }

    private void endLevel() {
        if (levelOrderCount == 0) {
            return;
        }
        publishInstrumentsThrough(levelInstrumentId);
        frames.head(level.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        level
            .priceTicks(levelPriceTicks)
            .quantityLots(levelQuantityLots)
            .orderCount(levelOrderCount)
            .instrumentId(levelInstrumentId)
            .side(Side.get((short) levelSide));
        frames.publish();
        levelCount++;
        levelQuantityLots = 0;
        levelOrderCount = 0;
    }

    private void publishInstrumentsThrough(final int id) {
        while (publishedInstrumentId < id) {
            final Instrument instrument = engine.instrument(++publishedInstrumentId);
            if (instrument != null) {
                publish(instrument);
            }
        }
    }

    private void publish(final Asset asset) {
        frames.head(assetEncoder.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        MarketDefinitions.encode(asset, assetEncoder);
        frames.publish();
    }

    private void publish(final Instrument instrument) {
        frames.head(instrumentEncoder.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        MarketDefinitions.encode(instrument, instrumentEncoder);
        frames.publish();
    }
}
