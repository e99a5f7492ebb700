package io.bourse.simulator.client;

import io.bourse.client.trading.Query;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.TrueAccount;
import io.bourse.simulator.truth.TrueOrder;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.OpenOrderDecoder;
import io.bourse.trading.QueryDoneDecoder;
import quickfix.field.BidPx;
import quickfix.field.ClOrdID;
import quickfix.field.ExecType;
import quickfix.field.MsgType;
import quickfix.field.SecurityStatusReqID;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A market maker with an old and large account. It goes through each protocol once, and checks that its logons, reports and
 * cancels cost no more steps or time than they would on a new account, and that its streams have a defined beginning.
 */
public final class Veteran extends ModelClient {
    /** A logon needs up to a dozen steps. The account has more pages of open orders than this, and far more packets. */
    private static final int STEPS_MAX = 20;
    private static final long PROMPT_NS_MAX = TimeUnit.MILLISECONDS.toNanos(900);
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    /** A FIX gateway has stored the confirmation of a report within this time. */
    private static final long CONFIRMATION_NS = TimeUnit.SECONDS.toNanos(7);
    /** These queries use the budget of a FIX connection for two and a half seconds. */
    private static final int FLOOD_COUNT = 1_250;
    private static final int COMBINED_STREAM_COUNT = 3;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Set<String> filledNames = new HashSet<>();
    private final Past past;
    private final TrueAccount account;
    private final FixInitiator fix;
    private boolean isDone;

    /** What others do to the account and the exchange. The calls block. */
    public interface Past {
        /** Makes the account old and large. */
        void grow();

        /** Fills one of its oldest orders, and returns the client order id. */
        String fillOldOrder();

        /** Begins to change its orders all the time, until they are cancelled. */
        void beginChanges();

        void cancelAll();

        /** The steps that all gateways have taken so far. */
        long stepCount();
    }

    /** Creates the client. */
    public Veteran(final Customer customer, final Surroundings world, final Past past) {
        super("veteran", customer, world);
        this.past = past;
        account = world.truth().account(customer.accountId());
        fix = new FixInitiator(this, new Application(), "veteran", true);
    }

    @Override
    public void start() {
        host.threads().start(() -> {
            past.grow();
            Stream.<Runnable>of(this::reconnectByFix, this::cancelQuotes, this::quoteOffTheTick, this::followBinanceStream,
                    this::resumeAndListByBinary, this::combineStreams)
                .takeWhile(_ -> !scheduler.trace().hasViolations()).forEach(Runnable::run);
            fix.disconnect("it is done");
            past.cancelAll();
            isDone = true;
        });
    }

    /** Whether it has gone through all protocols, and has left no order. */
    public boolean isDone() {
        return isDone;
    }

    @Override
    Optional<String> unfinished() {
        return isDone ? Optional.empty() : Optional.of("has not finished");
    }

    private void reconnectByFix() {
        await("a FIX logon", fix::isLoggedOn);
        final long confirmedNs = scheduler.nowNs() + CONFIRMATION_NS;
        await("a pause", () -> scheduler.nowNs() >= confirmedNs);
        fix.disconnect("it goes away");
        final String name = past.fillOldOrder();
        host.sleep(TimeUnit.SECONDS.toNanos(1));
        expectPromptly("the fill that it has missed in FIX", () -> filledNames.contains(name));
    }

    private void cancelQuotes() {
        fix.send(FixRequests.protection("limits", new Request.Protect(100, 0)));
        quote();
        fix.send(FixRequests.quoteCancel("alone", Market.SOL_USDC));
        expectPromptly("the effect of a QuoteCancel", () -> quotedPrices().isEmpty());

        quote();
        for (int i = 0; i < FLOOD_COUNT; i++) {
            fix.send(new FixMessage(MsgType.SECURITY_STATUS_REQUEST).with(SecurityStatusReqID.FIELD, i)
                .with(Symbol.FIELD, Market.SOL_USDC).with(SubscriptionRequestType.FIELD, 0));
        }
        fix.send(FixRequests.massStatus("all"));
        fix.send(FixRequests.quoteCancel("throttled", Market.SOL_USDC));
        await("the effect of a cancel beyond its rate limit", PROMPT_NS_MAX, () -> quotedPrices().isEmpty());
    }

    private void quoteOffTheTick() {
        quote();
        final FixMessage quote = FixRequests.quote("bad", new Request.Quote(Market.SOL_USDC, 900, 1_050, 1));
        quote.fields().replaceAll(field -> field.tag() == BidPx.FIELD ? new FixMessage.Entry(BidPx.FIELD, "9.005") : field);
        fix.send(quote);
        await("the end of its old quote beside a bad price", PROMPT_NS_MAX, () -> quotedPrices().equals(List.of(1_050L)));
    }

    private void quote() {
        fix.send(FixRequests.quote(world.workload().nextId(), new Request.Quote(Market.SOL_USDC, 950, 1_100, 1)));
        await("its quote", () -> quotedPrices().size() == 2);
    }

