package io.bourse.gateway.api.fix;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.QuoteRequests;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.trading.sessions.PositionUpdates;
import io.bourse.gateway.transport.limits.Work;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.OwnTradeRow;
import io.bourse.persistence.query.History.OwnTradesQuery;
import io.bourse.schema.Side;
import io.bourse.trading.InstrumentState;
import quickfix.FieldNotFound;
import quickfix.field.LastRptRequested;
import quickfix.field.MassStatusReqType;
import quickfix.field.MsgType;
import quickfix.field.NoDates;
import quickfix.field.OrderID;
import quickfix.field.SecurityListRequestType;
import quickfix.field.SecurityType;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.TotNumTradeReports;
import quickfix.field.TradeDate;
import quickfix.field.TradeRequestStatus;
import quickfix.field.TradeRequestType;
import quickfix.field.TransactTime;

import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Responds to the messages that ask for lists and market data. A long response is read page by page as the client takes it, and
 * there is one at a time. Runs on the event loop of the connection; pages are read on other threads.
 */
final class Queries {
    static final Set<String> TYPES = Set.of(MsgType.MARKET_DATA_REQUEST, MsgType.SECURITY_LIST_REQUEST,
        MsgType.SECURITY_STATUS_REQUEST, MsgType.ORDER_MASS_STATUS_REQUEST, MsgType.TRADE_CAPTURE_REPORT_REQUEST,
        MsgType.REQUEST_FOR_POSITIONS, MsgType.COLLATERAL_INQUIRY, MsgType.QUOTE_STATUS_REQUEST);

    private static final int SECURITIES_OF_MESSAGE = 100;
    private static final int TRADES_OF_PAGE = 500;

    /**
     * A part of a response.
     *
     * @param messages runs on the event loop, just before they are sent
     * @param next     reads the part after this one; null after the last
     */
    private record Page(Supplier<List<Outgoing>> messages, Callable<Page> next) {
        Page(final List<Outgoing> messages, final Callable<Page> next) {
            this(() -> messages, next);
        }
    }

    /** The criteria of a TradeCaptureReportRequest. */
    private record Trades(Incoming request, List<Instrument> instruments, long orderId, long fromNs, long toNs) {
    }

    /** The SecurityStatusRequests that have subscribed, by instrument id. */
    private final Map<Integer, Incoming> statusRequests = new HashMap<>();
    private final FixSession session;
    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final History history;
    private final Workers workers;
    private final ReadYourWrites readYourWrites;
    private final RequestFields fields;
    private final MarketData marketData;
    private final Orders orders;
    private final FuturesQueries futures;
    private final PositionUpdates positionUpdates;
    private final long accountId;
    /** The request whose response is being sent; null for none. */
    private Incoming responded;
    /** Null while a page is being read. */
    private Callable<Page> nextPage;

    Queries(
        final FixSession session, final ClusterRequests cluster, final Catalogue catalogue, final History history,
        final Workers workers, final ReadYourWrites readYourWrites, final long accountId, final MarketData marketData,
        final Orders orders) {
        this.session = session;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.history = history;
        this.workers = workers;
        this.readYourWrites = readYourWrites;
        this.accountId = accountId;
        this.marketData = marketData;
        this.orders = orders;
        futures = new FuturesQueries(session, cluster, catalogue, accountId);
        positionUpdates = new PositionUpdates(futures::onEntry);
        fields = new RequestFields(catalogue);
    }

    /** Whether a message of this MsgType changes nothing, and therefore has no request number. */
    static boolean isQuery(final String type) {
        return TYPES.contains(type) || MsgType.ORDER_STATUS_REQUEST.equals(type) || MsgType.LIST_STATUS_REQUEST.equals(type);
    }

    /** Responds to a message of one of the {@link #TYPES}. */
    void respond(final Incoming request) throws FieldNotFound {
        switch (request.type()) {
            case MsgType.MARKET_DATA_REQUEST -> marketData.onRequest(request);
            case MsgType.SECURITY_STATUS_REQUEST -> securityStatus(request);
            case MsgType.SECURITY_LIST_REQUEST -> begin(request, securityList(request));
            case MsgType.ORDER_MASS_STATUS_REQUEST -> begin(request, massStatus(request));
            case MsgType.REQUEST_FOR_POSITIONS -> positions(request);
            case MsgType.COLLATERAL_INQUIRY -> begin(request, onePage(futures.wallets(request)));
            case MsgType.QUOTE_STATUS_REQUEST -> begin(request, onePage(() ->
                List.of(ProtectionMessages.status(request, new QuoteRequests(cluster).protections(accountId).join()))));
            default -> begin(request, tradeCapture(request));
        }
    }

