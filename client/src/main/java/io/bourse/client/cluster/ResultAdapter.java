package io.bourse.client.cluster;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.TradeDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes the event frames of the stream, in order, into the outcomes of this gateway's commands. The trades of a command
 * precede its result.
 */
final class ResultAdapter {
    /** Receives the outcomes of this gateway's commands. */
    @FunctionalInterface
    interface Listener {
        /** Whether a request waits for this outcome. Called before the outcome is created. */
        default boolean isAwaited(final long inSequence, final long correlationId) {
            return true;
        }

        /** Called first for each result of this gateway. */
        default void onResult(final CommandResultDecoder result, final boolean isNumbered) {
        }

        void onOutcome(long inSequence, long correlationId, Outcome outcome);

        /** A request of a client session is complete. {@link ClientSessionListener} receives its result. */
        default void onNumberedDone(final long inSequence, final long request) {
        }
    }

    private static final int FILL_WORDS = 7;
    private static final int CHANGE_WORDS = 11;
    private static final int INITIAL_FILLS = 64;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final QuoteRejectedDecoder quoteRejected = new QuoteRejectedDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final int gatewayId;
    private final Listener listener;
    /**
     * Fills of the current command. The array grows with the largest number of fills, which is limited by the number of
     * orders in a book.
     */
    private long[] fills = new long[INITIAL_FILLS * FILL_WORDS];
    private int fillCount;
    /** The fields of each {@link Outcome.Change} of the current command; limited like the fills. */
    private final LongArrayList changes = new LongArrayList();
    /** Of the current command; at most two per quote. */
    private final List<Outcome.RejectedQuote> rejectedQuotes = new ArrayList<>();
    private long acceptedOrderId;
    private long acceptedPriceTicks;
    private SelfTradePrevention acceptedPrevention;
    private long commandLogPosition;

    ResultAdapter(final int gatewayId, final Listener listener) {
        this.gatewayId = gatewayId;
        this.listener = listener;
    }

