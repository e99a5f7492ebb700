package io.bourse.gateway.trading.sessions;

import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.trading.InstrumentState;

/**
 * A connection of a client session, by FIX, the binary protocol or a WebSocket. All methods except the first three are called
 * on other threads than the connection's own and must not block.
 */
public interface ClientConnection {
    /** Account of the session; set before the session is opened. */
    long accountId();

    /** Number of the session; set before the session is opened. */
    int sessionId();

    /** Name of the protocol, for operators. */
    String protocol();

    /**
     * The response to the request that opens the session.
     *
     * @param code            0 or the reject code of the engine
     * @param executedRequest highest request number that was executed
     * @param newestReport    number of the newest report of the account
     */
    void onOpened(int code, long executedRequest, long newestReport);

    /** There is a new report of the account. */
    default void wake() {
    }

    /** Another connection to this gateway has taken over the session. */
    default void onMoved() {
    }

    /** The session was opened at another gateway. To be ignored before {@link #onOpened}. */
    default void onOpenedElsewhere() {
    }

    /** Reports are missing here, or the gateway stops. The client has to log on again. */
    default void onReportsLost() {
    }

    /** A request could not be sent in time and will not be sent later. */
    default void onNotSent(final long request) {
    }

    /** The exchange has consumed a number that this connection has skipped. */
    default void onSkipped(final long request) {
    }

    /** The frame of an indication for a subscribed instrument. It must not be changed. */
    default void onAuctionIndication(final byte[] frame) {
    }

    /** The state of an instrument has changed. */
    default void onInstrumentStatus(final long timeNs, final int instrumentId, final InstrumentState state) {
    }

    /** Rules of an instrument were changed or announced. The catalogue has them. */
    default void onRulesChanged(final int instrumentId) {
    }

    /** The gateway has lost the cluster. The client has to try another gateway. */
    default void onCutOff() {
    }

    /** A futures wallet or a position of the account has changed. */
    default void onFuturesEntry(final FuturesEntry entry) {
    }

    /** A perpetual has the prices of a new second. */
    default void onMark(final Mark mark) {
    }
}