    /** Sends as long as the client reads. */
    void send() {
        marketData.send();
        if (nextPage != null && session.hasRoom()) {
            session.whenComplete(workers.submit(Work.ACCOUNT, "account " + accountId, nextPage), this::onPage);
            nextPage = null;
        }
    }

    /** The client has missed messages. */
    void repeatBooks() {
        marketData.repeatBooks();
    }

    void close() {
        marketData.close();
    }

    boolean isResponding() {
        return responded != null;
    }

    private void requireIdle() {
        if (isResponding()) {
            throw ServerCode.BUSY.error("The answer to an earlier request is not complete yet.");
        }
    }

    /** A request that is rejected as busy must not change the subscription. */
    private void positions(final Incoming request) {
        requireIdle();
        final Callable<Page> page = onePage(futures.positions(request));
        positionUpdates.hold();
        begin(request, page);
    }

    private void begin(final Incoming request, final Callable<Page> firstPage) {
        requireIdle();
        responded = request;
        nextPage = firstPage;
        send();
    }

    private void onPage(final Page page, final Throwable failure) {
        if (failure == null) {
            page.messages.get().forEach(session::send);
            nextPage = page.next;
        } else {
            session.send(QueryResponses.refusal(responded, RequestErrors.of(failure)));
        }
        positionUpdates.release();
        responded = nextPage == null ? null : responded;
        send();
    }

    private void securityStatus(final Incoming request) throws FieldNotFound {
        final Instrument instrument = fields.instrument(request);
        final char type = request.getChar(SubscriptionRequestType.FIELD);
        if (type == MarketData.UNSUBSCRIBE) {
            statusRequests.remove(instrument.instrumentId());
            return;
        }
        if (type == MarketData.SUBSCRIBE) {
            statusRequests.put(instrument.instrumentId(), request);
        }
        if (instrument.isPerpetual()) {
            session.whenComplete(cluster.perpetuals().market(instrument.instrumentId()), (market, failure) -> session.send(
                failure == null ? FuturesMessages.status(request, instrument, market.mark()) :
                QueryResponses.refusal(request, RequestErrors.of(failure))));
        } else {
            session.send(QueryResponses.securityStatus(request, InstrumentState.get(instrument.state().value())));
        }
    }

    void onFuturesEntry(final FuturesEntry entry) {
        positionUpdates.add(entry);
    }

    /** A slow client misses a mark, which the next one replaces. */
    void onMark(final Mark mark) {
        final Incoming request = statusRequests.get(mark.instrumentId());
        final Instrument instrument = catalogue.instrument(mark.instrumentId());
        if (request != null && instrument != null && session.hasRoom()) {
            session.send(FuturesMessages.status(request, instrument, mark));
        }
    }

    private static Callable<Page> onePage(final Supplier<List<Outgoing>> messages) {
        return () -> new Page(messages.get(), null);
    }

    void onInstrumentStatus(final int instrumentId, final InstrumentState state) {
        if (statusRequests.containsKey(instrumentId)) {
            session.send(QueryResponses.securityStatus(statusRequests.get(instrumentId), state));
        }
    }

    private Callable<Page> securityList(final Incoming request) throws FieldNotFound {
        RequestFields.choice(request, SubscriptionRequestType.FIELD, "0");
        final List<Instrument> instruments = switch (RequestFields.choice(request, SecurityListRequestType.FIELD, "4", "0",
            "1")) {
            case "4" -> catalogue.instruments();
            case "1" -> SecurityType.FUTURE.equals(request.getString(SecurityType.FIELD)) ? catalogue.perpetuals() : List.of();
            default -> request.isSetField(Symbol.FIELD) ? instruments(request) : catalogue.instruments();
        };
        return () -> securities(request, instruments, 0);
    }

    private static Page securities(final Incoming request, final List<Instrument> all, final int from) {
        final int to = Math.min(all.size(), from + SECURITIES_OF_MESSAGE);
        return new Page(List.of(QueryResponses.securityList(request, all, from, to)),
            to == all.size() ? null : () -> securities(request, all, to));
    }

    /** The instrument of a request, or all if it names none. */
    private List<Instrument> instruments(final Incoming request) throws FieldNotFound {
        return request.isSetField(Symbol.FIELD) ? List.of(fields.instrument(request)) : catalogue.all();
    }

    private Callable<Page> massStatus(final Incoming request) throws FieldNotFound {
        final int sideTag = quickfix.field.Side.FIELD;
        final boolean isAll = "7".equals(RequestFields.choice(request, MassStatusReqType.FIELD, "7", "1"));
        final int instrumentId = isAll ? 0 : fields.instrument(request).instrumentId();
        final Side side = request.isSetField(sideTag) ? RequestFields.side(request) : null;
        return () -> openOrders(request, instrumentId, side, 0, null);
    }

