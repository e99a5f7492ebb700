package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Holding;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.reports.AccountFeed;
import io.bourse.gateway.trading.reports.OrderChange;
import io.bourse.gateway.trading.reports.OrderReport;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.request.Json;
import io.bourse.schema.CloseReason;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.PositionCause;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.PositionTail;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes the events of one account's futures stream. */
final class FuturesReports {
    /** The short names of a stream's fields, and the names that they have in a response. */
    private static final String SHARED = "s=symbol S=side f=timeInForce p=price R=reduceOnly wt=workingType ps=positionSide " +
        "cp=closePosition pP=priceProtect V=selfTradePreventionMode pm=priceMatch gtd=goodTillDate ";
    private static final String ORDER = SHARED + "AP=activatePrice cr=priceRate " +
        "c=clientOrderId o=type ot=origType q=origQty ap=avgPrice sp=stopPrice X=status i=orderId z=executedQty T=updateTime";
    private static final String ALGO = SHARED + "caid=clientAlgoId aid=algoId at=algoType o=orderType q=quantity X=algoStatus " +
        "ai=actualOrderId ap=actualPrice aq=actualQty act=actualType tp=triggerPrice tt=triggerTime";

    /** The fills of the current trade by order. Each waits for the change of its position, which has the profit and the fee. */
    private final Map<Long, Consumer<FuturesEntry>> fills = new HashMap<>();
    /** By instrument. Binance's wallet balance includes the wallets of isolated positions. */
    private final Map<Integer, Long> isolatedBalances = new HashMap<>();
    /** By instrument. Their sums of bids and asks stand in until the feed knows the open orders. */
    private final Map<Integer, FuturesAccount.Position> positionsAtBegin = new HashMap<>();
    private final Catalogue catalogue;
    private final RequestIds modifyIds;
    private final Consumer<Map<String, Object>> publisher;

    FuturesReports(final Catalogue catalogue, final RequestIds modifyIds, final Consumer<Map<String, Object>> publisher) {
        this.catalogue = catalogue;
        this.modifyIds = modifyIds;
        this.publisher = publisher;
    }

    /** A change that has been reported meanwhile takes precedence, because the reports that follow build on it. */
    void onBegun(final FuturesAccount account) {
        account.positions().forEach(it -> positionsAtBegin.put(it.holding().instrumentId(), it));
        account.positions().forEach(
            it -> isolatedBalances.putIfAbsent(it.holding().instrumentId(), it.holding().isolatedBalance()));
    }

    void onOrdersKnown() {
        positionsAtBegin.clear();
    }

    private long notional(final Instrument it, final Side side, final AccountFeed feed) {
        final FuturesAccount.Position atBegin = positionsAtBegin.get(it.instrumentId());
        if (atBegin == null) {
            return feed.notional(it, side);
        }
        return side == Side.BUY ? atBegin.bids() : atBegin.asks();
    }

    void onMissedEvents() {
        isolatedBalances.clear();
        fills.clear();
    }

    void onOrder(final Instrument it, final OrderReport report, final AccountFeed feed) {
        final OrderState state = report.order();
        final Map<String, Object> order = shortened(FuturesOrderTexts.order(it, state), ORDER);
        order.putAll(Json.object("l", Spelling.ZERO, "L", Spelling.ZERO, "n", "0", "m", false, "N", it.quote().symbol(), "t", 0,
            "x", execution(report), "b", it.quoteText(notional(it, Side.BUY, feed)),
            "a", it.quoteText(notional(it, Side.SELL, feed)), "si", 0, "ss", 0, "er", Integer.toString(expiryReason(report))));
        if (report.change() instanceof OrderChange.Amended) {
            final String modifyId = modifyIds.take(state.orderId());
            Optional.ofNullable(modifyId).ifPresent(id -> order.put("M", id));
        }
        if (report.change() instanceof final OrderChange.Fill fill) {
            order.putAll(Json.object("l", Spelling.quantity(it, fill.lots()), "L", Spelling.price(it, fill.priceTicks()),
                "m", fill.isMaker(), "t", fill.tradeId()));
            fills.put(state.orderId(), entry -> {
                order.put("n", Spelling.amount(it.quote(), entry.fee()));
                publishOrder(it, report, order, entry.amount());
            });
        } else {
            publishOrder(it, report, order, 0);
        }
    }

    private static String execution(final OrderReport report) {
        return switch (report.change()) {
            case OrderChange.Accepted _, OrderChange.Triggered _ -> "NEW";
            case OrderChange.Fill _ -> "TRADE";
            case OrderChange.Amended _, OrderChange.Prevented _ -> report.before().isPending() ? "NEW" : "AMENDMENT";
            case OrderChange.Closed it -> it.status() == OrderStatus.CANCELLED ? "CANCELED" : "EXPIRED";
        };
    }

    /** Binance's number for the reason why an order has ended; 0 if it has none for it. */
    private static int expiryReason(final OrderReport report) {
        if (!(report.change() instanceof final OrderChange.Closed closed)) {
            return 0;
        }
        final NewOrder terms = report.order().terms();
        return switch (closed.reason()) {
            case SELF_TRADE_PREVENTION -> terms.timeInForce() == TimeInForce.IOC ? 3 : 1;
            case IMMEDIATE_OR_CANCEL -> 2;
            case REDUCE_ONLY -> terms.flags().contains(OrderFlag.ENDS_WITH_POSITION) ? 6 : 4;
            case LIQUIDATION -> 5;
            case DELISTED -> 7;
            case NO_LIQUIDITY, PRICE_RANGE -> 9;
            default -> 0;
        };
    }

