package io.bourse.client.cluster;

import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import org.agrona.MutableDirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The terms of a new order, in ticks and lots of its instrument.
 *
 * @param type                     order type
 * @param timeInForce              time in force
 * @param priceTicks               limit price; 0 for types without one
 * @param quantityLots             quantity; 0 if {@code quoteAmount} is used
 * @param quoteAmount              amount of a market order, in quote minor units; else 0
 * @param stopPriceTicks           trigger price of a stop order, or activation price of a trailing stop; else 0
 * @param trailingDeltaBasisPoints trailing distance of a trailing stop; else 0
 * @param displayLots              displayed quantity of an iceberg order; else 0
 * @param expireTimeNs             expiry time of a GTD order, in ns since the epoch; else 0
 * @param selfTradePrevention      self-trade prevention mode; in a request, NONE is the account's default and ALLOW is none
 * @param sessionId                session of the client, not interpreted; 0 for none
 * @param cancelOnDisconnect       whether the order is cancelled when the session ends
 * @param clientOrderId            up to 36 ASCII characters; null or empty for none
 * @param entry                    terms that apply only on entry
 * @param labels                   those that are not 0
 */
public record NewOrder(
    OrderType type, TimeInForce timeInForce, long priceTicks, long quantityLots, long quoteAmount, long stopPriceTicks,
    int trailingDeltaBasisPoints, long displayLots, long expireTimeNs, SelfTradePrevention selfTradePrevention,
    long sessionId, boolean cancelOnDisconnect, String clientOrderId, Entry entry, Map<OrderLabel, Long> labels,
    Set<OrderFlag> flags) {

    /**
     * Terms that apply only on entry. Open orders and orders of a list have {@link #NONE}.
     *
     * @param pricing         how the order gets its limit; the limit of a pegged order is an optional cap
     * @param pegOffsetLevels price levels behind the best price, 0 to 100
     * @param minimumLots     a limit IOC order trades at least this much or nothing; else 0
     */
    public record Entry(Pricing pricing, int pegOffsetLevels, long minimumLots) {
        /** A fixed price and no minimum quantity. */
        public static final Entry NONE = new Entry(Pricing.FIXED, 0, 0);
    }

    /** Creates a limit order without optional terms. */
    public static NewOrder limit(
        final TimeInForce timeInForce, final long priceTicks, final long quantityLots, final String clientOrderId) {
        return new NewOrder(OrderType.LIMIT, timeInForce, priceTicks, quantityLots, 0, 0, 0, 0, 0, SelfTradePrevention.NONE,
            0, false, clientOrderId, Entry.NONE, Map.of(), Set.of());
    }

    /**
     * Encodes the command except for its header, which must precede the block.
     *
     * @param packedClientOrderId packed by the caller before the message is begun, because packing fails if the text does not
     *                            fit
     */
    public void encode(
        final Text packedClientOrderId, final int instrumentId, final Side side, final NewOrderEncoder message) {
        packedClientOrderId.encode(message.clientOrderId());
        message.priceTicks(priceTicks).quantityLots(quantityLots).quoteAmount(quoteAmount).instrumentId(instrumentId)
            .side(side).orderType(type).timeInForce(timeInForce).stopPriceTicks(stopPriceTicks).displayLots(displayLots)
            .expireTimeNs(expireTimeNs).sessionId(sessionId).trailingDeltaBasisPoints(trailingDeltaBasisPoints)
            .selfTradePrevention(selfTradePrevention).cancelOnDisconnect((short) (cancelOnDisconnect ? 1 : 0))
            .minimumLots(entry.minimumLots).pegOffsetLevels(entry.pegOffsetLevels).pricing(entry.pricing);
        appendLabels(List.of(this), message.buffer(), message.offset());
    }

    /** The same order with another mode of self-trade prevention. */
    public NewOrder withSelfTradePrevention(final SelfTradePrevention mode) {
        return new NewOrderBuilder(this).selfTradePrevention(mode).build();
    }

    /** Bytes by which the labels lengthen the block of its command. */
    public int labelsLength() {
        return labels.isEmpty() && flags.isEmpty() ? 0 : LabelTail.LENGTH;
    }

    /** Appends the labels of all orders of the command whose block is at an offset, if one of them has any. */
    static void appendLabels(final List<NewOrder> orders, final MutableDirectBuffer buffer, final int offset) {
        if (orders.stream().anyMatch(order -> order.labelsLength() > 0)) {
            final int tail = LabelTail.append(buffer, offset - MessageHeaderEncoder.ENCODED_LENGTH, orders.size());
            for (int i = 0; i < orders.size(); i++) {
                final int ofOrder = tail + i * LabelTail.LENGTH;
                orders.get(i).labels.forEach((label, value) -> LabelTail.put(buffer, ofOrder, label.ordinal(), value));
                LabelTail.put(buffer, ofOrder, OrderFlag.SLOT, OrderFlag.bits(orders.get(i).flags));
            }
        }
    }
}
