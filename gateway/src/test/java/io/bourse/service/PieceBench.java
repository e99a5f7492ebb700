package io.bourse.service;

import io.aeron.DirectBufferVector;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.BufferClaim;
import io.bourse.client.MarketLoader;
import io.bourse.client.MarketPiece;
import io.bourse.client.PieceRequester;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RecordKind;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.StateVisitor;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;
import io.bourse.engine.oracle.RandomCommands;
import io.bourse.schema.MarketPieceDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The engine and its publishers without Aeron, and readers whose events, queries and replies a test can delay or lose. */
public final class PieceBench {
    /** An open order, taken from the records of the state. */
    public record OpenOrder(long orderId, long key, long shownLots) {
    }

    private static final long STEP_NS = 100_000_000;
    private static final int LOSS_ODDS = 20;

    public final Engine engine;
    public final Random random;

    private final List<Reader> readers = new ArrayList<>();
    private final List<UnsafeBuffer> frames = new ArrayList<>();
    private final EventPacketReader packet = new EventPacketReader();
    private final Egress egress = new Egress(null);
    private final CommandHeader header = new CommandHeader();
    private final EventFrames events;
    private final RandomCommands commands;
    private final PrincipalMessages messages;

    private PieceBench(final long seed, final RuleLevel level, final boolean isFuzzed) {
        random = new Random(seed);
        events = new EventFrames(new EventStream(null) {
            @Override
            void append(
                final DirectBuffer buffer, final int length, final int count, final long sequence, final long epoch,
                final int hash) {
                packet.wrap(buffer, 0, length);
                while (packet.next()) {
                    frames.add(copy(packet.frame(), 0, packet.length()));
                }
            }
        }, egress);
        commands = isFuzzed ? new RandomCommands(seed, new EventPublisher(events)) : null;
        engine = isFuzzed ? commands.engine() : new Engine(EngineLimits.defaults(), new EventPublisher(events), level);
        engine.raiseRuleLevel(level);
        events.engine(engine);
        events.onLogEntry(1);
        messages = new PrincipalMessages(engine, events, null, egress, new HousekeepingView());
    }

    /** An engine for {@link #fuzz}, which has executed its first command. */
    public static PieceBench fuzzed(final long seed) {
        final PieceBench bench = new PieceBench(seed, RuleLevel.newest(), true);
        bench.fuzz();
        return bench;
    }

    /** An engine with empty markets, and one account that may have any number of orders. */
    public static PieceBench withMarkets(final long seed, final RuleLevel level, final int marketCount) {
        final PieceBench bench = new PieceBench(seed, level, false);
        final Engine engine = bench.engine;
        bench.execute(header -> engine.gatewayLogon(header, 1));
        bench.operate(header -> engine.accounts().createAccount(header, 1, 1, 0));
        bench.operate(header -> engine.markets().setLimit(header, Limit.OPEN_ORDERS_PER_ACCOUNT.code(), 1_000_000));
        for (final int assetId : List.of(1, 2)) {
            bench.operate(header -> engine.markets().defineAsset(header, 'A' + assetId, 0, 0));
            bench.execute(header -> engine.accounts().deposit(header, assetId, 1L << 44, 1, assetId));
        }
        final InstrumentDefinition market = new InstrumentDefinition();
        market.tickQuoteUnits = 1;
        market.lotBaseUnits = 1;
        market.minQuantityLots = 1;
        market.maxQuantityLots = 1_000;
        market.maxPriceTicks = 100_000_000;
        market.maxNotional = Long.MAX_VALUE;
        market.baseAssetId = 1;
        market.quoteAssetId = 2;
        market.initialState = InstrumentState.TRADING.code();
        for (int i = 0; i < marketCount; i++) {
            market.symbol0 = 'A' + i;
            bench.operate(header -> engine.markets().defineInstrument(header, market));
        }
        return bench;
    }

    /** Executes the next command of the engine's fuzzer. */
    public void fuzz() {
        execute(_ -> commands.executeNext());
    }

    /** Executes a command of the operator. */
    public void operate(final Consumer<CommandHeader> command) {
        execute(next -> {
            next.accountId = 0;
            command.accept(next);
        });
    }

    /** Executes a command of the first account. */
    public void execute(final Consumer<CommandHeader> command) {
        header.gatewayId = 1;
        header.accountId = 1;
        header.timestampNs++;
        header.inSequence = engine.lastInSequence(1) + 1;
        events.begin(0);
        command.accept(header);
        events.end();
    }

    /** Enters a limit order, or a stop with that limit. A negative key is the price of a bid. */
    public void order(final int instrumentId, final long key, final long lots, final long displayLots, final long stopTicks) {
        final OrderRequest request = new OrderRequest();
        request.instrumentId = instrumentId;
        request.side = (key < 0 ? Side.BUY : Side.SELL).code();
        request.orderType = (stopTicks == 0 ? OrderType.LIMIT : OrderType.STOP_LOSS_LIMIT).code();
        request.timeInForce = TimeInForce.GTC.code();
        request.priceTicks = Math.abs(key);
        request.quantityLots = lots;
        request.displayLots = displayLots;
        request.stopPriceTicks = stopTicks;
        execute(next -> engine.newOrder(next, request));
    }

