package io.bourse.derivatives;

import io.bourse.engine.CloseReason;
import io.bourse.engine.Engine;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.FUND;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static io.bourse.derivatives.ProposedMarkets.openLong;
import static io.bourse.derivatives.ProposedMarkets.reducing;
import static io.bourse.derivatives.ProposedMarkets.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The price really falls, and its sources and the book behave as they do then. */
class TrueCrashTest {
    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @ParameterizedTest
    @CsvSource({"2, 110", "2, 400", "3, 100", "3, 400", "4, 110"})
    void shouldFollowSourcesThatFallTogether(final int count, final long apartBasisPoints) {
        final Terms usual = desk.market(1).terms();
        ok(desk.run(0, it -> desk.perpetuals.setTerms(it, 1, new Terms(usual::get, source -> source < count ? 1 : 0,
            IntStream.range(0, usual.bracketCount()).mapToObj(usual::bracket).toList()))));
        for (long price = 88_00; price >= 70_00; price -= 50) {
            for (int source = 0; source < count; source++) {
                ok(desk.observe(1, source, price - price * apartBasisPoints * source / 10_000));
            }
            desk.pass(Desk.SECOND);
            assertFalse(desk.market(1).isStale());
            assertEquals(price, desk.market(1).indexTicks(), price * apartBasisPoints * (count - 1) / 10_000.0);
        }
    }

