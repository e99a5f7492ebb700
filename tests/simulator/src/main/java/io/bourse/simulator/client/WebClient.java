package io.bourse.simulator.client;

import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.Book;
import io.bourse.simulator.truth.Facts;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A retail program: two threads send requests and wait for each response, one follows the private stream, and one for each
 * market follows its book. Subclasses know the routes and field names of one API.
 */
abstract class WebClient extends ModelClient {
    private static final int REQUEST_THREADS = 2;

    private int busyCount;
    private boolean isFollowing;

    /** What a response says about its request. A lost connection and a timeout are an unknown outcome too. */
    enum Outcome { SUCCESS, FAILURE, UNKNOWN }

    /**
     * A response.
     *
     * @param code       the code of a failure, as {@code /api/v1} calls it where that is known
     * @param sentNs     when its request was sent
     * @param deadlineMs the deadline that it names for a request with an unknown outcome, or {@link Attempts#NO_DEADLINE}
     * @param asOfMs     the time of the log at which an order was unknown, or 0
     */
    record Reply(
        Outcome outcome, String code, JsonNode body, Map<String, String> headers, long sentNs, long deadlineMs, long asOfMs) {
        static Reply lost(final long sentNs) {
            return new Reply(Outcome.UNKNOWN, "", MissingNode.getInstance(), Map.of(), sentNs, Attempts.NO_DEADLINE, 0);
        }

        /** A request that a draining gateway has ended the connection on. It must not be executed. */
        static Reply notAccepted(final long sentNs) {
            return new Reply(Outcome.FAILURE, "NO_RESPONSE_IN_A_DRAIN", MissingNode.getInstance(), Map.of(), sentNs,
                Attempts.NO_DEADLINE, 0);
        }

        /** The response to one of several things that the request has asked for. */
        Reply part(final Outcome ofPart, final String partCode, final JsonNode partBody) {
            final long partDeadlineMs = partBody.path("deadline").asLong(deadlineMs);
            return new Reply(ofPart, partCode, partBody, headers, sentNs, partDeadlineMs, asOfMs);
        }

        boolean isUnknownOrder() {
            return "UNKNOWN_ORDER".equals(code);
        }
    }

    /** An update of a book, with the ids of its first and last change. */
    record Depth(long firstId, long lastId, JsonNode bids, JsonNode asks) {
    }

    WebClient(final String name, final Customer customer, final Surroundings world, final Market... markets) {
        super(name, customer, world, markets);
    }

    /** Sends a request, and finds out what became of the orders that it enters. */
    abstract void execute(Request request, Line line);

    /** Asks for an order by its client order id. */
    abstract Reply lookUp(Terms order, Line line);

    /** What a response says about an order. */
    abstract Facts facts(JsonNode order);

    /** Subscribes to the private stream, reads the present state, and returns the handler of the stream's messages. */
    abstract Consumer<JsonNode> subscribe(HttpConnection socket, Line line, List<JsonNode> early) throws IOException;

    abstract String privateStreamPath() throws IOException;

    /** Opens a subscription of the updates of a book. */
    abstract HttpConnection subscribeDepth(Market market) throws IOException;

    abstract String depthTarget(Market market);

    @Override
    public void start() {
        IntStream.range(0, REQUEST_THREADS).forEach(i -> host.threads().start(this::sendRequests));
        host.threads().start(() -> repeat("the private stream", this::followAccount));
        view.markets().forEach(market -> host.threads().start(() -> repeat("a book", () -> followBook(market))));
    }

    @Override
    Optional<String> unfinished() {
        if (busyCount > 0) {
            return Optional.of("is still finding out what became of a request");
        }
        return isFollowing ? Optional.empty() : Optional.of("has no private stream");
    }

    /** Tells the checks what a response has said about a request for an existing order. */
    void settle(final Attempts.Attempt attempt, final Facts order, final Reply reply) {
        if (reply.outcome == Outcome.FAILURE) {
            witness.onRejected(reply.code);
            attempt.onFailed(reply.code);
        }
        if (reply.isUnknownOrder()) {
            witness.onNotOpen(order, reply.sentNs);
        }
    }

