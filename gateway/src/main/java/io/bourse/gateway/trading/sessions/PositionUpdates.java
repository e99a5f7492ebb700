package io.bourse.gateway.trading.sessions;

import io.bourse.client.perpetual.FuturesEntry;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Keeps the changes of a connection's positions behind the response to its query for them. The two reach the gateway on
 * different paths, and a client would otherwise replace a new position with the older one of the response.
 */
public final class PositionUpdates {
    /** Beyond this number the oldest update is sent early, so that none is lost. */
    static final int HELD_MAX = 1_000;

    private final Queue<FuturesEntry> held = new ArrayDeque<>();
    private final Consumer<FuturesEntry> sender;
    private boolean isHolding;

    /** The sender gets each update once, in the order of the events. */
    public PositionUpdates(final Consumer<FuturesEntry> sender) {
        this.sender = sender;
    }

    /** Call this before the members are asked for the positions. */
    public void hold() {
        isHolding = true;
    }

    /** Call this after the response was sent, also if it is a rejection. */
    public void release() {
        isHolding = false;
        sendAllBut(0);
    }

    /** Sends an update now, or after the response that is due. */
    public void add(final FuturesEntry entry) {
        held.add(entry);
        sendAllBut(isHolding ? HELD_MAX : 0);
    }

    private void sendAllBut(final int keptCount) {
        while (held.size() > keptCount) {
            final FuturesEntry oldest = held.remove();
            sender.accept(oldest);
        }
    }
}