    @Test
    void shouldStopOpeningAtOnceInADispute() {
        desk.sourceCount = 2;
        desk.hold(11, 100_00, 100_00);
        ok(desk.order(MAKER, 1, 1, 90_00));
        ok(desk.observe(1, 0, 85_00));
        desk.pass(Desk.SECOND);
        desk.restart();
        assertFalse(desk.market(1).isStale());
        assertEquals(RejectReason.STALE_INDEX, desk.order(SHORT, 1, -1, 100_00));
        desk.index(85_00);
        ok(desk.order(SHORT, 1, -1, 100_00));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 8})
    void shouldIgnoreAMomentOfNonsenseFromAllSources(final int seconds) {
        openLong(desk, 30_000_00, 3, 900);
        desk.hold(seconds, 1);
        desk.hold(30, 100_00);
        assertEquals(List.of(900L, 30_000_00L), List.of(desk.lots(1, 1), desk.wallet(1).equity()));
    }

    @Test
    void shouldNotResumeWithNonsenseAfterWhichTheSourcesFellSilent() {
        desk.hold(2, 1);
        desk.hold(20);
        assertEquals(List.of(100_00L, true), List.of(desk.market(1).indexTicks(), desk.market(1).isStale()));
    }

    @Test
    void shouldFollowAVeryLargeMoveThatLasts() {
        desk.hold(10, 40_00);
        assertEquals(List.of(40_00L, false), List.of(desk.market(1).indexTicks(), desk.market(1).isStale()));
    }

    @Test
    void shouldChargeAGapToItsWinnerBeforeANewcomerCanTakeTheLots() {
        openPair();
        desk.hold(12);
        desk.hold(6, 60_00, 100_00);
        assertEquals(List.of(0L, 0L), List.of(desk.lots(1, 1), desk.lots(2, 1)));
        assertEquals(List.of(500_000_00L, 0L), List.of(desk.wallet(2).balance(), desk.market(1).fund().equity()));
    }

    @Test
    void shouldTakeNoPrincipalFromANewcomerOfAnAuction() {
        openPair();
        ok(desk.state(1, InstrumentState.AUCTION));
        desk.hold(10, 60_00, 100_00);
        final long principal = desk.wallet(MAKER).balance();
        ok(desk.order(MAKER, 1, -10_000, 60_05));
        ok(desk.order(2, reducing(1, 10_000, 60_05)));
        ok(desk.state(1, InstrumentState.TRADING));
        desk.hold(20, 60_00, 100_00);
        assertEquals(0, desk.lots(1, 1));
        assertEquals(principal, desk.wallet(MAKER).balance());
        assertEquals(RejectReason.FUND_IN_DEFICIT, desk.transfer(2, -1));
    }

    @Test
    void shouldRestAStopAtTheMarkAndGiveWayGradually() {
        openLong(desk, 4_600_00, 20, 900);
        ok(desk.order(1, onMark(stop(1, 0, 99_00, 0), 0)));
        desk.hold(2, 98_90);
        ok(desk.order(MAKER, 1, 900, 98_85));
        assertEquals(0, desk.lots(1, 1));
        assertEquals(3_565_00, desk.wallet(1).balance(), 50_00);
    }

    @Test
    void shouldNotRefuseAPartOfAnIsolatedPositionForItsRounding() {
        ok(desk.isolate(1, 1, true));
        openLong(desk, 20_000_00, 7, 901);
        desk.hold(20, 99_37);
        desk.hold(20);
        assertTrue(desk.market(1).isStale());
        for (long lots = 1; lots <= 40; lots++) {
            ok(desk.order(SHORT, ProposedMarkets.reducing(1, lots, 95_03)));
            ok(desk.order(1, ProposedMarkets.reducing(1, -lots, 95_03)));
        }
        assertEquals(List.of(), desk.closed);
        assertEquals(81, desk.lots(1, 1));
    }

    @Test
    void shouldNotOfferTheOldPriceOfAStopAfterARecoveryInAHalt() {
        openLong(desk, 20_000_00, 5, 900);
        ok(desk.order(1, onMark(stop(1, 0, 95_00, 0), 0)));
        desk.hold(2, 94_00);
        ok(desk.state(1, InstrumentState.HALT));
        desk.hold(10, 104_00);
        ok(desk.state(1, InstrumentState.TRADING));
        ok(desk.order(MAKER, 1, 900, 100_00));
        assertEquals(900, desk.lots(1, 1));
        assertEquals(104_00, desk.orders(1).getFirst().priceTicks(), 1_00);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotUseUpAStopInATradeWithItsOwner(final boolean isBidFirst) {
        openLong(desk, 1_000_00, 20, 4);
        ok(desk.order(1, onMark(stop(1, 0, 97_00, 0), 0)));
        desk.index(isBidFirst ? 100_00 : 96_90);
        ok(desk.order(1, 1, 6, 99_00));
        desk.index(96_90);
        ok(desk.order(MAKER, 1, 10, 96_90));
        assertEquals(List.of(0L, List.of()), List.of(desk.lots(1, 1), desk.orders(1)));
        assertEquals(List.of(CloseReason.SELF_TRADE_PREVENTION), desk.closed);
    }

    @Test
    void shouldNotLetAnOldTradeHoldBackAProtectedStop() {
        openLong(desk, 20_000_00, 5, 900);
        ok(desk.order(1, onMark(stop(1, 0, 94_00, 0), OrderFlags.PRICE_PROTECT)));
        ok(desk.order(MAKER, 1, 900, 93_00));
        desk.hold(2, 93_00);
        assertEquals(900, desk.lots(1, 1));
        desk.restart();
        desk.index(93_00);
        assertEquals(0, desk.lots(1, 1));
    }

    @Test
    void shouldConcedeNothingForAMoveBeforeTheTakeover() {
        desk.hold(3, 95_00);
        ok(desk.transfer(1, 5_000_00));
        desk.trade(1, SHORT, 1, 1_050, 95_00);
        desk.trade(SHORT, 1, 1, 350, 85_60);
        ok(desk.order(MAKER, 1, 700, 90_35));
        ok(desk.order(MAKER, 1, -1, 94_00));
        desk.hold(90, 95_00);
        assertEquals(700, desk.market(1).fund().lots());
        assertTrue(desk.market(1).fund().equity() > FUND);
    }

    @Test
    void shouldConcedeNothingForAMoveInFavourOfTheFund() {
        openLong(desk, 5_000_00, 20, 990);
        desk.hold(7, 97_00);
        ok(desk.order(MAKER, 1, 1, 90_00));
        desk.hold(2, 103_85);
        ok(desk.order(MAKER, 1, 990, 102_50));
        desk.hold(5, 103_85);
        assertEquals(990, desk.market(1).fund().lots());
    }

    @Test
    void shouldLiquidateAlthoughAnOperatorHaltsAndOpensAgainAndAgain() {
        openLong(desk, 5_000_00, 20, 990);
        for (long price = 100_00; price > 95_00; price -= 25) {
            ok(desk.state(1, InstrumentState.HALT));
            ok(desk.state(1, InstrumentState.TRADING));
            ok(desk.run(MAKER, it -> desk.engine.cancelAll(it, 1, Engine.ANY_SIDE, 0)));
            ok(desk.order(MAKER, 1, 990, price - 10));
            desk.hold(2, price);
        }
        assertEquals(0, desk.lots(1, 1));
        assertTrue(desk.market(1).fund().equity() > FUND);
    }

    @ParameterizedTest
    @CsvSource({"0, FUND_IN_DEFICIT", "10,"})
    void shouldHoldTransfersOnlyForADeficitThatTheFundDoesNotCover(final long fund, final RejectReason expected) {
        ok(desk.payFund(1, fund - FUND));
        openLong(desk, 10_00, 20, 1);
        ok(desk.state(1, InstrumentState.HALT));
        desk.index(89_90, 100_00);
        desk.restart();
        assertEquals(expected, desk.transfer(MAKER, -1));
    }

    @Test
    void shouldGiveALiquidatedCustomerTheBetterOfTheBidAndTheFund() {
        openLong(desk, 4_600_00, 20, 900);
        ok(desk.order(MAKER, 1, 900, 94_96));
        desk.index(97_20);
        assertEquals(List.of(0L, 900L), List.of(desk.lots(1, 1), desk.market(1).fund().lots()));
        assertEquals(854_00, desk.wallet(1).balance(), 40_00);
    }

    @Test
    void shouldAddMarginWhenAnIsolatedPositionLowersItsLeverage() {
        ok(desk.isolate(1, 1, true));
        openLong(desk, 2_000_00, 20, 100);
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.leverage(1, 1, 4));
        assertEquals(20, desk.position(1, 1).leverage());
        ok(desk.leverage(1, 1, 5));
        assertEquals(List.of(2_000_00L, 0L), List.of(desk.position(1, 1).isolatedBalance(), desk.wallet(1).balance()));
    }

    @Test
    void shouldKeepTheMoneyOfAStalePositionInItsWallet() {
        ok(desk.isolate(1, 1, true));
        openLong(desk, 30_000_00, 20, 10);
        desk.trade(1, SHORT, 2, 900, 100_00);
        desk.hold(12, 100_00);
        assertEquals(RejectReason.STALE_INDEX, desk.adjust(1, 1, 20_000_00));
        assertEquals(RejectReason.STALE_INDEX, desk.leverage(1, 1, 1));
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.order(1, 1, 900, 100_00));
        desk.index(98_00);
        ok(desk.adjust(1, 1, 19_00));
    }

    private void openPair() {
        ok(desk.transfer(2, 200_000_00));
        ok(desk.transfer(1, 200_000_00));
        ok(desk.leverage(1, 1, 5));
        ok(desk.leverage(2, 1, 5));
        desk.trade(1, 2, 1, 10_000, 100_00);
    }

    private static OrderRequest onMark(final OrderRequest stop, final int flags) {
        stop.flags |= OrderFlags.TRIGGER_ON_MARK | flags;
        return stop;
    }
}