    /**
     * The same for a new order. After an unknown outcome it looks the order up until that is final.
     *
     * @return false if the order was not entered although it was not rejected, so that it may be sent again
     */
    boolean settleEntry(
        final Attempts.Attempt attempt, final Terms order, final Reply reply, final long deadlineMs, final Line line) {
        if (reply.outcome == Outcome.SUCCESS) {
            attempt.onSucceeded();
            return true;
        }
        if (reply.outcome == Outcome.FAILURE) {
            witness.onRejected(reply.code);
            attempt.onFailed(reply.code);
            return true;
        }
        scheduler.trace().count("unknown outcome");
        scheduler.trace().note(order.clientOrderId, "does not know the outcome of order " + order.clientOrderId);
        while (true) {
            host.sleep(scheduler.durationNs(50, 2_000));
            final Reply found = lookUp(order, line);
            if (found.outcome == Outcome.SUCCESS) {
                witness.onOrder(facts(found.body), found.sentNs);
                attempt.onSucceeded();
                return true;
            }
            if (found.isUnknownOrder() && found.asOfMs > Math.min(deadlineMs, reply.deadlineMs)) {
                attempt.onFailed("the order is unknown after its deadline");
                return false;
            }
        }
    }

    /** Checks the order in a successful response. */
    void onOrder(final Reply reply, final JsonNode order) {
        if (reply.outcome == Outcome.SUCCESS) {
            witness.onOrder(facts(order), reply.sentNs);
        }
    }

    /** The value of a field as text; null if it is missing or null. */
    static String text(final JsonNode object, final String name) {
        return object.hasNonNull(name) ? object.get(name).asString() : null;
    }

    /** The value of a field as a number; null if it is missing or null. */
    static Long number(final JsonNode object, final String name) {
        return object.hasNonNull(name) ? object.get(name).asLong() : null;
    }

    static JsonNode bodyOf(final Reply reply) throws IOException {
        if (reply.outcome != Outcome.SUCCESS) {
            throw new IOException("the state cannot be read: " + reply.code);
        }
        return reply.body;
    }

    /** Reads the balances with {@code /api/v1}, because those of {@code /api/v3} come with fee rates from the history. */
    void readBalances(final Line line) throws IOException {
        bodyOf(line.v1("GET", "/user/balances", null))
            .forEach(it -> view.onBalance(text(it, "asset"), text(it, "available"), text(it, "locked")));
    }

    private void sendRequests() {
        final Line line = new Line(this);
        while (true) {
            dueRequest().ifPresent(request -> {
                busyCount++;
                execute(request, line);
                busyCount--;
            });
            idle();
        }
    }

    private void followAccount() throws IOException {
        try (HttpConnection socket = HttpConnection.webSocket(world, witness, privateStreamPath()); Line line = new Line(this)) {
            final List<JsonNode> early = new ArrayList<>();
            final Consumer<JsonNode> handler = subscribe(socket, line, early);
            final long followingNs = scheduler.nowNs();
            witness.note("follows the private stream at port " + socket.port());
            isFollowing = true;
            early.forEach(handler);
            while (true) {
                final JsonNode message = socket.receive(TICK_NS);
                if (message != null) {
                    handler.accept(message);
                } else {
                    witness.checkReportsArrive(followingNs);
                }
            }
        } finally {
            isFollowing = false;
        }
    }

    /** Subscribes, reads a snapshot, and applies the updates that are newer than it. */
    private void followBook(final Market market) throws IOException {
        try (HttpConnection socket = subscribeDepth(market); Line line = new Line(this)) {
            final JsonNode snapshot = bodyOf(line.unsigned(depthTarget(market)));
            final Book book = view.newBook(market);
            long updateId = snapshot.get("lastUpdateId").asLong();
            apply(market, book, new Depth(0, updateId, snapshot.get("bids"), snapshot.get("asks")));
            while (true) {
                final JsonNode message = socket.receive(HttpConnection.TIMEOUT_NS);
                final JsonNode data = message == null ? MissingNode.getInstance() : message.path("data");
                final Depth update = new Depth(data.path("U").asLong(), data.path("u").asLong(), data.path("b"), data.path("a"));
                if (update.firstId > updateId + 1) {
                    throw new IOException("the updates go from " + updateId + " to " + update.firstId);
                }
                if (update.lastId > updateId) {
                    apply(market, book, update);
                    updateId = update.lastId;
                }
            }
        }
    }

    private void apply(final Market market, final Book book, final Depth update) {
        update.bids.forEach(level -> book.put(true, Market.ticks(level.get(0).asString()), Market.lots(level.get(1).asString())));
        update.asks.forEach(level ->
            book.put(false, Market.ticks(level.get(0).asString()), Market.lots(level.get(1).asString())));
        witness.onBook(market.id(), update.lastId, book);
    }

    private void repeat(final String what, final Following following) {
        while (true) {
            try {
                following.run();
            } catch (final IOException lost) {
                witness.note("has lost " + what + ": " + lost.getMessage());
            }
            host.sleep(scheduler.durationNs(100, 1_500));
        }
    }

    @FunctionalInterface
    private interface Following {
        void run() throws IOException;
    }
}