    void onFrame(final DirectBuffer buffer, final int offset) {
        switch (EventFrame.templateId(buffer, offset)) {
            case TradeDecoder.TEMPLATE_ID -> onTrade(trade.wrapAndApplyHeader(buffer, offset, header));
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                begin(accepted.wrapAndApplyHeader(buffer, offset, header).header().logPosition());
                acceptedOrderId = accepted.orderId();
                acceptedPriceTicks = accepted.priceTicks();
                acceptedPrevention = accepted.selfTradePrevention();
            }
            case OrderAmendedDecoder.TEMPLATE_ID -> {
                begin(amended.wrapAndApplyHeader(buffer, offset, header).header().logPosition());
                addChange(amended.orderId(), amended.accountId(), amended.instrumentId(), amended.priceTicks(),
                    amended.quantityLots(), amended.executedLots(), false, amended.clientOrderId());
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                begin(cancelled.wrapAndApplyHeader(buffer, offset, header).header().logPosition());
                addChange(cancelled.orderId(), cancelled.accountId(), cancelled.instrumentId(), cancelled.priceTicks(),
                    cancelled.executedLots() + cancelled.preventedLots() + cancelled.remainingLots(), cancelled.executedLots(),
                    true, cancelled.clientOrderId());
            }
            case QuoteRejectedDecoder.TEMPLATE_ID -> {
                begin(quoteRejected.wrapAndApplyHeader(buffer, offset, header).header().logPosition());
                rejectedQuotes.add(
                    new Outcome.RejectedQuote(quoteRejected.instrumentId(), quoteRejected.side(), quoteRejected.reason()));
            }
            case CommandResultDecoder.TEMPLATE_ID -> onResult(result.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                return;
            }
        }
    }

    /** Discards what was collected for an earlier log entry, whose result may have been lost. */
    private void begin(final long logPosition) {
        if (logPosition != commandLogPosition) {
            commandLogPosition = logPosition;
            clear();
        }
    }

    private void clear() {
        fillCount = 0;
        acceptedOrderId = 0;
        acceptedPriceTicks = 0;
        rejectedQuotes.clear();
        changes.clear();
    }

    private void addChange(
        final long orderId, final long accountId, final int instrumentId, final long priceTicks, final long quantityLots,
        final long executedLots, final boolean isCancelled, final Packed4Decoder clientOrderId) {
        changes.addLong(orderId);
        changes.addLong(accountId);
        changes.addLong(instrumentId);
        changes.addLong(priceTicks);
        changes.addLong(quantityLots);
        changes.addLong(executedLots);
        changes.addLong(isCancelled ? 1 : 0);
        changes.addLong(clientOrderId.word0());
        changes.addLong(clientOrderId.word1());
        changes.addLong(clientOrderId.word2());
        changes.addLong(clientOrderId.word3());
    }

    private List<Outcome.Change> changes() {
        final List<Outcome.Change> list = new ArrayList<>(changes.size() / CHANGE_WORDS);
        for (int word = 0; word < changes.size(); word += CHANGE_WORDS) {
            list.add(new Outcome.Change(changes.getLong(word), changes.getLong(word + 1), (int) changes.getLong(word + 2),
                changes.getLong(word + 3), changes.getLong(word + 4), changes.getLong(word + 5), changes.getLong(word + 6) == 1,
                PackedAscii.unpack(changes.getLong(word + 7), changes.getLong(word + 8), changes.getLong(word + 9),
                    changes.getLong(word + 10))));
        }
        return List.copyOf(list);
    }

    private void onTrade(final TradeDecoder event) {
        begin(event.header().logPosition());
        int word = fillCount * FILL_WORDS;
        if (word == fills.length) {
            fills = Arrays.copyOf(fills, fills.length * 2);
        }
        fills[word++] = event.tradeId();
        fills[word++] = event.priceTicks();
        fills[word++] = event.quantityLots();
        fills[word++] = event.quoteAmount();
        fills[word++] = event.takerFee();
        fills[word++] = event.takerOrderId();
        fills[word] = event.takerFeeAssetId();
        fillCount++;
    }

    private void onResult(final CommandResultDecoder event) {
        begin(event.header().logPosition());
        final long inSequence = event.inSequence();
        final long correlationId = event.correlationId();
        final boolean isNumbered =
            event.clientSessionId() != 0 || event.commandTemplateId() == OpenSessionDecoder.TEMPLATE_ID;
        if (event.gatewayId() == gatewayId) {
            listener.onResult(event, isNumbered);
        }
        if (event.gatewayId() == gatewayId && isNumbered) {
            listener.onNumberedDone(inSequence, correlationId);
        } else if (event.gatewayId() == gatewayId && listener.isAwaited(inSequence, correlationId)) {
            listener.onOutcome(inSequence, correlationId, outcome(event));
        }
        clear();
    }

    private Outcome outcome(final CommandResultDecoder event) {
        final OrderStatus status = event.orderStatus();
        return new Outcome(
            event.resultCode(),
            event.subjectId(),
            status == OrderStatus.NULL_VAL || status == OrderStatus.SBE_UNKNOWN ? null : status,
            event.executedLots(),
            event.executedQuote(),
            event.remainingLots(),
            event.count(),
            event.available(),
            event.locked(),
            event.header().timestampNs(),
            event.header().eventSequence(),
            fills(event.subjectId()),
            event.subjectId() == acceptedOrderId ? acceptedPriceTicks : 0,
            List.copyOf(rejectedQuotes),
            changes(),
            event.subjectId() == acceptedOrderId && acceptedOrderId != 0 ? acceptedPrevention : null);
    }

    /** Returns the fills of one order, without those of stop orders that the command triggered. */
    private List<Outcome.Fill> fills(final long orderId) {
        final List<Outcome.Fill> list = new ArrayList<>(fillCount);
        for (int i = 0; i < fillCount; i++) {
            final int word = i * FILL_WORDS;
            if (fills[word + 5] == orderId) {
                list.add(new Outcome.Fill(fills[word], fills[word + 1], fills[word + 2], fills[word + 3], fills[word + 4],
                    (int) fills[word + 6]));
            }
        }
        return List.copyOf(list);
    }
}
