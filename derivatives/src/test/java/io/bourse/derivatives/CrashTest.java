package io.bourse.derivatives;

import io.bourse.derivatives.PositionChange.Cause;
import io.bourse.engine.CloseReason;
import io.bourse.engine.Engine;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentRule;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.FUND;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static io.bourse.derivatives.ProposedMarkets.openLong;
import static io.bourse.derivatives.ProposedMarkets.reducing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What customers and funds keep through wrong prices, outages and thin books. */
class CrashTest {
    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @ParameterizedTest
    @CsvSource({"2, 6, true", "2, 9400, true", "2, 9600, false", "3, 6, false", "3, 9600, false"})
    void shouldHoldTheIndexAgainstOneWrongSource(final int sources, final long wrongTicks, final boolean isStale) {
        openLong(desk, 30_000_00, 3, 900);
        desk.sourceCount = sources - 1;
        for (int second = 0; second < 30; second++) {
            ok(desk.observe(1, 2, wrongTicks));
            desk.index(100_00);
        }
        assertEquals(List.of(100_00L, isStale, 30_000_00L),
            List.of(desk.market(1).indexTicks(), desk.market(1).isStale(), desk.wallet(1).equity()));
    }

    @Test
    void shouldHoldTheIndexWhenALoneSourceJumps() {
        ok(desk.list(desk.definition(), Desk.terms(Map.of(), new Terms.Bracket(0, 20, 25_000))));
        desk.sourceCount = 1;
        desk.index(100_00, 100_00, 100_00);
        desk.hold(60, 100_00, 100_00, 89_99);
        assertEquals(List.of(100_00L, true), List.of(desk.market(3).indexTicks(), desk.market(3).isStale()));
        desk.index(100_00, 100_00, 90_00);
        assertEquals(90_00, desk.market(3).indexTicks());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 11})
    void shouldLeaveTheSameAfterAnOutageAsWithoutOne(final int outageSeconds) {
        openLong(desk, 200_000_00, 5, 10_000);
        desk.index(87_20);
        desk.pass(outageSeconds * Desk.SECOND);
        desk.hold(outageSeconds, 86_70);
        ok(desk.order(MAKER, 1, 10_000, 86_65));
        desk.hold(20, 86_70);
        assertEquals(List.of(3_460L, 61_006L), List.of(desk.lots(1, 1), desk.wallet(1).equity() / 100));
    }

    @Test
    void shouldLiquidateFreshPositionsBesideAStaleOne() {
        openLong(desk, 5_100_00, 20, 990);
        desk.trade(1, SHORT, 2, 1, 100_00);
        desk.hold(12, 100_00);
        ok(desk.order(MAKER, 1, 990, 97_00));
        desk.index(97_00);
        assertEquals(List.of(0L, 1L, FUND + 960_30), List.of(desk.lots(1, 1), desk.lots(1, 2), fund(1)));
    }

    @Test
    void shouldKeepTheProfitOfAHaltedMarketInTheExchange() {
        ok(desk.transfer(1, 5_000_00));
        ok(desk.transfer(2, 6_000_00));
        desk.trade(1, 2, 1, 990, 100_00);
        desk.trade(MAKER, 2, 2, 100, 100_00);
        desk.allowGaps();
        ok(desk.state(1, InstrumentState.HALT));
        desk.index(60_00, 100_00);
        ok(desk.order(MAKER, 2, -100, 490_00));
        ok(desk.order(2, reducing(2, 100, 490_00)));
        assertEquals(0, desk.executedLots);
        desk.restart();
        assertEquals(RejectReason.FUND_IN_DEFICIT, desk.payFund(1, -1));
        ok(desk.state(1, InstrumentState.TRADING));
        desk.hold(10, 60_00, 100_00);
        ok(desk.transfer(MAKER, -1));
    }

    @ParameterizedTest
    @CsvSource({"5780, 20000, 264714", "1000, 20000, 264714"})
    void shouldCostASolventCustomerLittleInAThinBook(final long bidTicks, final long lotsLeft, final long equityLeft) {
        openLong(desk, 1_500_000_00, 2, 30_000);
        final InstrumentChange change = new InstrumentChange();
        change.instrumentId = 1;
        change.set(InstrumentRule.PRICE_RANGE_BASIS_POINTS, 1);
        ok(desk.run(0, it -> desk.engine.markets().changeInstrument(it, change)));
        ok(desk.order(MAKER, 1, 30_000, bidTicks));
        desk.allowGaps();
        desk.hold(20, 59_10);
        assertEquals(List.of(lotsLeft, equityLeft, -30_000L),
            List.of(desk.lots(1, 1), desk.wallet(1).equity() / 100, desk.lots(SHORT, 1)));
    }

    @Test
    void shouldPaceALargeLiquidation() {
        ok(desk.set(1, Safeguard.LIQUIDATION_STEP_AMOUNT, 85_000_00));
        openLong(desk, 200_000_00, 5, 10_000);
        ok(desk.order(MAKER, 1, 10_000, 85_00));
        for (final long lots : List.of(9_000L, 8_000L, 7_000L, 7_000L)) {
            desk.index(85_00);
            assertEquals(lots, desk.lots(1, 1));
        }
    }

    @Test
    void shouldMeetABoundedNumberOfMakersInOneCommand() {
        openLong(desk, 5_000_00, 20, 990);
        IntStream.range(0, 150).forEach(i -> ok(desk.order(MAKER, 1, 1, 96_00)));
        ok(desk.run(0, it -> desk.engine.markets().setLimit(it, Limit.EXPIRIES_PER_COMMAND.code(), 20)));
        desk.drains = false;
        desk.index(96_00);
        assertEquals(890, desk.lots(1, 1));
        desk.drain();
        assertEquals(840, desk.lots(1, 1));
    }

    @Test
    void shouldLetTheFundSellInAFallingMarket() {
        openLong(desk, 200_000_00, 5, 10_000);
        desk.index(79_99);
        assertEquals(10_000, desk.market(1).fund().lots());
        for (long index = 79_99; index > 69_00; index -= 10) {
            ok(desk.run(MAKER, it -> desk.engine.cancelAll(it, 1, Engine.ANY_SIDE, 0)));
            ok(desk.order(MAKER, 1, 10_000, index * 996 / 1_000));
            desk.index(index);
        }
        assertEquals(List.of(0L, -10_000L), List.of(desk.market(1).fund().lots(), desk.lots(SHORT, 1)));
        assertTrue(fund(1) > FUND - 13_000_00, () -> "the fund has " + fund(1));
    }

    @ParameterizedTest
    @ValueSource(longs = {50_05, 49_50})
    void shouldDeleverageNobodyWhileTheBookAndTheFundCanBearTheLoss(final long bidTicks) {
        openLong(desk, 505_000_00, 2, 10_100);
        ok(desk.order(MAKER, 1, 20_000, bidTicks));
        desk.allowGaps();
        desk.index(49_90);
        assertEquals(List.of(0L, -10_100L), List.of(desk.lots(1, 1), desk.lots(SHORT, 1)));
    }

    @Test
    void shouldChargeADeficitToTheMarketThatHasCausedIt() {
        openLong(desk, 10_000_00, 20, 990);
        desk.trade(1, SHORT, 2, 990, 100_00);
        desk.hold(7, 70_00, 100_00);
        assertEquals(List.of(0L, 0L), List.of(desk.lots(1, 1), desk.lots(1, 2)));
        assertEquals(List.of(FUND - 19_701_00, FUND), List.of(fund(1), fund(2)));
    }

    @Test
    void shouldNotLetAnOrderWithoutMarginSetTheFundingRate() {
        ok(desk.transfer(1, 310_00));
        ok(desk.order(1, 1, -20, 300_00));
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.order(1, 1, 20, 200_00));
        ok(desk.transfer(1, 2_000_00));
        ok(desk.order(1, 1, 20, 200_00));
        desk.hold(5, 100_00);
        assertEquals(Funding.RATE_SCALE, desk.market(1).rates().premium());
        ok(desk.transfer(1, -2_000_00));
        desk.hold(5, 100_00);
        assertEquals(0, desk.market(1).rates().premium());
    }

    @Test
    void shouldNotLetTheFundPayFunding() {
        openLong(desk, 5_000_00, 20, 1_000);
        desk.trade(MAKER, SHORT, 1, 3_000, 100_00);
        desk.hold(10, 96_00);
        final long before = fund(1);
        desk.holdUntilBeforeFunding(0, 96_00);
        final long paid = -desk.entries(MAKER, Cause.FUNDING).getFirst().amount();
        final long received = desk.entries(SHORT, Cause.FUNDING).getFirst().amount();
        assertEquals(List.of(28_80L, 28_80L, before), List.of(paid, received, fund(1)));
    }

    @Test
    void shouldChargeFundingOnlyForTheOpenTime() {
        ok(desk.order(MAKER, 1, 100, 110_00));
        desk.hold(5, 100_00);
        ok(desk.state(1, InstrumentState.HALT));
        desk.holdUntilBeforeFunding(0, 100_00);
        assertEquals(1_875_000 * 2 / 5_760, desk.market(1).rates().lastRate());
    }

    @Test
    void shouldNotLetAnOrderWithoutMarginSetTheAuctionPrice() {
        ok(desk.state(1, InstrumentState.AUCTION));
        ok(desk.order(MAKER, 1, 100, 100_00));
        ok(desk.order(SHORT, 1, -100, 90_00));
        ok(desk.transfer(1, 11_000_00));
        ok(desk.order(1, 1, -700, 90_00));
        ok(desk.transfer(1, -desk.wallet(1).withdrawable()));
        ok(desk.state(1, InstrumentState.TRADING));
        assertEquals(-100 * 100_00, desk.position(SHORT, 1).cost());
        assertEquals(List.of(CloseReason.INSUFFICIENT_MARGIN), desk.closed);
    }

    private long fund(final int market) {
        return desk.market(market).fund().equity();
    }
}