    public int eventCount() {
        return frames.size();
    }

    /** The open orders of an instrument. The resting ones come first, by key and priority. */
    public List<OpenOrder> openOrders(final int instrumentId) {
        final List<Map<String, Long>> records = new ArrayList<>();
        engine.accept(new StateVisitor() {
            private Map<String, Long> fields;

            @Override
            public void record(final RecordKind kind) {
                fields = new HashMap<>();
                if (kind == RecordKind.ORDER) {
                    records.add(fields);
                }
            }

            @Override
            public void field(final String name, final long value) {
                fields.put(name, value);
            }
        });
        return records.stream().filter(it -> it.get("instrumentId") == instrumentId).map(it -> new OpenOrder(it.get("orderId"),
            it.get("side") == Side.BUY.code() ? -it.get("priceTicks") : it.get("priceTicks"),
            it.get("place") == 0 ? it.get("remainingLots") - it.get("hiddenLots") : 0)).toList();
    }

    /** The displayed quantity by key. */
    public Map<Long, Long> levels(final int instrumentId) {
        final Map<Long, Long> levels = new TreeMap<>();
        openOrders(instrumentId).stream().filter(it -> it.shownLots > 0)
            .forEach(it -> levels.merge(it.key, it.shownLots, Long::sum));
        return levels;
    }

    /** Connects a loader, which joins the stream at its newest event. */
    public Reader connect(final MarketLoader loader, final Consumer<DirectBuffer> listener, final int entriesMax) {
        final Reader reader = new Reader(loader, listener, entriesMax);
        readers.add(reader);
        egress.subscribe(reader, 0);
        return reader;
    }

    private static UnsafeBuffer copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    /** A process and its session. */
    public final class Reader implements ClientSession {
        /** All pieces that the engine has sent to it. */
        public final List<MarketPiece> pieces = new ArrayList<>();

        private final long id = readers.size();
        private final Queue<UnsafeBuffer> queries = new ArrayDeque<>();
        private final Queue<MarketPiece> replies = new ArrayDeque<>();
        private final Consumer<DirectBuffer> listener;
        private final PieceRequester requester;
        private int takenCount = frames.size() - 1;
        private long nowNs;

        private Reader(final MarketLoader loader, final Consumer<DirectBuffer> listener, final int entriesMax) {
            this.listener = listener;
            requester = new PieceRequester(entriesMax);
            requester.add(loader);
        }

        /** Takes one random step. A lost query or reply is what a failover leaves behind. */
        public void stumble() {
            switch (random.nextInt(4)) {
                case 0 -> ask();
                case 1 -> respond();
                case 2 -> takeReplies();
                default -> takeEvents(random.nextInt(60));
            }
            if (random.nextInt(LOSS_ODDS) == 0) {
                (random.nextBoolean() ? queries : replies).clear();
            }
        }

        /** Gets the next piece and all events. */
        public void roundTrip() {
            ask();
            respond();
            takeReplies();
            takeEvents(frames.size());
        }

        public void ask() {
            nowNs += STEP_NS;
            requester.poll((message, offset, length) -> queries.add(copy(message, offset, length)), nowNs);
        }

        public void takeEvents(final int limit) {
            for (int i = 0; i < limit && takenCount < frames.size(); i++) {
                final UnsafeBuffer frame = frames.get(takenCount);
                takenCount++;
                listener.accept(frame);
                requester.onEvent(EventFrame.eventSequence(frame, 0));
            }
        }

        private void respond() {
            queries.forEach(query -> messages.onMessage(this, 0, query, 0, query.capacity()));
            queries.clear();
        }

        private void takeReplies() {
            replies.forEach(requester::onPiece);
            replies.clear();
        }

        @Override
        public long offer(final DirectBuffer buffer, final int offset, final int length) {
            if (EventFrame.templateId(buffer, offset) == MarketPieceDecoder.TEMPLATE_ID) {
                pieces.add(MarketPiece.of(copy(buffer, offset, length), 0));
                replies.add(pieces.getLast());
            }
            return 1;
        }

        @Override
        public long id() {
            return id;
        }

        @Override
        public byte[] encodedPrincipal() {
            return new byte[] {'g', 'w', '-', '1'};
        }

        @Override
        public void close() {
            egress.unsubscribe(this);
        }

        @Override
        public boolean isClosing() {
            return false;
        }

        @Override
        public int responseStreamId() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String responseChannel() {
            throw new UnsupportedOperationException();
        }

        @Override
        public long offer(final DirectBufferVector[] vectors) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long tryClaim(final int length, final BufferClaim claim) {
            throw new UnsupportedOperationException();
        }
    }
}
