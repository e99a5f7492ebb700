package io.bourse.service;

import io.bourse.engine.EngineLimits;
import io.bourse.engine.Order;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.AccountsCommandEncoder;
import io.bourse.schema.AmendAndRenameOrderEncoder;
import io.bourse.schema.CancelAllEncoder;
import io.bourse.schema.ChangeMaxPriceEncoder;
import io.bourse.schema.ChangePerpetualTermsEncoder;
import io.bourse.schema.ControlPerpetualEncoder;
import io.bourse.schema.DeclareExchangeKindEncoder;
import io.bourse.schema.DepositPlayMoneyEncoder;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.RemoveInstrumentEncoder;
import io.bourse.schema.ReplaceOrderEncoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.SetExitsEncoder;
import io.bourse.schema.SetLimitEncoder;
import io.bourse.schema.SetSelfTradePreventionEncoder;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the decoding of current and older message versions into engine calls. */
class IngressAdapterTest {
    private static final int BLOCK_OF_NEW_ORDER_0 = 95;
    private static final int BLOCK_OF_CANCEL_ALL_0 = 36;
    private static final int BLOCK_OF_REPLACE_ORDER_0 = 122;

    private final ServiceBench bench = new ServiceBench(EngineLimits.defaults());

    @BeforeEach
    void define() {
        BenchMarket.define(bench, 1, 2, 1_000_000_000_000L);
    }

    @Test
    void shouldTellTheEngineEveryFieldOfANewOrder() {
        newOrder(OrderType.STOP_LOSS_LIMIT, 0, 110_000);
        bench.deliver(ServiceBench.HEADER_LENGTH + NewOrderEncoder.BLOCK_LENGTH);

        // A stop is accepted before the first trade.
        assertEquals(ResultCode.OK, bench.result().resultCode());
        final Order order = bench.engine.nextOpenOrder(1, 0, 0);
        assertEquals(110_000, order.stopPriceTicks());
        assertEquals(5, order.displayLots());
        assertEquals(1_000_000_000_000L, order.expireTimeNs());
        assertEquals(77, order.sessionId());
        assertEquals(io.bourse.engine.SelfTradePrevention.DECREMENT, order.selfTradePrevention());
        assertTrue(order.isCancelOnDisconnect());
        assertEquals(1_000_000_000_000L, bench.engine.nextDeadlineNs());
    }

    @Test
    void shouldTakeANewOrderOfVersion0WithDefaultsWhateverLiesBehindIt() {
        newOrder(OrderType.LIMIT, 0, Long.MIN_VALUE);
        downgrade(BLOCK_OF_NEW_ORDER_0);

        assertEquals(ResultCode.OK, bench.result().resultCode());
        final Order order = bench.engine.nextOpenOrder(1, 0, 0);
        assertEquals(0, order.stopPriceTicks());
        assertEquals(0, order.displayLots());
        assertEquals(0, order.expireTimeNs());
        assertEquals(0, order.sessionId());
        assertEquals(0, order.trailingDeltaBasisPoints());
        assertEquals(io.bourse.engine.SelfTradePrevention.NONE, order.selfTradePrevention());
        assertFalse(order.isCancelOnDisconnect());
    }

    @Test
    void shouldTakeReplaceAndCancelAllOfVersion0() {
        newOrder(OrderType.LIMIT, 0, 0);
        downgrade(BLOCK_OF_NEW_ORDER_0);
        final ReplaceOrderEncoder replace =
            new ReplaceOrderEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(replace.header(), 1);
        replace.originalClientOrderId().word0(0).word1(0).word2(0).word3(0);
        replace.clientOrderId().word0(0).word1(0).word2(0).word3(0);
        replace.originalOrderId(bench.result().subjectId()).priceTicks(99_999).quantityLots(7).orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC);
        downgrade(BLOCK_OF_REPLACE_ORDER_0);
        assertEquals(ResultCode.OK, bench.result().resultCode());
        assertEquals(99_999, bench.engine.nextOpenOrder(1, 0, 0).priceTicks());

