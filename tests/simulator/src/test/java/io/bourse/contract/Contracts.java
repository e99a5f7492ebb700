package io.bourse.contract;

import io.bourse.client.LogSession;
import io.bourse.client.MemberEvents;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.marketdata.MarketTopic;
import io.bourse.media.Core;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.schema.BalancesReplyDecoder;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderType;
import io.bourse.schema.QueryBalancesEncoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.service.EventPosition;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * What the exchange relies on in each part that the simulator replaces. Every contract asserts that, and returns what it has
 * observed beyond it, which must be the same for the real part and its stand-in. The simulator redirects the calls of this
 * package like those of the exchange.
 */
public final class Contracts implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final String SYMBOL = "AAA_QQQ";

    private final Rig rig;
    private final ClusterAgent agent;
    private final ClusterRequests cluster;
    private final long buyer;
    private final long seller;

    private Contracts(final Rig rig) throws Exception {
        this.rig = rig;
        agent = new ClusterAgent(Rig.GATEWAY_ID, rig.transport(), PATIENCE_NS, Core.SHARED);
        agent.start();
        cluster = agent.requests();
        ok(cluster.operator().defineAsset("QQQ", 6));
        ok(cluster.operator().defineAsset("AAA", 6));
        ok(cluster.operator().defineInstrument(new OperatorRequests.InstrumentDefinition(SYMBOL, 2, 1, 10_000, 1_000, 1, 1_000,
            10_000, 0, 1_000_000_000, 0, 0, 0, InstrumentState.TRADING, OperatorRequests.PriceBand.NONE)));
        buyer = account();
        seller = account();
    }

    /** Runs all contracts, and returns their observations by name. */
    public static Map<String, List<String>> observe(final Rig rig) throws Exception {
        final Map<String, List<String>> observed = new TreeMap<>();
        observed.put("time", time());
        observed.put("sockets", sockets(rig));
        try (Contracts contracts = new Contracts(rig)) {
            observed.put("log", contracts.log());
            observed.put("stores", contracts.stores());
            observed.put("recordings", contracts.recordings());
            observed.put("restart", contracts.restart());
        }
        return observed;
    }

    @Override
    public void close() {
        agent.close();
    }

    private static List<String> time() throws Exception {
        final long beginNs = System.nanoTime();
        final LongSupplier clockMs = System::currentTimeMillis;
        final long beginMs = clockMs.getAsLong();
        Thread.sleep(20);
        assertFalse(new Semaphore(0).tryAcquire(20, TimeUnit.MILLISECONDS));
        assertThrows(TimeoutException.class, () -> new CompletableFuture<>().get(20, TimeUnit.MILLISECONDS));
        assertEquals("late", new CompletableFuture<>().completeOnTimeout("late", 20, TimeUnit.MILLISECONDS).join());
        assertTrue(System.nanoTime() - beginNs >= TimeUnit.MILLISECONDS.toNanos(80), "no wait ends early");
        assertTrue(Instant.now().toEpochMilli() - beginMs >= 79, "the wall clock runs too");
        assertNotEquals(UUID.randomUUID(), UUID.randomUUID());

        final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().factory());
        final List<String> ticks = new CopyOnWriteArrayList<>();
        timer.scheduleWithFixedDelay(() -> {
            ticks.add("tick");
            if (ticks.size() == 3) {
                timer.shutdown();
            }
        }, 0, 5, TimeUnit.MILLISECONDS);
        await(timer::isShutdown);
        Thread.sleep(20);
        ticks.add(new CompletableFuture<>().orTimeout(1, TimeUnit.MILLISECONDS).handle((any, failure) -> "" + failure).join());
        return ticks;
    }

    /** An echo server on Netty, and a non-blocking client of the JDK that sends more than any window holds. */
    private static List<String> sockets(final Rig rig) throws Exception {
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), rig.freePort());
        assertThrows(ConnectException.class, () -> connect(address));
        final EventLoops loops = rig.eventLoops();
        final Echo echo = new Echo();
        try (ListeningPort port = new ListeningPort(loops, address, "--contract-port", echo)) {
            assertEquals(address.getPort(), port.number());
            final byte[] bytes = new byte[300_000];
            new SecureRandom().nextBytes(bytes);
            final ByteBuffer sent = ByteBuffer.wrap(bytes);
            final ByteBuffer received = ByteBuffer.allocate(bytes.length);
            try (SocketChannel client = connect(address)) {
                assertEquals(0, client.read(received), "a read does not block");
                await(() -> client.write(sent) + client.read(received) >= 0 && !received.hasRemaining());
            }
            assertArrayEquals(bytes, received.array());
            await(() -> echo.events.size() == 2);
            try (SocketChannel client = connect(address)) {
                client.write(ByteBuffer.allocate(1));
                await(() -> client.read(ByteBuffer.allocate(1)) == 1);
                loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
                await(() -> client.read(ByteBuffer.allocate(1)) < 0);
            }
        }
        return echo.events;
    }

    /** Entries of a session are executed in order, and their egress comes in order with the time of the log. */
    private List<String> log() throws Exception {
        final List<String> replies = new ArrayList<>();
        final List<Long> timesNs = new ArrayList<>();
        try (LogSession session = rig.transport().connect((id, timeNs, buffer, offset, length, header) -> {
            replies.add("reply " +
                new BalancesReplyDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).correlationId());
            timesNs.add(timeNs);
        }, PATIENCE_NS)) {
            await(session::pollConnect);
            assertEquals(agent.leader().orElseThrow(), session.leader());
            final UnsafeBuffer query = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + 64]);
            for (int i = 1; i <= 5; i++) {
                final QueryBalancesEncoder encoder = new QueryBalancesEncoder();
                encoder.wrapAndApplyHeader(query, 0, new MessageHeaderEncoder()).header().correlationId(i).accountId(buyer)
                    .gatewayId(Rig.GATEWAY_ID);
                await(() -> session.offer(query, 0, encoder.limit()));
            }
            await(() -> session.pollEgress() >= 0 && replies.size() == 5);
            assertFalse(session.isClosed());
        }
        assertEquals(timesNs.stream().sorted().toList(), timesNs);
        assertTrue(Math.abs(TimeUnit.NANOSECONDS.toMillis(timesNs.getLast()) - System.currentTimeMillis()) < 60_000);
        return replies;
    }

    /** Orders in every state, read back from both stores. */
    private List<String> stores() throws Exception {
        final List<String> updates = new CopyOnWriteArrayList<>();
        rig.marketData().subscribe((stream, data) -> updates.add(stream));
        await(() -> rig.marketData().isSubscribed() && updates.contains(MarketDataReader.RECONNECT));
        final long resting = ok(cluster.newOrder(seller, 1, Side.SELL, limit("first", 100, 30))).subjectId();
        await(() -> updates.contains("depth." + SYMBOL));
        final List<String> firstVersion = bookVersion();
        assertEquals(firstVersion, bookVersion());
        ok(cluster.newOrder(buyer, 1, Side.BUY, limit("filled", 100, 10)));
        ok(cluster.newOrder(buyer, 1, Side.BUY,
            order("amount", OrderType.MARKET, TimeInForce.IOC, 0, 0, 3_000, SelfTradePrevention.NONE)));
        ok(cluster.amendAndRenameOrder(seller, resting, 101, 25, "second"));
        ok(cluster.amendAndRenameOrder(seller, resting, 101, 24, "third"));
        ok(cluster.newOrder(seller, 1, Side.BUY,
            order("self", OrderType.LIMIT, TimeInForce.GTC, 101, 2, 0, SelfTradePrevention.DECREMENT)));
        ok(cluster.newOrder(buyer, 1, Side.BUY, limit("cancelled", 90, 5)));
        ok(cluster.cancelOrder(buyer, 0, "cancelled"));
        final Outcome last = ok(cluster.newOrderList(buyer, 1, OrderListType.OTO, "list", List.of(
            new ClusterRequests.ListedOrder(Side.BUY, limit("working", 95, 4)),
            new ClusterRequests.ListedOrder(Side.SELL, limit("pending", 120, 4)))));
        await(() -> rig.orders().appliedEventSequence() >= last.eventSequence());
        await(() -> rig.marketData().appliedEventSequence() >= last.eventSequence());
        await(() -> updates.containsAll(List.of("trade." + SYMBOL, "depth." + SYMBOL)));
        assertNotEquals(firstVersion, bookVersion());

        final List<String> observed = new ArrayList<>();
        for (final String id : List.of("first", "second", "third", "filled", "amount", "self", "cancelled", "pending", "none")) {
            Stream.of(buyer, seller)
                .forEach(account -> observed.add(id + rig.orders().find(account, 0, id).map(Contracts::text)));
        }
        observed.add(text(rig.orders().find(seller, resting, "").orElseThrow()));
        assertEquals(Optional.empty(), rig.orders().find(buyer, resting, ""), "the order of another account");
        final var list = rig.orders().list(buyer, 0, "list").orElseThrow();
        assertEquals(List.of(list), rig.orders().lists(buyer, List.of(list.orderListId())));
        observed.add(list.type() + list.orders().stream().map(Contracts::text).toList());
        observed.addAll(List.of(rig.marketData().depth(SYMBOL, 10), rig.marketData().depth(SYMBOL, 10, 95, 0),
            rig.marketData().assets().toString(), rig.marketData().instruments().toString()));
        return observed;
    }

    private List<String> bookVersion() {
        return rig.marketData().versions(List.of(new MarketTopic(MarketTopic.Kind.BOOK, SYMBOL))).join().versions();
    }

    /** A replay delivers each packet at its computed position, again if it was not taken, and then follows new ones. */
    private List<String> recordings() throws Exception {
        final List<Long> ends = replayAll();
        try (MemberEvents member = replayFrom(ends.getLast())) {
            assertEquals(MemberEvents.State.FOLLOWING, member.state());
            ok(cluster.cancelAll(buyer, 0, null, 0));
            final List<Long> offered = new ArrayList<>();
            await(() -> poll(member, (buffer, offset, length, end) -> offered.add(end) && offered.size() > 1) &&
                offered.size() > 1);
            assertEquals(offered.getFirst(), offered.get(1));
            assertEquals(offered.getLast(), member.position());
        }
        try (MemberEvents member = replayFrom(ends.getFirst() + 32)) {
            return List.of(member.state() + " " + member.isPlaceUnknown());
        }
    }

    /** Members that restart from a snapshot keep their state, and record no event twice. Meanwhile nothing responds. */
    private List<String> restart() throws Exception {
        rig.snapshot();
        ok(cluster.newOrder(buyer, 1, Side.BUY, limit("kept", 80, 1)));
        final long endPosition = replayAll().getLast();
        final long termId = agent.leader().orElseThrow().leadershipTermId();
        rig.stopMembers();
        try (LogSession session = rig.transport().connect((id, timeNs, buffer, offset, length, header) -> { }, 200_000_000);
            MemberEvents member = rig.transport().events(0, 0)) {
            assertThrows(RuntimeException.class, () -> await(session::pollConnect));
            await(() -> poll(member, null) && member.state() == MemberEvents.State.FAILED);
        }
        rig.startMembers();
        final ClusterRequests.OrderPage open = cluster.openOrders(buyer, 0, 0).join();
        assertTrue(agent.leader().orElseThrow().leadershipTermId() > termId);
        assertTrue(replayAll().contains(endPosition));
        return open.orders().stream().map(order -> order.terms().clientOrderId()).toList();
    }

    /** Returns the end position of every packet. */
    private List<Long> replayAll() throws Exception {
        final List<Long> ends = new ArrayList<>(List.of(0L));
        final long[] sequence = {0};
        final long newest = cluster.stateHash().join().eventSequence();
        try (MemberEvents member = replayFrom(0)) {
            assertEquals(0, member.startPosition());
            await(() -> poll(member, (buffer, offset, length, end) -> {
                assertEquals(EventPosition.end(ends.getLast(), length, EventFrame.TERM_LENGTH), end);
                assertEquals(sequence[0] + 1, EventFrame.eventSequence(buffer, offset));
                sequence[0] = EventPacketReader.lastEventSequence(buffer, offset);
                return ends.add(end);
            }) && sequence[0] >= newest);
        }
        return ends.subList(1, ends.size());
    }

    private MemberEvents replayFrom(final long position) throws Exception {
        final MemberEvents member = rig.transport().events(agent.leader().orElseThrow().memberId(), position);
        assertEquals(MemberEvents.State.WAITING, member.state());
        await(() -> poll(member, null) && member.state() == MemberEvents.State.READY && member.endPosition() >= position);
        member.replayFrom(position, System.nanoTime());
        await(() -> poll(member, null) && member.state() != MemberEvents.State.WAITING);
        return member;
    }

    /** Returns true, so that it can begin a condition. Without a handler it takes no packets. */
    private boolean poll(final MemberEvents member, final MemberEvents.PacketHandler handler) {
        member.poll(System.nanoTime());
        if (handler != null) {
            member.pollPackets(handler, 100);
        }
        rig.transport().signal();
        return true;
    }

    private long account() {
        final long accountId = ok(cluster.createAccount(UUID.randomUUID())).subjectId();
        IntStream.of(1, 2).forEach(assetId -> ok(cluster.deposit(accountId, assetId, 1_000_000_000, UUID.randomUUID())));
        return accountId;
    }

    private static NewOrder limit(final String id, final long price, final long quantity) {
        return order(id, OrderType.LIMIT, TimeInForce.GTC, price, quantity, 0, SelfTradePrevention.NONE);
    }

    private static NewOrder order(
        final String id, final OrderType type, final TimeInForce timeInForce, final long price, final long quantity,
        final long amount, final SelfTradePrevention prevention) {
        return new NewOrder(type, timeInForce, price, quantity, amount, 0, 0, 0, 0, prevention, 0, false, id,
            NewOrder.Entry.NONE, Map.of(), Set.of());
    }

    /** A row without its account and its times, which differ between exchanges. */
    private static String text(final OrderRow row) {
        return row.toString().replaceAll("(accountId|timestampNs|updatedNs)=\\d+", "$1");
    }

    private static SocketChannel connect(final InetSocketAddress address) throws Exception {
        final SocketChannel channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.connect(address);
        await(channel::finishConnect);
        return channel;
    }

    private static Outcome ok(final CompletableFuture<Outcome> command) {
        return RequestErrors.awaitOk(command);
    }

    private static void await(final Callable<Boolean> condition) throws Exception {
        final long beginNs = System.nanoTime();
        while (!condition.call()) {
            assertTrue(System.nanoTime() - beginNs < PATIENCE_NS, "what was waited for did not happen");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    @ChannelHandler.Sharable
    private static final class Echo extends ChannelInboundHandlerAdapter {
        private final List<String> events = new CopyOnWriteArrayList<>();

        @Override
        public void channelActive(final ChannelHandlerContext context) {
            events.add("active");
        }

        @Override
        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
            context.writeAndFlush(bytes);
        }

        @Override
        public void channelInactive(final ChannelHandlerContext context) {
            events.add("inactive");
        }
    }
}
