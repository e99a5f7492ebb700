package io.bourse.client.trading;

import io.bourse.trading.AuctionIndicationDecoder;
import io.bourse.trading.BalanceDecoder;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookChangeDecoder;
import io.bourse.trading.BookCurrentDecoder;
import io.bourse.trading.BookLevelDecoder;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.CloseReason;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.FuturesWalletDecoder;
import io.bourse.trading.InstrumentDecoder;
import io.bourse.trading.InstrumentRulesDecoder;
import io.bourse.trading.InstrumentStatusDecoder;
import io.bourse.trading.LogonAckDecoder;
import io.bourse.trading.MarkPriceDecoder;
import io.bourse.trading.MatchPreventedDecoder;
import io.bourse.trading.OpenOrderDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderAmendedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.OrderTriggeredDecoder;
import io.bourse.trading.PositionDecoder;
import io.bourse.trading.PositionUpdateDecoder;
import io.bourse.trading.ProtectionStatusDecoder;
import io.bourse.trading.PublicTradeDecoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.ResultCode;

/**
 * Receives the messages of {@link TradingClient#poll}. Override the methods that you need.
 *
 * <p>Reports cover the whole account: all its sessions, and REST. They arrive in the order of their numbers, each exactly
 * once, across all connections. docs/reference/binary-messages.md describes the fields of each message. Prices are in ticks and
 * quantities in lots, see {@link #onInstrument}; times are in ns since 1970; money is in minor units of its asset.
 *
 * <p>A decoder is valid only during the call: copy the values that you keep. Listener methods may send requests, but must not
 * call {@link TradingClient#poll}.
 */
public interface TradingListener {
    /** The client has logged on, for the first time or again, and accepts requests. Missed reports follow. */
    default void onLoggedOn(final LogonAckDecoder response) {
    }

    /**
     * The connection was lost or could not be established. The client connects to the next gateway automatically, unless
     * {@link TradingClient#isClosed} returns true. When it has moved away from a gateway that drains, the code is
     * {@code GATEWAY_STOPS}, and {@link #onLoggedOn} follows within the same poll.
     *
     * @param code   the reason, as a {@link io.bourse.trading.SessionCode} or, below 1000, a code of the exchange; 0 if the
     *               gateway has not sent one
     * @param reason description of the reason
     */
    default void onDisconnected(final int code, final String reason) {
        onDisconnected(ResultCode.get(code), reason);
    }

    /** The same with a typed code, which is {@code OK} if the gateway has sent none. Override one of the two. */
    default void onDisconnected(final ResultCode code, final String reason) {
    }

    /** An order was accepted, report 110. */
    default void onOrderAccepted(final OrderAcceptedDecoder report) {
    }

    /** An order was filled or partially filled, report 111. */
    default void onFill(final FillDecoder report) {
    }

    /**
     * The fill that was just reported has reached a limit of a quote set. Its other quotes are cancelled, and it accepts none
     * until {@link TradingClient#resetProtection}. Like the fill, this is called exactly once across all connections.
     */
    default void onProtectionTriggered(final int quoteSetId) {
    }

    /** A quote set, in response to {@link Query#PROTECTION}. */
    default void onProtectionStatus(final ProtectionStatusDecoder status) {
    }

    /** The price or quantity of an order was changed, report 112. */
    default void onOrderAmended(final OrderAmendedDecoder report) {
    }

    /** A stop order was triggered and enters the market, report 113. */
    default void onOrderTriggered(final OrderTriggeredDecoder report) {
    }

    /** An order was cancelled or has expired, report 114. Not sent for filled orders. */
    default void onOrderClosed(final OrderClosedDecoder report) {
        onOrderClosed(report, CloseReason.get(report.reason()));
    }

    /** The same with the typed reason of the report. Override one of the two. */
    default void onOrderClosed(final OrderClosedDecoder report, final CloseReason reason) {
    }

    /** Self-trade prevention kept an order from trading with another one of the same owner, report 115. */
    default void onMatchPrevented(final MatchPreventedDecoder report) {
    }

    /**
     * A side of a quote was rejected, report 117. If it had an order, that was cancelled. The other sides of the mass quote are
     * not affected.
     */
    default void onQuoteRejected(final QuoteRejectedDecoder report) {
        onQuoteRejected(report, ResultCode.get(report.code()));
    }

    /** The same with the typed code of the report. Override one of the two. */
    default void onQuoteRejected(final QuoteRejectedDecoder report, final ResultCode code) {
    }