        final CancelAllEncoder cancelAll = new CancelAllEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(cancelAll.header(), 1);
        cancelAll.instrumentId(0).sessionId(5).side(Side.SELL);
        downgrade(BLOCK_OF_CANCEL_ALL_0);
        assertEquals(1, bench.result().count());
        assertNull(bench.engine.nextOpenOrder(1, 0, 0));
    }

    @Test
    void shouldDropNewCommandsAsTheOlderLeaderDoes() {
        final ServiceBench older = new ServiceBench(EngineLimits.defaults(), RuleLevel.V0_8);
        final var declare = new DeclareExchangeKindEncoder().wrapAndApplyHeader(older.message, 0, older.messageHeader);
        older.header(declare.kind(ExchangeKind.REAL).header(), 0);
        final long hash = older.engine.stateHash();
        final long eventCount = older.eventCount;

        older.deliver(ServiceBench.HEADER_LENGTH + DeclareExchangeKindEncoder.BLOCK_LENGTH);
        assertEquals(hash, older.engine.stateHash());
        assertEquals(eventCount, older.eventCount);

        older.engine.raiseRuleLevel(RuleLevel.V0_9);
        older.deliver(ServiceBench.HEADER_LENGTH + DeclareExchangeKindEncoder.BLOCK_LENGTH);
        assertEquals(io.bourse.engine.ExchangeKind.REAL, older.engine.exchangeKind());
    }

    @Test
    void shouldKeepEachCommandFromTheRulesBeforeIt() {
        assertFirstKnown(RuleLevel.V0_9, DepositPlayMoneyEncoder.TEMPLATE_ID, ChangeMaxPriceEncoder.TEMPLATE_ID,
            AccountsCommandEncoder.TEMPLATE_ID, RemoveInstrumentEncoder.TEMPLATE_ID, SetLimitEncoder.TEMPLATE_ID,
            AmendAndRenameOrderEncoder.TEMPLATE_ID);
        assertFirstKnown(RuleLevel.V0_10, SetSelfTradePreventionEncoder.TEMPLATE_ID);
        assertFirstKnown(RuleLevel.V0_11, ControlPerpetualEncoder.TEMPLATE_ID, ChangePerpetualTermsEncoder.TEMPLATE_ID);
        assertFirstKnown(RuleLevel.V0_13, SetExitsEncoder.TEMPLATE_ID);
    }

    private static void assertFirstKnown(final RuleLevel first, final int... templateIds) {
        for (final int templateId : templateIds) {
            assertEquals(first, EarlierMessages.firstLevel(templateId), "templateId=" + templateId);
        }
    }

    @Test
    void shouldEndATimerInOneResultOfGateway0() {
        newOrder(OrderType.LIMIT, 1_000_000, 0);
        bench.deliver(ServiceBench.HEADER_LENGTH + NewOrderEncoder.BLOCK_LENGTH);
        assertEquals(1_000_000, bench.engine.nextDeadlineNs());
        bench.timestampNs = 1_000_000;
        bench.timer();

        assertEquals(0, bench.result().gatewayId());
        assertEquals(0, bench.result().commandTemplateId());
        assertEquals(0, bench.result().subjectId());
        assertNull(bench.engine.nextOpenOrder(1, 0, 0));
        assertEquals(Long.MAX_VALUE, bench.engine.nextDeadlineNs());
    }

    /** Encodes an order. An expiry time of 0 means that it does not expire during the test. */
    private void newOrder(final OrderType type, final long expireTimeNs, final long stopPriceTicks) {
        final NewOrderEncoder order = new NewOrderEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(order.header(), 1);
        order.clientOrderId().word0(0).word1(0).word2(0).word3(0);
        order.priceTicks(100_000).quantityLots(10).quoteAmount(0).instrumentId(1).side(Side.BUY).orderType(type)
            .timeInForce(TimeInForce.GTD).stopPriceTicks(stopPriceTicks).displayLots(5)
            .expireTimeNs(expireTimeNs == 0 ? 1_000_000_000_000L : expireTimeNs).sessionId(77).trailingDeltaBasisPoints(0)
            .selfTradePrevention(SelfTradePrevention.DECREMENT).cancelOnDisconnect((short) 1)
            .minimumLots(0).pegOffsetLevels(0).pricing(Pricing.FIXED);
    }

    /** Rewrites the message as schema version 0. */
    private void downgrade(final int blockLength) {
        final MessageHeaderEncoder header = new MessageHeaderEncoder().wrap(bench.message, 0);
        header.version(0).blockLength(blockLength);
        if (blockLength == BLOCK_OF_NEW_ORDER_0) {
            new NewOrderEncoder().wrap(bench.message, ServiceBench.HEADER_LENGTH).timeInForce(TimeInForce.GTC);
        }
        bench.deliver(ServiceBench.HEADER_LENGTH + blockLength);
    }
}