    private void followBinanceStream() {
        try (Line line = new Line(this)) {
            final String listenKey = listenKey(line);
            final long firstStep = past.stepCount();
            // While the response travels, the gateway goes on reading the open orders in the background.
            try (HttpConnection socket = HttpConnection.webSocket(
                world, witness, "/ws/" + listenKey, () -> checkSteps("the handshake of a user stream", firstStep))) {
                final String name = past.fillOldOrder();
                JsonNode event = socket.receive(PROMPT_NS_MAX);
                while (event != null && !name.equals(WebClient.text(event, "c"))) {
                    event = socket.receive(PROMPT_NS_MAX);
                }
                if (event == null) {
                    witness.fail("has not received a fill that came after the handshake of its user stream");
                }
            }
        } catch (final IOException lost) {
            witness.fail("has lost its user stream: " + lost.getMessage());
        }
    }

    private void resumeAndListByBinary() {
        // The user stream has read the open orders in the background, and those steps must not count for this logon.
        host.sleep(PROMPT_NS_MAX);
        final long nextReport = account.newestReport() + 1;
        final String name = past.fillOldOrder();
        final List<String> gateways = List.of("127.0.0.1:" + (world.anyHttpPort() + Surroundings.BINARY_OFFSET));
        final BinaryListener listener = new BinaryListener();
        try (TradingClient client = new TradingClient(
            new TradingClientConfiguration(gateways, customer.apiKey(), customer.apiSecret(), 2, nextReport))) {
            expectPromptly("the fill that it has missed in the binary protocol", () -> {
                client.poll(listener);
                return name.equals(listener.filledName);
            });
            past.beginChanges();
            client.query(Query.OPEN_ORDERS);
            await("its open orders", () -> {
                client.poll(listener);
                return listener.isListed;
            });
        }
    }

    /** Its orders are still changing, so updates of the market arrive while the handshake waits for its user stream. */
    private void combineStreams() {
        try (Line line = new Line(this)) {
            final String path = "/stream?streams=ethusdc@depth/" + listenKey(line);
            for (int i = 0; i < COMBINED_STREAM_COUNT; i++) {
                try (HttpConnection socket = HttpConnection.webSocket(world, witness, path)) {
                    if (socket.receive(PROMPT_NS_MAX) == null) {
                        witness.fail("has received nothing on its combined stream");
                    }
                }
            }
        } catch (final IOException lost) {
            witness.fail("has lost its combined stream: " + lost.getMessage());
        }
    }

    private static String listenKey(final Line line) throws IOException {
        return WebClient.bodyOf(line.keyed("POST", "/api/v3/userDataStream")).get("listenKey").asString();
    }

    private List<Long> quotedPrices() {
        return account.openOrders().values().stream().filter(TrueOrder::isQuote).map(it -> it.now().number(Fact.PRICE)).toList();
    }

    private void expectPromptly(final String what, final BooleanSupplier hasHappened) {
        final long firstStep = past.stepCount();
        await(what, PROMPT_NS_MAX, hasHappened);
        checkSteps(what, firstStep);
    }

    private void checkSteps(final String what, final long firstStep) {
        final long stepCount = past.stepCount() - firstStep;
        if (stepCount > STEPS_MAX) {
            witness.fail("has waited " + stepCount + " steps for " + what + ", where " + STEPS_MAX + " are enough");
        }
    }

    private void await(final String what, final BooleanSupplier hasHappened) {
        await(what, PATIENCE_NS, hasHappened);
    }

    private void await(final String what, final long limitNs, final BooleanSupplier hasHappened) {
        final long deadlineNs = scheduler.nowNs() + limitNs;
        while (!hasHappened.getAsBoolean()) {
            if (scheduler.nowNs() > deadlineNs) {
                witness.fail("has waited " + TimeUnit.NANOSECONDS.toMillis(limitNs) + " ms in vain for " + what);
                return;
            }
            if (!fix.poll()) {
                host.park(limitNs == PATIENCE_NS ? 10 * POLL_NS : POLL_NS);
            }
        }
    }

    private final class BinaryListener implements TradingListener {
        private final Map<Long, Long> listedPrices = new TreeMap<>();
        private String filledName;
        private boolean isListed;

        @Override
        public void onFill(final FillDecoder report) {
            filledName = BinaryReports.text(report.clientOrderId());
        }

        @Override
        public void onOpenOrder(final OpenOrderDecoder order) {
            listedPrices.put(order.orderId(), order.price());
        }

        @Override
        public void onQueryDone(final Query query, final QueryDoneDecoder response) {
            final Map<Long, Long> truePrices = new TreeMap<>();
            for (long number = 1; number <= response.newestReport(); number++) {
                final Facts order = account.report(number).facts();
                if (order.has(Fact.ORDER_ID)) {
                    truePrices.compute(order.number(Fact.ORDER_ID), (_, _) -> order.isOpen() ? order.number(Fact.PRICE) : null);
                }
            }
            if (!listedPrices.equals(truePrices)) {
                witness.fail("has received a list of open orders that is not the one after report " + response.newestReport());
            }
            isListed = true;
        }
    }

    private final class Application implements FixInitiator.Application {
        @Override
        public void onLogon() {
            witness.note("is logged on");
        }

        @Override
        public void onInterrupted() {
            witness.note("has no FIX session");
        }

        @Override
        public long onSentAway(final long statedNs) {
            return scheduler.nowNs();
        }

        @Override
        public void onMessage(final FixMessage message) {
            if (String.valueOf(ExecType.TRADE).equals(message.text(ExecType.FIELD))) {
                filledNames.add(message.text(ClOrdID.FIELD));
            }
        }
    }
}
