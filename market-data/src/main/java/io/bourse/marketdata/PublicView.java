package io.bourse.marketdata;

import io.bourse.client.Asset;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.Instrument;
import io.bourse.client.MarketCursor;
import io.bourse.client.MarketLoader;
import io.bourse.client.MarketPiece;
import io.bourse.client.RecordHandler;
import io.bourse.schema.AssetDefinedDecoder;
import io.bourse.schema.AssetRemovedDecoder;
import io.bourse.schema.AuctionIndicatedDecoder;
import io.bourse.schema.BookDeltaDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.FeeRatesChangedDecoder;
import io.bourse.schema.GatewayLoggedOnDecoder;
import io.bourse.schema.InstrumentChangedDecoder;
import io.bourse.schema.InstrumentDefinedDecoder;
import io.bourse.schema.InstrumentRemovedDecoder;
import io.bourse.schema.InstrumentStateChangedDecoder;
import io.bourse.schema.MarketSnapshotAssetDecoder;
import io.bourse.schema.MarketSnapshotBeginDecoder;
import io.bourse.schema.MarketSnapshotEndDecoder;
import io.bourse.schema.MarketSnapshotInstrumentDecoder;
import io.bourse.schema.MarketSnapshotLevelDecoder;
import io.bourse.schema.MarketSnapshotOrderDecoder;
import io.bourse.schema.MaxPriceChangedDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.OrderRecordLayout;
import io.bourse.wire.PackedAscii;
import io.bourse.wire.RestoreGap;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * All public data, derived from the events alone: assets, instruments, books, newest trades and one-minute bars. It
 * tracks the changes since the last write. Its state is consistent only between commands, see {@link #isAtBoundary}.
 */
final class PublicView implements RecordHandler, MarketLoader {
    private static final long NS_PER_MS = 1_000_000;

    private final TreeMap<Integer, Asset> assets = new TreeMap<>();
    private final TreeMap<Integer, PublicMarket> markets = new TreeMap<>();
    /** Markets without a definition yet, which collect the trades before the initial snapshot. */
    private final Map<Integer, PublicMarket> earlyMarkets = new HashMap<>();
    private final List<Asset> newAssets = new ArrayList<>();
    private final List<Integer> removedAssetIds = new ArrayList<>();
    private final List<String> removedSymbols = new ArrayList<>();
    private final EventCheckpoint applied = new EventCheckpoint();
    /** The newest event before the first piece. */
    private final EventCheckpoint skipped = new EventCheckpoint();
    private final ViewPieces pieces = new ViewPieces(markets);
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final AssetDefinedDecoder assetDefined = new AssetDefinedDecoder();
    private final InstrumentDefinedDecoder instrumentDefined = new InstrumentDefinedDecoder();
    private final InstrumentStateChangedDecoder stateChanged = new InstrumentStateChangedDecoder();
    private final InstrumentChangedDecoder instrumentChanged = new InstrumentChangedDecoder();
    private final AuctionIndicatedDecoder auctionIndicated = new AuctionIndicatedDecoder();
    private final FeeRatesChangedDecoder feeRatesChanged = new FeeRatesChangedDecoder();
    private final MaxPriceChangedDecoder maxPriceChanged = new MaxPriceChangedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final BookDeltaDecoder bookDelta = new BookDeltaDecoder();
    private final MarketSnapshotAssetDecoder snapshotAsset = new MarketSnapshotAssetDecoder();
    private final MarketSnapshotInstrumentDecoder snapshotInstrument = new MarketSnapshotInstrumentDecoder();
    private final MarketSnapshotLevelDecoder snapshotLevel = new MarketSnapshotLevelDecoder();
    private long openMinuteMs;
    private long engineTimeMs;
    private long lastMissedEvent;
    private boolean atBoundary = true;
    private boolean isAwaitingSnapshot;
    private boolean isInSnapshot;

    /** Creates an empty view that starts with the first event. */
    PublicView() {
    }

    /** Creates an empty view to be filled with the data stored at a checkpoint. */
    PublicView(final StoredCheckpoint stored) {
        applied.set(stored.event());
        openMinuteMs = stored.minuteMs();
        engineTimeMs = stored.minuteMs();
    }

    /**
     * Creates a view that starts with pieces, or with a market snapshot if that comes first. Used when the first events were
     * removed. Of the events before its start it takes only the trades.
     */
    static PublicView fromNextSnapshot() {
        final PublicView view = new PublicView();
        view.isAwaitingSnapshot = true;
        view.pieces.begin();
        return view;
    }

    /** Whether the view is waiting for pieces or for its initial market snapshot. */
    boolean isAwaitingSnapshot() {
        return isAwaitingSnapshot || !pieces.isCompleteAt(applied.eventSequence());
    }

    @Override
    public MarketCursor nextQuery() {
        return pieces.cursor();
    }

    @Override
    public void onPiece(final MarketPiece piece) {
        if (!piece.cursor().isSame(pieces.cursor())) {
            return;
        }
        if (isAwaitingSnapshot) {
            isAwaitingSnapshot = false;
            applied.set(skipped);
            engineTimeMs = piece.timestampNs() / NS_PER_MS;
            advanceTo(engineTimeMs);
        }
        piece.assets().forEach(this::restore);
        piece.instruments().forEach(this::restoreInstrument);
        pieces.onPiece(piece);
    }

    /** Sequence of the newest event whose trades this view lacks; 0 if it lacks none. */
    long lastMissedEvent() {
        return lastMissedEvent;
    }

    /** Adds the trades up to {@link #lastMissedEvent}, by instrument id. */
    void prepend(final Map<Integer, PastTrades.Past> pasts) {
        markets.forEach((instrumentId, market) -> {
            if (pasts.containsKey(instrumentId)) {
                market.prepend(pasts.get(instrumentId));
                market.onMinute(openMinuteMs);
            }
        });
        lastMissedEvent = 0;
    }

    /** @throws InconsistentEventsException if the event contradicts the events before it */
    @Override
    public void onEvent(
        final DirectBuffer buffer, final int offset, final int length, final EventCheckpoint checkpoint) {
        final long sequence = checkpoint.eventSequence();
        final int templateId = EventFrame.templateId(buffer, offset);
        if (isAwaitingSnapshot) {
            skipped.set(checkpoint);
            if (lastMissedEvent == 0) {
                lastMissedEvent = sequence - 1;
            }
            if (templateId == TradeDecoder.TEMPLATE_ID) {
                engineTimeMs = EventFrame.timestampNs(buffer, offset) / NS_PER_MS;
                apply(buffer, offset, length);
            }
            // Snapshots of older versions lack rules of the instruments.
            if (templateId != MarketSnapshotBeginDecoder.TEMPLATE_ID ||
                messageHeader.wrap(buffer, offset).version() < MarketSnapshotInstrumentDecoder.rulesSinceVersion()) {
                return;
            }
            isAwaitingSnapshot = false;
            isInSnapshot = true;
            pieces.cancel();
            applied.set(checkpoint.epoch(), sequence - 1, 0, 0, 0);
        }
        if (sequence <= applied.eventSequence()) {
            return;
        }
        beginEvent(sequence, EventFrame.timestampNs(buffer, offset));
        apply(buffer, offset, length);
        // Logons and market snapshots are not sequenced commands and have no result event; each is a unit of its own.
        atBoundary = templateId == CommandResultDecoder.TEMPLATE_ID || templateId == GatewayLoggedOnDecoder.TEMPLATE_ID ||
            templateId == MarketSnapshotEndDecoder.TEMPLATE_ID;
        applied.set(checkpoint);
    }

    @Override
    public void onOrder(final OrderRecordDecoder order, final long timestampNs, final EventCheckpoint checkpoint) {
        if (isAwaitingSnapshot) {
            skipped.set(checkpoint);
            return;
        }
        beginEvent(checkpoint.eventSequence() - OrderRecordLayout.EVENT_COUNT + 1, timestampNs);
        onLevel(order.instrumentId(), order.updateId(), order.side(), order.priceTicks(), order.levelLots());
        atBoundary = true;
        applied.set(checkpoint);
    }

    private void beginEvent(final long sequence, final long timestampNs) {
        if (!RestoreGap.isNext(applied.eventSequence(), sequence)) {
            throw new InconsistentEventsException("eventSequence=" + sequence + " after " + applied.eventSequence());
        }
        engineTimeMs = Math.max(engineTimeMs, timestampNs / NS_PER_MS);
        advanceTo(engineTimeMs);
    }

    /** Moves the windows of the tickers. Times in the past have no effect. */
    void advanceTo(final long timeMs) {
        final long minuteMs = MinuteBars.minute(timeMs);
        if (minuteMs > openMinuteMs) {
            for (final PublicMarket market : markets.values()) {
                market.onMinute(minuteMs);
            }
            openMinuteMs = minuteMs;
        }
    }

    void restore(final Asset asset) {
        assets.put(asset.assetId(), asset);
    }

    PublicMarket restore(final Instrument instrument) {
        final PublicMarket early = earlyMarkets.remove(instrument.instrumentId());
        final PublicMarket market = early == null ? new PublicMarket(instrument) : early;
        market.instrument(instrument);
        market.onMinute(openMinuteMs);
        markets.put(instrument.instrumentId(), market);
        return market;
    }

    /** Marks all changes as written or obsolete. */
    void clearChanges() {
        newAssets.clear();
        removedAssetIds.clear();
        removedSymbols.clear();
        for (final PublicMarket market : markets.values()) {
            market.clearChanges();
        }
    }

    /** Whether the newest event was the last one of its command. */
    boolean isAtBoundary() {
        return atBoundary;
    }

    /** Sequence of the newest event. */
    long eventSequence() {
        return applied.eventSequence();
    }

    /** Returns a copy of the current checkpoint. */
    StoredCheckpoint checkpoint() {
        return new StoredCheckpoint(applied.copy(), openMinuteMs);
    }

    /** Start of the current minute, in ms since 1970. */
    long openMinuteMs() {
        return openMinuteMs;
    }

    /** Engine time of the newest event, in ms since 1970. */
    long engineTimeMs() {
        return engineTimeMs;
    }

    Collection<Asset> assets() {
        return assets.values();
    }

    List<Asset> newAssets() {
        return newAssets;
    }

    List<Integer> removedAssetIds() {
        return removedAssetIds;
    }

    /** Symbols of the markets that were removed. A new market may have one of them. */
    List<String> removedSymbols() {
        return removedSymbols;
    }

    /** Markets, ordered by instrument id. */
    Collection<PublicMarket> markets() {
        return markets.values();
    }

    private void apply(final DirectBuffer buffer, final int offset, final int length) {
        messageHeader.wrap(buffer, offset);
        final int templateId = messageHeader.templateId();
        final int version = messageHeader.version();
        final int blockLength = messageHeader.blockLength();
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (version > MessageHeaderDecoder.SCHEMA_VERSION) {
            throw new InconsistentEventsException("schema version " + version + " is newer than this program");
        }
        switch (templateId) {
            case BookDeltaDecoder.TEMPLATE_ID -> {
                checkLength(BookDeltaDecoder.BLOCK_LENGTH, length);
                onBookDelta(bookDelta.wrap(buffer, body, blockLength, version));
            }
            case TradeDecoder.TEMPLATE_ID -> {
                checkLength(TradeDecoder.makerFeeAssetIdEncodingOffset(), length);
                onTrade(trade.wrap(buffer, body, blockLength, version));
            }
            case AssetDefinedDecoder.TEMPLATE_ID -> {
                checkLength(AssetDefinedDecoder.BLOCK_LENGTH, length);
                onAsset(assetDefined.wrap(buffer, body, blockLength, version));
            }
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                checkLength(InstrumentDefinedDecoder.referencePriceTicksEncodingOffset(), length);
                onInstrument(instrumentDefined.wrap(buffer, body, blockLength, version));
            }
            case InstrumentStateChangedDecoder.TEMPLATE_ID -> {
                checkLength(InstrumentStateChangedDecoder.BLOCK_LENGTH, length);
                stateChanged.wrap(buffer, body, blockLength, version);
                change(stateChanged.instrumentId(), instrument -> instrument.withState(stateChanged.state()));
            }
            case InstrumentChangedDecoder.TEMPLATE_ID -> {
                checkLength(InstrumentChangedDecoder.BLOCK_LENGTH, length);
                instrumentChanged.wrap(buffer, body, blockLength, version);
                change(instrumentChanged.instrumentId(), instrument -> instrument.withChange(instrumentChanged));
            }
            case MaxPriceChangedDecoder.TEMPLATE_ID -> {
                checkLength(MaxPriceChangedDecoder.BLOCK_LENGTH, length);
                onMaxPrice(maxPriceChanged.wrap(buffer, body, blockLength, version));
            }
            case AuctionIndicatedDecoder.TEMPLATE_ID -> {
                checkLength(AuctionIndicatedDecoder.BLOCK_LENGTH, length);
                auctionIndicated.wrap(buffer, body, blockLength, version);
                change(auctionIndicated.instrumentId(), instrument -> instrument.withAuction(auctionIndicated));
            }
            case FeeRatesChangedDecoder.TEMPLATE_ID -> {
                checkLength(FeeRatesChangedDecoder.BLOCK_LENGTH, length);
                feeRatesChanged.wrap(buffer, body, blockLength, version);
                if (feeRatesChanged.feeTier() == 0) {
                    change(feeRatesChanged.instrumentId(),
                        instrument -> instrument.withFees(feeRatesChanged.makerFeePpm(), feeRatesChanged.takerFeePpm()));
                }
            }
            case AssetRemovedDecoder.TEMPLATE_ID, InstrumentRemovedDecoder.TEMPLATE_ID -> onRemoved(buffer, offset, length);
            default -> {
                // Events of orders, balances and accounts are private.
                if (isInSnapshot) {
                    applySnapshot(templateId, buffer, body, length);
                }
            }
        }
    }

    /** A view that has seen all events ignores a market snapshot; a view that waits for one starts with it. */
    private void applySnapshot(final int templateId, final DirectBuffer buffer, final int body, final int length) {
        final int version = messageHeader.version();
        final int blockLength = messageHeader.blockLength();
        switch (templateId) {
            case MarketSnapshotAssetDecoder.TEMPLATE_ID -> {
                checkLength(MarketSnapshotAssetDecoder.BLOCK_LENGTH, length);
                snapshotAsset.wrap(buffer, body, blockLength, version);
                restore(new Asset(snapshotAsset.assetId(),
                    PackedAscii.unpack(snapshotAsset.symbol().word0(), snapshotAsset.symbol().word1()),
                    snapshotAsset.decimals()));
            }
            case MarketSnapshotInstrumentDecoder.TEMPLATE_ID -> {
                checkLength(MarketSnapshotInstrumentDecoder.BLOCK_LENGTH, length);
                restoreInstrument(snapshotInstrument.wrap(buffer, body, blockLength, version));
            }
            case MarketSnapshotLevelDecoder.TEMPLATE_ID -> {
                checkLength(MarketSnapshotLevelDecoder.BLOCK_LENGTH, length);
                snapshotLevel.wrap(buffer, body, blockLength, version);
                market(snapshotLevel.instrumentId()).restoreLevel(
                    known(snapshotLevel.side()), snapshotLevel.priceTicks(), snapshotLevel.quantityLots());
            }
            case MarketSnapshotBeginDecoder.TEMPLATE_ID, MarketSnapshotOrderDecoder.TEMPLATE_ID -> {
                // The view needs neither the counts nor single orders.
            }
            case MarketSnapshotEndDecoder.TEMPLATE_ID -> isInSnapshot = false;
            default -> throw new InconsistentEventsException(
                "event template=" + templateId + " within a market snapshot, after " + applied);
        }
    }

    private void onBookDelta(final BookDeltaDecoder delta) {
        onLevel(delta.instrumentId(), delta.updateId(), delta.side(), delta.priceTicks(), delta.quantityLots());
    }

    private void onLevel(final int instrumentId, final long updateId, final Side side, final long priceTicks, final long lots) {
        if (!isInLaterPiece(instrumentId)) {
            market(instrumentId).onBookDelta(updateId, known(side), priceTicks, lots);
        }
    }

    private void change(final int instrumentId, final UnaryOperator<Instrument> change) {
        if (!isInLaterPiece(instrumentId)) {
            final PublicMarket market = market(instrumentId);
            market.instrument(change.apply(market.instrument()));
        }
    }

    private boolean isInLaterPiece(final int instrumentId) {
        return pieces.lacksDefinitions() && !markets.containsKey(instrumentId);
    }

    private void restoreInstrument(final MarketSnapshotInstrumentDecoder event) {
        restore(Instrument.ofSnapshot(event, asset(event.baseAssetId()), asset(event.quoteAssetId()))).restored(event.updateId());
    }

    private void onTrade(final TradeDecoder event) {
        final int id = event.instrumentId();
        final PublicMarket market = isInLaterPiece(id) ? earlyMarket(id) : market(id);
        market.onTrade(new PublicTrade(event.tradeId(), engineTimeMs,
            known(event.takerSide()) == Side.SELL, event.priceTicks(), event.quantityLots(), event.quoteAmount()));
    }

    private PublicMarket earlyMarket(final int instrumentId) {
        final PublicMarket market = earlyMarkets.computeIfAbsent(instrumentId, absent -> new PublicMarket(null));
        market.onMinute(MinuteBars.minute(engineTimeMs));
        market.clearChanges();
        return market;
    }

    private void onMaxPrice(final MaxPriceChangedDecoder event) {
        change(event.instrumentId(), instrument -> instrument.withMaxPrice(event.maxPriceTicks()));
    }

    private void onAsset(final AssetDefinedDecoder event) {
        final Asset asset = new Asset(
            event.assetId(), PackedAscii.unpack(event.symbol().word0(), event.symbol().word1()), event.decimals());
        assets.put(asset.assetId(), asset);
        newAssets.add(asset);
    }

    private void onRemoved(final DirectBuffer buffer, final int offset, final int length) {
        if (messageHeader.templateId() == AssetRemovedDecoder.TEMPLATE_ID) {
            checkLength(AssetRemovedDecoder.BLOCK_LENGTH, length);
            final int id = new AssetRemovedDecoder().wrapAndApplyHeader(buffer, offset, messageHeader).assetId();
            if (pieces.lacksDefinitions()) {
                assets.remove(id);
                return;
            }
            final Asset asset = asset(id);
            assets.remove(asset.assetId());
            newAssets.remove(asset);
            removedAssetIds.add(asset.assetId());
        } else {
            checkLength(InstrumentRemovedDecoder.BLOCK_LENGTH, length);
            final int id = new InstrumentRemovedDecoder().wrapAndApplyHeader(buffer, offset, messageHeader).instrumentId();
            if (isInLaterPiece(id)) {
                return;
            }
            removedSymbols.add(market(id).symbol());
            markets.remove(id);
        }
    }

    private void onInstrument(final InstrumentDefinedDecoder event) {
        if (isInLaterPiece(event.instrumentId())) {
            return;
        }
        final Instrument instrument = Instrument.of(event, asset(event.baseAssetId()), asset(event.quoteAssetId()));
        final PublicMarket known = markets.get(instrument.instrumentId());
        if (known == null) {
            markets.put(instrument.instrumentId(), new PublicMarket(instrument));
        } else {
            known.instrument(instrument);
        }
    }

    private Asset asset(final int assetId) {
        final Asset asset = assets.get(assetId);
        if (asset == null) {
            throw new InconsistentEventsException("unknown assetId=" + assetId + " after event " + applied);
        }
        return asset;
    }

    private PublicMarket market(final int instrumentId) {
        final PublicMarket market = markets.get(instrumentId);
        if (market == null) {
            throw new InconsistentEventsException("unknown instrumentId=" + instrumentId + " after event " + applied);
        }
        return market;
    }

    private Side known(final Side side) {
        if (side != Side.BUY && side != Side.SELL) {
            throw new InconsistentEventsException("side=" + side + " after event " + applied);
        }
        return side;
    }

    private void checkLength(final int expected, final int length) {
        final int blockLength = messageHeader.blockLength();
        if (blockLength < expected || length < MessageHeaderDecoder.ENCODED_LENGTH + blockLength) {
            throw new InconsistentEventsException("event template=" + messageHeader.templateId() + " has a block of " +
                blockLength + " bytes in a frame of " + length + ", expected at least " + expected + ", after " + applied);
        }
    }
}
