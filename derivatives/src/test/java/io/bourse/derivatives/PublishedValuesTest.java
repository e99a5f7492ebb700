package io.bourse.derivatives;

import io.bourse.derivatives.PositionChange.Cause;
import io.bourse.derivatives.Terms.Bracket;
import io.bourse.engine.RejectReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.bourse.derivatives.Desk.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Worked examples of Binance, freqtrade, BitMEX and Vega, and mistakes that other exchanges have had to fix. */
class PublishedValuesTest {
    private static final long RICH = 8;
    private static final Bracket FIVE_PERCENT = new Bracket(0, 10, 50_000);

    private final Desk desk = new Desk();

    /** A tick is 0.01 and a lot 0.001, so money has five decimals. */
    @ParameterizedTest
    @CsvSource({"3683979, 109488, 115326, 2631689", "3683979, 0, 111478, 0", "0, 109488, 0, 1877873"})
    void shouldGiveTheLiquidationPricesOfFreqtrade(
        final long etherLots, final long bitcoinLots, final long etherTicks, final long bitcoinTicks) {
        list(Map.of(), new Bracket(0, 9, 50_000), new Bracket(2_707_300_00000L, 9, 100_000));
        list(Map.of(), new Bracket(0, 20, 5_000), new Bracket(815_000_00000L, 20, 25_000));
        assertEquals(135_365_00000L, desk.market(1).terms().deduction(1));
        assertEquals(16_300_00000L, desk.market(2).terms().deduction(1));
        desk.index(1_456_84, 32_481_98);
        ok(desk.transfer(1, 1_535_443_01000L));
        if (etherLots > 0) {
            desk.trade(1, RICH, 1, etherLots, 1_456_84);
        }
        if (bitcoinLots > 0) {
            desk.trade(1, RICH, 2, bitcoinLots, 32_481_98);
        }
        desk.index(1_335_18, 31_967_27);

        assertEquals(List.of(etherTicks, bitcoinTicks), List.of(liquidation(1, 1), liquidation(2, 1)));
    }

