package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * Replaces the quotes of market makers (docs/clients/market-making.md). Each side of a quote is a resting order that belongs to a
 * quote set. It is found by account, quote set, instrument and side.
 */
class QuoteCommands {
    private final EngineListener listener;
    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final OrderValidator validator;
    private final Amendments amendments;
    private final OrderLifecycle lifecycle;
    private final OrderCommands orderCommands;
    private final QuoteSets quoteSets;
    /** The order of a side. Only instrument, price, quantity, session and quote set change. */
    private final OrderRequest request = new OrderRequest();
    /** Results of single sides are not reported. */
    private final CommandResult sideResult = new CommandResult();

    QuoteCommands(
        final EngineListener listener, final Ledger ledger, final InstrumentTable instruments, final OpenOrders orders,
        final OrderValidator validator, final Amendments amendments, final OrderLifecycle lifecycle,
        final OrderCommands orderCommands, final QuoteSets quoteSets) {
        this.listener = listener;
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.validator = validator;
        this.amendments = amendments;
        this.lifecycle = lifecycle;
        this.orderCommands = orderCommands;
        this.quoteSets = quoteSets;
        request.orderType = OrderType.LIMIT_MAKER.code();
        request.timeInForce = TimeInForce.GTC.code();
        request.cancelOnDisconnect = true;
    }

    RejectReason resetProtection(
        final long accountId, final int quoteSetId, final long windowNs, final long maxLots, final int maxFills,
        final long maxNetLots, final CommandResult result) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subjectId = quoteSetId;
        return quoteSets.reset(account, quoteSetId, windowNs, maxLots, maxFills, maxNetLots);
    }

    /** Checks the form of all quotes before the first one is replaced. */
    RejectReason quote(
        final long accountId, final MassQuoteRequest quotes, final long timestampNs, final CommandResult result) {
        final Account account = ledger.account(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        result.subjectId = quotes.quoteSetId;
        RejectReason reason = validator.checkBlocked(account, quotes.sessionId);
        if (reason != null) {
            return reason;
        }
        final QuoteSet set = QuoteSets.find(account, quotes.quoteSetId);
        if (set == null || !set.isEnabled) {
            return RejectReason.QUOTE_SET_DISABLED;
        }
        for (int i = 0; i < quotes.count; i++) {
            reason = check(quotes.quotes[i]);
            if (reason != null) {
                return reason;
            }
        }
        set.usedNs = timestampNs;
        request.quoteSetId = quotes.quoteSetId;
        request.sessionId = quotes.sessionId;
        for (int i = 0; i < quotes.count; i++) {
            replace(quotes.quotes[i], account, timestampNs, result);
        }
        return null;
    }

    RejectReason check(final Quote quote) {
        if (instruments.get(quote.instrumentId) == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final boolean hasBothSides = quote.bidQuantityLots > 0 && quote.askQuantityLots > 0 && quote.askPriceTicks > 0;
        return hasBothSides && quote.bidPriceTicks >= quote.askPriceTicks ? RejectReason.QUOTE_CROSSED : null;
    }

    static RejectReason checkSide(final long priceTicks, final long quantityLots) {
        if (quantityLots < 0) {
            return RejectReason.INVALID_QUANTITY;
        }
        return quantityLots > 0 && priceTicks <= 0 ? RejectReason.INVALID_PRICE : null;
    }

    /** Replaces both sides. If the new bid reaches the old ask, the ask is moved first, so that the two never meet. */
    private void replace(final Quote quote, final Account account, final long timestampNs, final CommandResult result) {
        final Instrument instrument = instruments.get(quote.instrumentId);
        final Order ask = orders.quote(account, request.quoteSetId, instrument, Side.SELL);
        final boolean askFirst = ask != null && quote.bidQuantityLots > 0 && quote.bidPriceTicks >= ask.priceTicks;
        if (askFirst) {
            replace(instrument, account, Side.SELL, quote.askPriceTicks, quote.askQuantityLots, timestampNs, result);
        }
        replace(instrument, account, Side.BUY, quote.bidPriceTicks, quote.bidQuantityLots, timestampNs, result);
        if (!askFirst) {
            replace(instrument, account, Side.SELL, quote.askPriceTicks, quote.askQuantityLots, timestampNs, result);
        }
    }

    private void replace(
        final Instrument instrument, final Account account, final Side side, final long priceTicks, final long quantityLots,
        final long timestampNs, final CommandResult result) {
        final Order order = orders.quote(account, request.quoteSetId, instrument, side);
        if (quantityLots == 0) {
            if (order != null) {
                lifecycle.cancel(order, CloseReason.REQUESTED);
            }
            return;
        }
        RejectReason reason = checkSide(priceTicks, quantityLots);
        if (reason == null) {
            reason = order != null && order.sessionId == request.sessionId ?
                change(order, priceTicks, quantityLots, timestampNs) :
                enter(instrument, account, side, order, priceTicks, quantityLots, timestampNs);
        }
        if (reason != null) {
            if (order != null) {
                // The market maker does not want to trade at the old price any more.
                lifecycle.cancel(order, CloseReason.REQUESTED);
            }
            result.count++;
            listener.onQuoteRejected(account.accountId, request.quoteSetId, instrument.instrumentId, side, reason,
                ++account.reportCount);
        }
    }

    /**
     * Changes a side. An order that has traded is changed in place only if its price stays the same and its quantity does not
     * rise: otherwise what it has executed would grow without limit.
     */
    private RejectReason change(
        final Order order, final long priceTicks, final long quantityLots, final long timestampNs) {
        final boolean isSamePrice = order.priceTicks == priceTicks;
        if (isSamePrice && order.remainingLots == quantityLots) {
            return null;
        }
        final long ended = order.executedLots + order.preventedLots;
        return ended == 0 || isSamePrice && quantityLots < order.remainingLots
            ? amendments.amend(order, priceTicks, ended + quantityLots, ClientOrderId.NONE, sideResult)
            : enter(order.instrument, order.account, order.side, order, priceTicks, quantityLots, timestampNs);
    }

    /** Enters a new order, in place of the old one if there is one. */
    private RejectReason enter(
        final Instrument instrument, final Account account, final Side side, final Order old, final long priceTicks,
        final long quantityLots, final long timestampNs) {
        request.instrumentId = instrument.instrumentId;
        request.side = side.code();
        request.priceTicks = priceTicks;
        request.quantityLots = quantityLots;
        final RejectReason reason = old == null
            ? validator.check(request, instrument, account, false) : validator.checkReplace(request, old, false);
        if (reason == null) {
            if (old != null) {
                lifecycle.cancel(old, CloseReason.REPLACED);
            }
            orderCommands.enter(request, instrument, account, side, 0, timestampNs, sideResult);
        }
        return reason;
    }
}
