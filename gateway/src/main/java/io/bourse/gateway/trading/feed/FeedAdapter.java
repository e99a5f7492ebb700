package io.bourse.gateway.trading.feed;

import io.bourse.client.Asset;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.Instrument;
import io.bourse.gateway.trading.feed.FeedEvent.Head;
import io.bourse.gateway.trading.feed.FeedEvent.OrderChange;
import io.bourse.gateway.trading.feed.FeedEvent.OrderName;
import io.bourse.gateway.trading.feed.FeedEvent.Party;
import io.bourse.gateway.trading.feed.FeedEvent.Payment;
import io.bourse.gateway.trading.feed.FeedEvent.PaymentStep;
import io.bourse.gateway.trading.feed.FeedEvent.Type;
import io.bourse.schema.AccountCreatedDecoder;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.DepositAppliedDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;
import io.bourse.schema.TransferAppliedDecoder;
import io.bourse.schema.WithdrawalFinishedDecoder;
import io.bourse.schema.WithdrawalOutcome;
import io.bourse.schema.WithdrawalRequestedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.ForcedOrder;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OffBookFill;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;

import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongFunction;

/**
 * Turns recorded events into those of the feed. It names each kind that it shows, so the rows of users, which hold secrets and
 * password hashes, cannot reach a reader.
 */
public final class FeedAdapter {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final IntFunction<Asset> assets;
    private final IntFunction<Instrument> markets;

    /** Both functions find a definition by its id, and throw if there is none. */
    public FeedAdapter(final IntFunction<Asset> assets, final IntFunction<Instrument> markets) {
        this.assets = assets;
        this.markets = markets;
    }

    /** The type of a recorded event in the feed; null if the feed leaves it out. */
    public Type type(final DirectBuffer buffer, final int offset) {
        return switch (EventFrame.templateId(buffer, offset)) {
            case AccountCreatedDecoder.TEMPLATE_ID -> Type.ACCOUNT;
            case OrderAcceptedDecoder.TEMPLATE_ID, OrderAmendedDecoder.TEMPLATE_ID, OrderTriggeredDecoder.TEMPLATE_ID,
                OrderCancelledDecoder.TEMPLATE_ID -> Type.ORDER;
            case OrderExpiredDecoder.TEMPLATE_ID ->
                OffBookFill.isIn(new OrderExpiredDecoder().wrapAndApplyHeader(buffer, offset, header)) ? Type.FILL : Type.ORDER;
            case TradeDecoder.TEMPLATE_ID -> Type.TRADE;
            case PreventedMatchDecoder.TEMPLATE_ID -> Type.PREVENTED_MATCH;
            case BalanceChangedDecoder.TEMPLATE_ID -> Type.LEDGER;
            case DepositAppliedDecoder.TEMPLATE_ID, WithdrawalRequestedDecoder.TEMPLATE_ID, WithdrawalFinishedDecoder.TEMPLATE_ID,
                TransferAppliedDecoder.TEMPLATE_ID -> Type.PAYMENT;
            case PositionChangedDecoder.TEMPLATE_ID -> Type.POSITION;
            default -> null;
        };
    }