    /** The last report is marked, so each page holds one back. {@code held} is that of the page before, or null. */
    private Page openOrders(
        final Incoming request, final int instrumentId, final Side side, final long afterOrderId, final FixOrder held) {
        final OrderPage page = cluster.openOrders(accountId, instrumentId, afterOrderId).join();
        RequestErrors.requireOk(page.code());
        final List<FixOrder> open = new ArrayList<>(held == null ? List.of() : List.of(held));
        for (final OpenOrder order : page.orders()) {
            if (side == null || side == order.side()) {
                open.add(
                    new FixOrder(OrderState.of(order, page.reportNumber()), catalogue.requiredInstrument(order.instrumentId())));
            }
        }
        if (!page.more()) {
            return new Page(() -> lastStatuses(request, open), null);
        }
        final FixOrder last = open.isEmpty() ? null : open.removeLast();
        return new Page(() -> statuses(request, open),
            () -> openOrders(request, instrumentId, side, page.orders().getLast().orderId(), last));
    }

    /** Reports may have been sent since the orders were read, and a status must not take them back. */
    private List<Outgoing> statuses(final Incoming request, final List<FixOrder> open) {
        return open.stream().map(order -> QueryResponses.massStatus(request, orders.newest(order))).toList();
    }

    private List<Outgoing> lastStatuses(final Incoming request, final List<FixOrder> open) {
        final List<Outgoing> reports = open.isEmpty() ? List.of(QueryResponses.noOrders(request)) : statuses(request, open);
        reports.getLast().setBoolean(LastRptRequested.FIELD, true);
        return reports;
    }

    private Callable<Page> tradeCapture(final Incoming request) throws FieldNotFound {
        RequestFields.choice(request, SubscriptionRequestType.FIELD, "0");
        RequestFields.choice(request, TradeRequestType.FIELD, "0", "1");
        final List<Fields> dates = request.getGroups(NoDates.FIELD);
        if (dates.size() > 2) {
            throw RequestCode.OUT_OF_RANGE.error("NoDates (580) must be 1 or 2.");
        }
        final Trades trades = new Trades(request, instruments(request),
            RequestFields.number(request, OrderID.FIELD, Long.MAX_VALUE), dates.isEmpty() ? 0 : timeNs(dates.getFirst(), false),
            dates.size() < 2 ? Long.MAX_VALUE : timeNs(dates.getLast(), true));
        return () -> {
            readYourWrites.awaitAccount(accountId);
            return new Page(List.of(QueryResponses.tradesAck(request, TradeRequestStatus.ACCEPTED)),
                () -> trades(trades, 0, 0, 0));
        };
    }

    /** The first or last instant of a TransactTime, which has milliseconds, or else of a TradeDate. */
    private static long timeNs(final Fields date, final boolean isEnd) throws FieldNotFound {
        final LocalDateTime time;
        if (date.isSetField(TransactTime.FIELD)) {
            time = date.getUtcTimeStamp(TransactTime.FIELD).truncatedTo(ChronoUnit.MILLIS).plusNanos(isEnd ? 999_999 : 0);
        } else {
            final LocalDateTime midnight = RequestFields.date(date, TradeDate.FIELD).atStartOfDay();
            time = isEnd ? midnight.plusDays(1).minusNanos(1) : midnight;
        }
        return RequestFields.timeNs(time);
    }

    /** The trades of one instrument from an id on. {@code count} were sent before them. */
    private Page trades(final Trades wanted, final int index, final long fromTradeId, final int count) {
        if (index == wanted.instruments.size()) {
            final Outgoing end = QueryResponses.tradesAck(wanted.request, TradeRequestStatus.COMPLETED);
            end.setInt(TotNumTradeReports.FIELD, count);
            return new Page(List.of(end), null);
        }
        final Instrument instrument = wanted.instruments.get(index);
        final List<OwnTradeRow> rows = history.ownTrades(new OwnTradesQuery(accountId, instrument.instrumentId(),
            wanted.orderId, fromTradeId, Long.MAX_VALUE, wanted.fromNs, wanted.toNs, true), TRADES_OF_PAGE);
        final long nextId = rows.size() < TRADES_OF_PAGE ? 0 : rows.getLast().tradeId() + 1;
        final List<Outgoing> reports = rows.stream().map(row -> QueryResponses.trade(wanted.request, instrument, row)).toList();
        return new Page(reports, () -> trades(wanted, nextId == 0 ? index + 1 : index, nextId, count + reports.size()));
    }
}
