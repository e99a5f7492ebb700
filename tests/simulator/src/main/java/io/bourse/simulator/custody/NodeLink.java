package io.bourse.simulator.custody;

import io.bourse.simulator.chain.Node;
import io.bourse.simulator.custody.HttpMessages.Reply;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.Network;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The way from the wallet to its node, through a provider that may be down, throttle or give empty responses. */
final class NodeLink {
    private static final double THROTTLED_SHARE = 0.05;
    private static final double EMPTY_SHARE = 0.4;
    /** What a careless provider responds, by method. */
    private static final Map<String, String> EMPTY = Map.of("eth_getLogs", "[]", "debug_traceBlockByHash", "[]",
        "eth_getBlockReceipts", "[]", "eth_call", "\"0x\"", "eth_getBalance", "\"0x\"", "eth_sendRawTransaction", "null",
        "gettxout", "null", "listunspent", "[]", "sendrawtransaction", "null");

    private final Scheduler scheduler;
    private final Node<?, ?> node;
    private Condition condition = Condition.WELL;
    private String emptyMethod;

    enum Condition { WELL, DOWN, THROTTLING, EMPTY }

    NodeLink(final Scheduler scheduler, final Node<?, ?> node) {
        this.scheduler = scheduler;
        this.node = node;
    }

    /** Returns the action that ends the condition; empty if the link has another one. */
    Optional<Runnable> become(final Condition wanted) {
        if (condition != Condition.WELL) {
            return Optional.empty();
        }
        condition = wanted;
        emptyMethod = scheduler.pick(EMPTY.keySet().stream().sorted().toList());
        return Optional.of(() -> condition = Condition.WELL);
    }

    Reply send(final byte[] request) throws IOException {
        scheduler.running().sleep(2 * Network.latencyNs(scheduler));
        final String method = Node.JSON.readTree(request).get("method").asString();
        scheduler.trace().note("node", () -> "asks " + new String(request, StandardCharsets.UTF_8));
        final Supplier<Reply> usual = () -> new Reply(200, node.respond(request));
        return switch (condition) {
            case WELL -> usual.get();
            case DOWN -> throw new ConnectException("Connection refused");
            case THROTTLING -> scheduler.chance(THROTTLED_SHARE) ? throttled() : usual.get();
            case EMPTY -> isEmpty(method) ? reply(200, "{\"result\":" + EMPTY.get(method) + "}") : usual.get();
        };
    }

    /** Lost logs do the most harm, so they are always among the empty responses. */
    private boolean isEmpty(final String method) {
        return (method.equals(emptyMethod) || method.equals("eth_getLogs")) && scheduler.chance(EMPTY_SHARE);
    }

    private Reply throttled() {
        return scheduler.chance(0.5) ? reply(429, "Too Many Requests")
            : reply(200, "{\"error\":{\"code\":-32005,\"message\":\"limit exceeded\"}}");
    }

    private static Reply reply(final int status, final String body) {
        return new Reply(status, body.getBytes(StandardCharsets.UTF_8));
    }
}