    /** Converts an event that has a type. */
    public FeedEvent convert(final Type type, final DirectBuffer buffer, final int offset, final EventCheckpoint place) {
        final Head head = new Head(type, place.cursor(), place.eventSequence(),
            TimeUnit.NANOSECONDS.toMillis(EventFrame.timestampNs(buffer, offset)));
        return switch (EventFrame.templateId(buffer, offset)) {
            case AccountCreatedDecoder.TEMPLATE_ID ->
                convert(head, new AccountCreatedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                convert(head, new OrderAcceptedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case OrderAmendedDecoder.TEMPLATE_ID ->
                convert(head, new OrderAmendedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                convert(head, new OrderTriggeredDecoder().wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID ->
                convert(head, new OrderCancelledDecoder().wrapAndApplyHeader(buffer, offset, header));
            case OrderExpiredDecoder.TEMPLATE_ID ->
                convert(head, new OrderExpiredDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TradeDecoder.TEMPLATE_ID ->
                convert(head, new TradeDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PreventedMatchDecoder.TEMPLATE_ID ->
                convert(head, new PreventedMatchDecoder().wrapAndApplyHeader(buffer, offset, header));
            case BalanceChangedDecoder.TEMPLATE_ID ->
                convert(head, new BalanceChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case DepositAppliedDecoder.TEMPLATE_ID ->
                convert(head, new DepositAppliedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case WithdrawalRequestedDecoder.TEMPLATE_ID ->
                convert(head, new WithdrawalRequestedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case WithdrawalFinishedDecoder.TEMPLATE_ID ->
                convert(head, new WithdrawalFinishedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TransferAppliedDecoder.TEMPLATE_ID ->
                convert(head, new TransferAppliedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PositionChangedDecoder.TEMPLATE_ID ->
                convert(head, new PositionChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> throw new IllegalArgumentException("the feed has no event " + EventFrame.templateId(buffer, offset));
        };
    }

    private static FeedEvent convert(final Head head, final AccountCreatedDecoder it) {
        final UUID userId = new UUID(it.externalId().high(), it.externalId().low());
        return new FeedEvent.Account(head, it.accountId(), userId.toString(), ifPositive(it.masterAccountId(), Long::valueOf));
    }

    private FeedEvent convert(final Head head, final OrderAcceptedDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        final FeedEvent.Terms terms = new FeedEvent.Terms(it.orderType().name(), it.timeInForce().name(),
            ifPositive(it.quoteAmount(), market::quoteText), ifPositive(it.stopPriceTicks(), market::priceText),
            ifPositive(it.trailingDeltaBasisPoints(), Long::valueOf), ifPositive(it.displayLots(), market::quantityText),
            ifPositive(it.expireTimeNs(), TimeUnit.NANOSECONDS::toMillis), ifPositive(it.orderListId(), Long::toString),
            ForcedOrder.of(OrderFlag.of(LabelTail.flags(it)), LabelTail.of(it)).map(ForcedOrder::name).orElse(null));
        final String quantity = ifPositive(it.quantityLots(), market::quantityText);
        return new FeedEvent.Order(head, OrderChange.ACCEPTED,
            name(it.accountId(), market, it.orderId(), it.clientOrderId(), it.side()),
            ifPositive(it.priceTicks(), market::priceText), quantity, "0", quantity, null, terms);
    }

    private FeedEvent convert(final Head head, final OrderAmendedDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        return new FeedEvent.Order(head, OrderChange.AMENDED,
            name(it.accountId(), market, it.orderId(), it.clientOrderId(), it.side()),
            ifPositive(it.priceTicks(), market::priceText), market.quantityText(it.quantityLots()),
            market.quantityText(it.executedLots()), market.quantityText(it.remainingLots()), null, null);
    }

    private FeedEvent convert(final Head head, final OrderTriggeredDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        return new FeedEvent.Order(head, OrderChange.TRIGGERED,
            name(it.accountId(), market, it.orderId(), it.clientOrderId(), it.side()), null, null, null, null, null, null);
    }

    private FeedEvent convert(final Head head, final OrderCancelledDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        return new FeedEvent.Order(head, OrderChange.CANCELLED,
            name(it.accountId(), market, it.orderId(), it.clientOrderId(), it.side()),
            ifPositive(it.priceTicks(), market::priceText), null, market.quantityText(it.executedLots()),
            market.quantityText(it.remainingLots()), it.reason().name(), null);
    }

    private FeedEvent convert(final Head head, final OrderExpiredDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        final OrderName name = name(it.accountId(), market, it.orderId(), it.clientOrderId(), it.side());
        if (head.eventType() == Type.FILL) {
            return new FeedEvent.Fill(head, name, OffBookFill.id(it.orderId()), market.priceText(it.priceTicks()),
                market.quantityText(it.executedLots()), market.quoteText(OffBookFill.quoteAmount(it)));
        }
        return new FeedEvent.Order(head, OrderChange.EXPIRED, name, ifPositive(it.priceTicks(), market::priceText), null,
            market.quantityText(it.executedLots()), market.quantityText(it.remainingLots()), it.reason().name(), null);
    }

    private FeedEvent convert(final Head head, final TradeDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        final Asset ofMaker = market.feeAsset(it.makerFeeAssetId(), it.takerSide() == Side.SELL);
        final Asset ofTaker = market.feeAsset(it.takerFeeAssetId(), it.takerSide() == Side.BUY);
        return new FeedEvent.Trade(head, market.symbol(), it.tradeId(), market.priceText(it.priceTicks()),
            market.quantityText(it.quantityLots()), market.quoteText(it.quoteAmount()),
            new Party(it.makerAccountId(), Long.toString(it.makerOrderId()), opposite(it.takerSide()),
                ofMaker.amountText(it.makerFee()), ofMaker.symbol(), null, market.quantityText(it.makerRemainingLots())),
            new Party(it.takerAccountId(), Long.toString(it.takerOrderId()), it.takerSide().name(),
                ofTaker.amountText(it.takerFee()), ofTaker.symbol(), null, market.quantityText(it.takerRemainingLots())));
    }

    private FeedEvent convert(final Head head, final PreventedMatchDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        return new FeedEvent.PreventedMatch(head, market.symbol(), market.priceText(it.priceTicks()),
            new Party(it.makerAccountId(), Long.toString(it.makerOrderId()), opposite(it.takerSide()), null, null,
                market.quantityText(it.makerPreventedLots()), market.quantityText(it.makerRemainingLots())),
            new Party(it.takerAccountId(), Long.toString(it.takerOrderId()), it.takerSide().name(), null, null,
                market.quantityText(it.takerPreventedLots()), market.quantityText(it.takerRemainingLots())));
    }

    private FeedEvent convert(final Head head, final BalanceChangedDecoder it) {
        final Asset asset = assets.apply(it.assetId());
        return new FeedEvent.Ledger(head, it.accountId(), asset.symbol(), it.cause().name(),
            ifPositive(it.referenceId(), Long::toString),
            it.instrumentId() == 0 ? null : markets.apply(it.instrumentId()).symbol(),
            asset.amountText(it.availableDelta()), asset.amountText(it.lockedDelta()), asset.amountText(it.available()),
            asset.amountText(it.locked()));
    }

    private FeedEvent convert(final Head head, final DepositAppliedDecoder it) {
        final Asset asset = assets.apply(it.assetId());
        return new Payment(head, PaymentStep.DEPOSIT, it.accountId(), asset.symbol(), asset.amountText(it.amount()), null, null);
    }

    private FeedEvent convert(final Head head, final WithdrawalRequestedDecoder it) {
        final Asset asset = assets.apply(it.assetId());
        return new Payment(head, PaymentStep.WITHDRAWAL_REQUESTED, it.accountId(), asset.symbol(), asset.amountText(it.amount()),
            Long.toString(it.withdrawalId()), null);
    }

    private FeedEvent convert(final Head head, final WithdrawalFinishedDecoder it) {
        final Asset asset = assets.apply(it.assetId());
        final PaymentStep step =
            it.outcome() == WithdrawalOutcome.SETTLED ? PaymentStep.WITHDRAWAL_SETTLED : PaymentStep.WITHDRAWAL_REJECTED;
        return new Payment(head, step, it.accountId(), asset.symbol(), asset.amountText(it.amount()),
            Long.toString(it.withdrawalId()), null);
    }

    private FeedEvent convert(final Head head, final TransferAppliedDecoder it) {
        final Asset asset = assets.apply(it.assetId());
        return new Payment(head, PaymentStep.TRANSFER, it.accountId(), asset.symbol(), asset.amountText(it.amount()), null,
            it.toAccountId());
    }

    private FeedEvent convert(final Head head, final PositionChangedDecoder it) {
        final Asset asset = assets.apply(it.assetId());
        return new FeedEvent.Position(head, it.accountId(), asset.symbol(), it.cause().name(),
            ifPositive(it.referenceId(), Long::toString), ifPositive(it.orderId(), Long::toString), asset.amountText(it.amount()),
            asset.amountText(it.fee()), asset.amountText(it.walletBalance()), it.instrumentId() == 0 ? null : holding(it));
    }

    private FeedEvent.Holding holding(final PositionChangedDecoder it) {
        final Instrument market = markets.apply(it.instrumentId());
        final boolean isFill = it.filledLots() != 0;
        return new FeedEvent.Holding(market.symbol(), isFill ? market.quantityText(it.filledLots()) : null,
            isFill ? market.priceText(it.priceTicks()) : null, market.quantityText(it.lots()), market.quoteText(it.cost()),
            it.isIsolated() == 0 ? null : market.quoteText(it.isolatedBalance()), it.leverage());
    }

    private static OrderName name(
        final long accountId, final Instrument market, final long orderId, final Packed4Decoder clientOrderId, final Side side) {
        final String own = PackedAscii.unpack(clientOrderId);
        return new OrderName(accountId, market.symbol(), Long.toString(orderId), own.isEmpty() ? null : own, side.name());
    }

    private static String opposite(final Side side) {
        return (side == Side.BUY ? Side.SELL : Side.BUY).name();
    }

    /** A field that an event lacks is 0, or negative if the event is older than the field. */
    private static <T> T ifPositive(final long value, final LongFunction<T> shown) {
        return value > 0 ? shown.apply(value) : null;
    }
}