    void onEntry(final FuturesEntry entry, final PositionTail totals) {
        final Instrument it = catalogue.instrument(entry.after().instrumentId());
        final Asset asset = catalogue.asset(entry.assetId());
        if (asset == null) {
            return;
        }
        final List<Object> positions = it == null ? List.of() : List.of(position(it, entry.after(), totals));
        if (it != null) {
            isolatedBalances.put(it.instrumentId(), entry.after().isolatedBalance());
        }
        if (entry.cause() == PositionCause.MARGIN_CALL) {
            publish("MARGIN_CALL", entry.timestampNs(), "cw", asset.amountText(entry.walletBalance()), "p", positions);
            return;
        }
        if (it != null && entry.cause() == PositionCause.SETTINGS) {
            publish("ACCOUNT_CONFIG_UPDATE", entry.timestampNs(), "ac", Json.object("s", MarketEndpoints.symbol(it), "l",
                entry.after().leverage()));
        }
        final Map<String, Object> update = Json.object("m", reason(entry), "B", List.of(balance(asset, entry)), "P", positions);
        if (it != null && entry.cause() == PositionCause.FUNDING) {
            update.put("S", MarketEndpoints.symbol(it));
        }
        publish("ACCOUNT_UPDATE", entry.timestampNs(), "a", update);
        final Consumer<FuturesEntry> fill = fills.remove(entry.fill().orderId());
        if (fill != null) {
            fill.accept(entry);
        }
    }

    private void publishOrder(final Instrument it, final OrderReport report, final Map<String, Object> order, final long profit) {
        final OrderState state = report.order();
        final boolean isStop = FuturesOrderType.of(state).isConditional();
        if (!isStop || state.isTriggered()) {
            order.put("rp", it.quoteText(profit));
            publish("ORDER_TRADE_UPDATE", state.updatedNs(), "o", order);
        }
        if (isStop) {
            final Map<String, Object> algo = shortened(FuturesOrderTexts.algo(it, state), ALGO);
            algo.put("rm", report.change() instanceof final OrderChange.Closed closed ? failure(closed.reason()) : "");
            algo.put("ia", isActivated(state));
            publish("ALGO_UPDATE", state.updatedNs(), "o", algo);
        }
    }

    private static String failure(final CloseReason reason) {
        return reason == CloseReason.REQUESTED || reason == CloseReason.CANCEL_ALL ? "" : reason.name();
    }

    /** No event tells when a trailing stop begins to trail, so only its trigger shows that it has. */
    private static boolean isActivated(final OrderState stop) {
        return stop.terms().trailingDeltaBasisPoints() != 0 && stop.isWorking();
    }

    private Map<String, Object> balance(final Asset asset, final FuturesEntry entry) {
        final long isolated = isolatedBalances.keySet().stream().flatMap(id -> Stream.ofNullable(catalogue.instrument(id)))
            .filter(it -> it.quote().equals(asset)).mapToLong(it -> isolatedBalances.get(it.instrumentId())).sum();
        return Json.object("a", asset.symbol(), "wb", asset.amountText(entry.walletBalance() + isolated),
            "cw", asset.amountText(entry.walletBalance()), "bc", asset.amountText(entry.fill().lots() == 0 ? entry.amount() : 0));
    }

    private static Map<String, Object> position(final Instrument it, final Holding held, final PositionTail totals) {
        return Json.object("s", MarketEndpoints.symbol(it), "ps", "BOTH", "pa", it.quantityText(held.lots()),
            "bep", Holding.meanPriceText(it, totals.breakEvenValue(), held.lots()), "cr", it.quoteText(totals.realised()),
            "ep", held.entryPriceText(it), "up", it.quoteText(held.profit(it)), "mt", held.isIsolated() ? "isolated" : "cross",
            "iw", it.quoteText(held.isolatedBalance()), "mp", it.priceText(held.markTicks()), "mm",
                it.quoteText(held.maintenance()));
    }

    private static String reason(final FuturesEntry entry) {
        return switch (entry.cause()) {
            case TRANSFER -> entry.amount() > 0 ? "DEPOSIT" : "WITHDRAW";
            case FUNDING -> "FUNDING_FEE";
            case INSURANCE -> entry.fill().lots() != 0 ? "ORDER" : "INSURANCE_CLEAR";
            case ISOLATED_MARGIN -> "MARGIN_TRANSFER";
            case SETTINGS -> "MARGIN_TYPE_CHANGE";
            default -> "ORDER";
        };
    }

    private static Map<String, Object> shortened(final Map<String, Object> response, final String names) {
        final Map<String, Object> fields = Json.object();
        Stream.of(names.split(" ")).map(pair -> pair.split("=")).filter(pair -> response.containsKey(pair[1]))
            .forEach(pair -> fields.put(pair[0], response.get(pair[1])));
        return fields;
    }

    private void publish(final String kind, final long timeNs, final Object... fields) {
        final Map<String, Object> event = Json.object("e", kind, "E", Spelling.ms(timeNs), "T", Spelling.ms(timeNs));
        event.putAll(Json.object(fields));
        publisher.accept(event);
    }
}