    /**
     * The exchange has executed a request ({@code code} 0) or refused it, report 116. It follows the reports of the effects
     * of the request.
     *
     * @param isOwn whether the request belongs to this client's session; requests of other sessions may have the same numbers
     */
    default void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
        onRequestDone(report, ResultCode.get(report.code()), isOwn);
    }

    /** The same with the typed code of the report. Override one of the two. */
    default void onRequestDone(final RequestDoneDecoder report, final ResultCode code, final boolean isOwn) {
    }

    /**
     * A request of this client was not executed and never will be. Send a new one if it is still needed.
     *
     * @param request      number of the request, as returned by {@link TradingClient#send}
     * @param code         the reason, as a {@link io.bourse.trading.SessionCode}; 0 if it was lost with a connection
     * @param retryAfterMs time to wait before a new attempt; 0 if unknown
     */
    default void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
        onRequestNotExecuted(request, ResultCode.get(code), retryAfterMs);
    }

    /** The same with a typed code, which is {@code OK} if the request was lost with a connection. Override one of the two. */
    default void onRequestNotExecuted(final long request, final ResultCode code, final int retryAfterMs) {
    }

    /** An open order, in response to {@link Query#OPEN_ORDERS}. */
    default void onOpenOrder(final OpenOrderDecoder order) {
    }

    /** A balance, in response to {@link Query#BALANCES}. */
    default void onBalance(final BalanceDecoder balance) {
    }

    /**
     * An instrument, in response to {@link Query#INSTRUMENTS}. The decimal price is
     * {@code price x tickSize / 10^quoteDecimals}, and the decimal quantity is {@code quantity x lotSize / 10^baseDecimals}.
     */
    default void onInstrument(final InstrumentDecoder instrument) {
    }

    /** The state of an instrument has changed. Sent to its subscribers, and after {@link Query#INSTRUMENTS}. */
    default void onInstrumentStatus(final InstrumentStatusDecoder status) {
    }

    /**
     * The current rules of an instrument ({@code effectiveNs} 0), then the announced ones, if any. Sent after each
     * {@link #onInstrument}, and after each change to those who receive {@link #onInstrumentStatus}. Changes while the client is
     * disconnected are not repeated: query the instruments after each logon.
     */
    default void onInstrumentRules(final InstrumentRulesDecoder rules) {
    }

    /** What the auction of a subscribed instrument would trade if it ended now. Sent at most every 100 ms. */
    default void onAuctionIndication(final AuctionIndicationDecoder indication) {
    }

    /**
     * A query is complete.
     *
     * @param response {@code code} is 0 if all responses were sent before this message; {@code newestReport} is the newest report
     *               that the responses include
     */
    default void onQueryDone(final Query query, final QueryDoneDecoder response) {
    }

    /**
     * Begins a snapshot of a book, which replaces everything received before. Sent after {@link TradingClient#subscribe},
     * and when the gateway no longer has the updates that this client has missed. {@link #onBestPrices} ends the snapshot. If
     * {@code code} is not 0, it is the reason why there is no book; after BUSY and THROTTLED, the client repeats the request.
     */
    default void onBookBegin(final BookBeginDecoder book) {
    }

    /** A price level of a snapshot. */
    default void onBookLevel(final BookLevelDecoder level) {
    }

    /** The total quantity at a price has changed; 0: the price level is empty. */
    default void onBookChange(final BookChangeDecoder change) {
    }

    /** An order of a snapshot, or a change of a displayed order. {@code quantity} is what is left; 0: the order is gone. */
    default void onBookOrder(final BookOrderDecoder order) {
    }

    /** The best bid and ask. Ends each snapshot and each update: only now is the book consistent. */
    default void onBestPrices(final BestPricesDecoder best) {
    }

    /** A subscription has caught up after its snapshot or a reconnect. */
    default void onBookCurrent(final BookCurrentDecoder book) {
    }

    /** A public trade. After a loss of the connection, trades continue where they stopped. */
    default void onPublicTrade(final PublicTradeDecoder trade) {
    }

    /** A futures wallet, in response to {@link Query#POSITIONS}. */
    default void onFuturesWallet(final FuturesWalletDecoder wallet) {
    }

    /** A position, in response to {@link Query#POSITIONS}. */
    default void onPosition(final PositionDecoder position) {
    }

    /** A fill, funding payment, margin call or other change, after {@link Query#POSITIONS}. */
    default void onPositionUpdate(final PositionUpdateDecoder update) {
    }

    /** The prices of a perpetual, once a second after {@link Query#PERPETUALS}. */
    default void onMarkPrice(final MarkPriceDecoder mark) {
    }
}