    @ParameterizedTest
    @CsvSource({"1000, 46266500", "-1000, 46920500"})
    void shouldAskForTheOrderCostOfBinance(final long lots, final long cost) {
        list(Map.of(), new Bracket(0, 125, 4_000));
        desk.index(9_259_84);
        ok(desk.transfer(1, cost - 1));
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.order(1, 1, lots, 9_253_30));
        ok(desk.transfer(1, 1));
        ok(desk.order(1, 1, lots, 9_253_30));
        assertEquals(462_66500, desk.position(1, 1).needs().orderMargin());
    }

    @Test
    void shouldDeriveTheDeductionsOfBinance() {
        final Terms terms = Desk.terms(Map.of(), new Bracket(0, 125, 4_000), new Bracket(50_000, 100, 5_000),
            new Bracket(600_000, 75, 6_500), new Bracket(3_000_000, 50, 10_000));
        assertEquals(List.of(0L, 50L, 950L, 11_450L), IntStream.range(0, 4).mapToObj(terms::deduction).toList());
    }

    @ParameterizedTest
    @CsvSource({"1131266, 1131683, 369", "1000000, 1000429, 429"})
    void shouldGiveThePremiumAndRateOfBinance(final long index, final long bid, final long premiumPpm) {
        list(Map.of(), FIVE_PERCENT);
        desk.index(index);
        ok(desk.order(RICH, 1, 1, bid));
        desk.holdUntilBeforeFunding(2, index);
        desk.index(index);
        desk.index(index);

        assertEquals(premiumPpm, Math.round(desk.market(1).rates().premium() / 100.0));
        assertEquals(10_000, desk.market(1).rates().lastRate());
    }

    @Test
    void shouldDeleverageInTheOrderOfBitmex() {
        list(Map.of(), FIVE_PERCENT);
        desk.index(1_000);
        final long[] lots = {10, 10, 20, 30, 20, 10};
        final long[] scores = {3, 6, 1, 4, 5, 2};
        for (int i = 0; i < lots.length; i++) {
            ok(desk.transfer(i + 1, lots[i] * (6_000 / scores[i] - 200)));
            desk.trade(i + 1, RICH, 1, lots[i], 1_000);
        }
        ok(desk.transfer(7, 2_000));
        desk.trade(RICH, 7, 1, 20, 1_000);
        desk.index(1_200);

        assertEquals(List.of(10L, 0L, 20L, 30L, 10L, 10L, 0L), LongStream.rangeClosed(1, 7).mapToObj(it -> desk.lots(it, 1))
            .toList());
    }

    @Test
    void shouldAverageTheEntryLikeVega() {
        openLong(Map.of(), 1_000, 1, 100);
        desk.trade(1, RICH, 1, 1, 90);
        assertEquals(2 * 95, desk.position(1, 1).cost());
        desk.index(90);
        assertEquals(1_000 - 10, desk.wallet(1).equity());
        desk.allowGaps();
        desk.index(60);
        assertEquals(1_000 - 70, desk.wallet(1).equity());
    }

    @Test
    void shouldSellTheFundsPositionInTheSlicesOfVega() {
        openLong(Map.of(Term.FUND_SALE_MAX_LOTS, 100L, Term.FUND_SALE_ALL_LOTS, 50L), 2_800, 280, 100);
        desk.hold(6, 92);
        ok(desk.order(RICH, 1, 1_000, 92));
        for (int second = 0; second < 5; second++) {
            desk.index(92);
        }

        assertEquals(List.of(100L, 90L, 45L, 45L), desk.entries(Desk.HOUSE, Cause.TRADE).stream().map(it -> -it.filledLots())
            .toList());
    }

    @Test
    void shouldLeaveTheRemainderInTheCost() {
        openLong(Map.of(), 1_000, 1, 100);
        desk.trade(1, RICH, 1, 2, 101);
        desk.entries.clear();
        for (int i = 0; i < 3; i++) {
            desk.trade(RICH, 1, 1, 1, 102);
        }

        assertEquals(List.of(1L, 1L, 2L), desk.entries(1, Cause.TRADE).stream().map(Desk.Entry::amount).toList());
    }

    @Test
    void shouldLiquidateAnIsolatedPositionAtTheFirstUnsafeTick() {
        list(Map.of(Term.LIQUIDATION_FEE_PPM, 10_000L), new Bracket(0, 10, 4_000));
        desk.index(50_000);
        ok(desk.transfer(1, 5_777));
        ok(desk.isolate(1, 1, true));
        desk.trade(1, RICH, 1, 1, 50_000);
        desk.hold(6, 45_181);
        assertEquals(1, desk.lots(1, 1));
        desk.hold(6, 45_180);

        final Desk.Entry takeover = desk.entries(1, Cause.TAKEOVER).getFirst();
        assertEquals(45_180, takeover.priceTicks());
        assertEquals(45_000, takeover.priceTicks() - takeover.fee());
        assertEquals(777, desk.wallet(1).balance());
    }

    @Test
    void shouldKeepTheMarginOfARestingOrder() {
        list(Map.of(), FIVE_PERCENT);
        desk.index(500);
        ok(desk.transfer(1, 1_000));
        ok(desk.order(1, 1, 10, 500));

        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.transfer(1, -501));
        ok(desk.transfer(1, -500));
    }

    @Test
    void shouldNotLendIsolatedProfitToCrossOrders() {
        list(Map.of(), FIVE_PERCENT);
        ok(desk.isolate(1, 1, true));
        openLong(Map.of(), 120, 10, 100);
        desk.index(200, 100);

        assertEquals(20, desk.wallet(1).balance());
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.order(1, 2, 5, 100));
    }

    @Test
    void shouldLiquidateAfterFundingWithoutAChangeOfPrice() {
        // The mean price of these bids is 953.325, which is a premium of 0.35 %.
        openLong(Map.of(Term.IMPACT_AMOUNT, 38_133L), 1_000, 10, 1_000);
        ok(desk.order(RICH, 1, 13, 954));
        ok(desk.order(RICH, 1, 27, 953));
        // A round that is missed in an outage forgets the samples so far.
        ok(desk.set(1, Safeguard.REOPEN_MS, 0));
        desk.pass(TimeUnit.HOURS.toNanos(9));
        desk.pass(desk.market(1).rates().nextRoundNs() - desk.header.timestampNs);
        desk.holdUntilBeforeFunding(2, 950);
        desk.index(950);
        assertEquals(List.of(10L, 500L), List.of(desk.lots(1, 1), desk.wallet(1).equity()));
        desk.index(950);

        assertEquals(300_000, desk.market(1).rates().lastRate());
        assertEquals(-29, desk.entries(1, Cause.FUNDING).getFirst().amount());
        assertEquals(0, desk.lots(1, 1));
    }

    @Test
    void shouldCountOtherPositionsInTheLiquidationPrice() {
        list(Map.of(), new Bracket(0, 19, 50_000));
        openLong(Map.of(), 1_000, 10, 1_000);
        assertEquals(947_37, liquidation(1, 100));
        desk.index(1_000, 1_200);
        desk.trade(1, RICH, 2, 1, 1_200);
        desk.index(1_000, 1_000);

        assertEquals(973_68, liquidation(1, 100));
    }

    @Test
    void shouldLeaveTheUserWhatRemainsAfterTheLiquidationFee() {
        openLong(Map.of(Term.LIQUIDATION_FEE_PPM, 10_000L), 1_000, 10, 1_000);
        ok(desk.order(RICH, 1, 10, 940));
        desk.index(940);

        assertEquals(List.of(94L, 306L), List.of(desk.market(1).fund().balance(), desk.wallet(1).balance()));
    }

    @Test
    void shouldDeleverageTwoBankruptciesOfOneMark() {
        openLong(Map.of(), 600, 6, 1_000);
        ok(desk.transfer(2, 600));
        ok(desk.transfer(3, 600));
        desk.trade(2, RICH, 1, 4, 1_000);
        desk.trade(2, 3, 1, 2, 1_000);
        desk.index(800);

        assertEquals(List.of(10L, 2L), Stream.of(RICH, 3L).map(it -> desk.entries(it, Cause.DELEVERAGING).stream()
            .mapToLong(Desk.Entry::filledLots).sum()).toList());
        assertEquals(0, desk.market(1).openInterestLots());
    }

    private void list(final Map<Term, Long> changes, final Bracket... brackets) {
        ok(desk.list(desk.definition(), Desk.terms(changes, brackets)));
        ok(desk.transfer(RICH, 1L << 50));
    }

    private void openLong(final Map<Term, Long> changes, final long wallet, final long lots, final long priceTicks) {
        list(changes, FIVE_PERCENT);
        desk.index(priceTicks);
        ok(desk.transfer(1, wallet));
        desk.trade(1, RICH, 1, lots, priceTicks);
    }

    private long liquidation(final int market, final int partsOfTick) {
        return desk.lots(1, market) == 0 ? 0 : Math.round(desk.position(1, market).liquidationMicroTicks() / 1e6 * partsOfTick);
    }
}
