package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends a bounded number of requests to one gateway through signed REST, the binary protocol and FIX. The protocols take turns,
 * so a load that ends early has still used each of them. Not thread-safe.
 */
public final class MixedLoad implements AutoCloseable {
    private static final int USERS_PER_FLOW = 3;
    /** A round is short, because the JVM drops a method from the queue of its compiler if nobody calls it for 50 ms. */
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(8);
    /** Pending requests in even and odd rounds, because a gateway treats single requests and batches differently. */
    private static final List<Integer> WINDOWS = List.of(2, 16);
    private static final int REST_PERCENT = 45;
    private static final int TAKE_PERCENT = 15;
    private static final long MIDDLE_TICKS = 10_000;
    /** The makers' orders are so large that the other flows do not fill them, because their amends would then be rejected. */
    private static final long MAKER_UNITS = 1_000;
    private static final long SEED = 1;

    private final List<LoadClient> clients = new ArrayList<>();
    private final List<Sender> senders = new ArrayList<>();
    private final int requestsPerFlow;
    private int roundCount;

    /** A protocol with its mix of requests. */
    public enum Flow {
        SIGNED_REST(OrderProtocol.SIGNED_REST, 1), BINARY_ORDERS(OrderProtocol.BINARY, 4), BINARY_MAKERS(OrderProtocol.BINARY, 4),
        FIX(OrderProtocol.FIX, 1);

        private final OrderProtocol protocol;
        /** Binary requests take far less processor time, so their flows send more of them. */
        private final int factor;

        Flow(final OrderProtocol protocol, final int factor) {
            this.protocol = protocol;
            this.factor = factor;
        }
    }

    /** The ports of a gateway on the loopback address. */
    public record GatewayPorts(int http, int binary, int fix) {
    }

    private final class Sender {
        private final Flow flow;
        private final LoadGenerator generator;
        private long answeredCount;
        private long acceptedCount;

        private Sender(final Flow flow, final LoadGenerator generator) {
            this.flow = flow;
            this.generator = generator;
        }

        private boolean isComplete() {
            return answeredCount >= (long) flow.factor * requestsPerFlow;
        }

        private void takeTurn(final int window) {
            if (isComplete()) {
                generator.keepAlive();
                return;
            }
            final LoadResult result = generator.withWindow(window, TURN_NS);
            answeredCount += result.answered();
            acceptedCount += result.accepted();
            if (isComplete() && acceptedCount < answeredCount / 2) {
                throw new LoadException("the exchange has accepted only " + acceptedCount + " of " + answeredCount
                    + " requests of the flow " + flow);
            }
        }
    }

    /**
     * Connects and logs on.
     *
     * @param newUser         returns another user with money in both assets of the instrument
     * @param requestsPerFlow a flow ends with the turn in which it reaches this count, a binary one at four times this count
     */
    public MixedLoad(
        final GatewayPorts ports, final Instrument instrument, final Supplier<RestClient> newUser, final List<Flow> flows,
        final int requestsPerFlow) throws IOException {
        this.requestsPerFlow = requestsPerFlow;
        final LoadMarket market = new LoadMarket(address(ports), instrument, MIDDLE_TICKS, false);
        try {
            for (final Flow flow : flows) {
                final RestClient[] users = Stream.generate(newUser).limit(USERS_PER_FLOW).toArray(RestClient[]::new);
                final LoadClient client = flow.protocol.connect(market, users, WINDOWS.getLast());
                clients.add(client);
                senders.add(new Sender(flow, new LoadGenerator(client, mix(flow, market))));
            }
        } catch (final IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /**
     * Gives each flow one turn, and waits for its responses.
     *
     * @throws LoadException if the exchange does not respond, or has rejected most requests of a flow
     */
    public void sendRound() {
        final int window = WINDOWS.get(roundCount % WINDOWS.size());
        senders.forEach(sender -> sender.takeTurn(window));
        roundCount++;
    }

    /** Whether every flow has reached its count. */
    public boolean isComplete() {
        return senders.stream().allMatch(Sender::isComplete);
    }

    /** Number of responses so far. */
    public long answeredCount() {
        return senders.stream().mapToLong(sender -> sender.answeredCount).sum();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients.reversed());
    }

    private static RequestMix mix(final Flow flow, final LoadMarket market) {
        return flow == Flow.BINARY_MAKERS ? new MakerMix(USERS_PER_FLOW, MIDDLE_TICKS, MAKER_UNITS * market.unitLots(), SEED)
            : new OrderMix(REST_PERCENT, TAKE_PERCENT, USERS_PER_FLOW, MIDDLE_TICKS, market.unitLots(), SEED);
    }

    private static ExchangeAddress address(final GatewayPorts ports) {
        final String host = "127.0.0.1:";
        return new ExchangeAddress(null, RestClient.JSON.createObjectNode().put("httpUrl", "http://" + host + ports.http())
            .put("binaryAddress", host + ports.binary()).put("fixAddress", host + ports.fix()));
    }
}
