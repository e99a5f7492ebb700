package io.bourse.derivatives;

import io.bourse.derivatives.PositionChange.Cause;
import io.bourse.engine.CloseReason;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.FUND;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static io.bourse.derivatives.ProposedMarkets.openLong;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The operator's commands for the state, the terms and the end of a market. */
class ControlsTest {
    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @Test
    void shouldGiveEachSourceToItsFirstKeyAndNoKeyTwoSources() {
        final Safeguards open = new Safeguards(desk.market(1).controls().safeguards()::get, source -> Safeguards.FIRST_KEY);
        ok(desk.change(1, desk.market(1).terms(), open, 0));
        ok(desk.change(1, desk.market(1).terms(), open, desk.header.timestampNs + Desk.SECOND));
        assertEquals(RejectReason.NOT_AUTHORISED, report(0, Safeguards.ANY_KEY));
        assertEquals(RejectReason.INVALID_PRICE, desk.run(0, it -> desk.perpetuals.observe(it, 1, 0, 9, 0, it.timestampNs)));
        ok(report(0, 7));
        desk.pass(2 * Desk.SECOND);
        desk.restart();
        assertEquals(RejectReason.NOT_AUTHORISED, report(1, 7));
        assertEquals(RejectReason.NOT_AUTHORISED, report(0, 8));
        ok(report(1, 8));
        ok(report(0, 7));
    }

    @Test
    void shouldNotUndoAChangeThatTheSenderHasNotSeen() {
        final Terms terms = desk.market(1).terms();
        final Safeguards read = desk.market(1).controls().safeguards();
        final Announcement change = new Announcement(terms, read.with(Safeguard.REOPEN_MS, 1), 0);
        ok(desk.set(1, Safeguard.ISOLATED_ONLY, 1));
        assertEquals(RejectReason.INVALID_STATE, desk.run(0, it -> desk.perpetuals.changeTerms(it, 1, change, terms, read)));
        ok(desk.change(1, ProposedMarkets.terms(26_000), read, 0));
        assertEquals(RejectReason.INVALID_STATE, desk.run(0, it -> desk.perpetuals.changeTerms(it, 1, change, terms, read)));
        ok(desk.run(0, it -> desk.perpetuals.changeTerms(it, 1, change, ProposedMarkets.terms(26_000), read)));
    }

    private RejectReason report(final int source, final long keyId) {
        return desk.run(0, it -> desk.perpetuals.observe(it, 1, source, keyId, 100_00, it.timestampNs));
    }

    @Test
    void shouldPayNothingToAPairThatOpensBeforeADelisting() {
        desk.hold(1_800, 100_00);
        desk.index(88_00);
        ok(desk.transfer(1, 5_000_00));
        ok(desk.transfer(2, 5_000_00));
        desk.trade(1, 2, 1, 1_050, 88_00);
        ok(desk.state(1, InstrumentState.DELISTED));
        assertEquals(List.of(5_000_00L, FUND), List.of(desk.wallet(1).balance(), desk.market(1).fund().equity()));
    }

    @Test
    void shouldForbidOpeningWhileTheSettlementPriceIsAveraged() {
        openLong(desk, 5_000_00, 20, 100);
        ok(delist(1_860, 0));
        ok(desk.order(MAKER, 1, 10, 99_00));
        desk.hold(960, 100_00);
        assertEquals(RejectReason.INSTRUMENT_NOT_TRADING, desk.order(1, 1, 1, 100_00));
        assertEquals(RejectReason.INVALID_STATE, desk.run(0, it -> desk.perpetuals.setReduceOnly(it, 1, false)));
        desk.trade(SHORT, 1, 1, 10, 99_00);
        assertEquals(List.of(CloseReason.POSITION_LIMIT), desk.closed);
        desk.restart();
        desk.hold(900, 99_80);
        assertEquals(99_90, desk.entries(1, Cause.SETTLEMENT).getFirst().priceTicks());
    }

    @Test
    void shouldKeepTheLossInAMarketThatGapsInTheSecondOfItsDelisting() {
        openLong(desk, 6_000_00, 20, 900);
        desk.trade(1, SHORT, 2, 100, 100_00);
        ok(delist(1, 0));

        desk.index(80_00, 100_00);

        assertEquals(List.of(FUND - 12_000_00, FUND), List.of(desk.market(1).fund().equity(), desk.market(2).fund().equity()));
    }

    @Test
    void shouldShareADeficitEquallyWhoeverLeavesFirst() {
        ok(desk.payFund(1, -FUND));
        for (final long rich : List.of(MAKER, SHORT)) {
            ok(desk.transfer(rich, 10_000_00 - desk.wallet(rich).balance()));
        }
        openLong(desk, 1_000_00, 20, 100);
        ok(delist(5, 20_00));
        assertEquals(0, desk.wallet(1).withdrawable());
        desk.hold(5, 100_00);
        assertEquals(-7_000_00, desk.market(1).fund().equity());
        assertEquals(RejectReason.FUND_IN_DEFICIT, desk.transfer(MAKER, -1));
        ok(desk.run(0, it -> desk.perpetuals.shareDeficit(it, 1)));
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.transfer(MAKER, -7_500_01));
        ok(desk.transfer(MAKER, -7_500_00));
        desk.restart();
        ok(desk.transfer(SHORT, -13_500_00));
        assertEquals(List.of(0L, 0L, false), List.of(desk.wallet(MAKER).balance(), desk.wallet(SHORT).balance(), desk.market(1)
            .isInDeficit()));
        assertEquals(FUND, desk.engine.available(Desk.HOUSE, Desk.QUOTE));
    }

    @Test
    void shouldApplyBracketsAtTheirTime() {
        openLong(desk, 5_000_00, 20, 900);
        ok(desk.change(1, ProposedMarkets.terms(40_000), desk.market(1).controls().safeguards(), desk.header.timestampNs +
            9 * Desk.SECOND));
        desk.restart();
        desk.hold(8, 100_00);
        assertEquals(2_250_00, desk.position(1, 1).needs().maintenance());
        desk.index(100_00);
        assertEquals(3_600_00, desk.position(1, 1).needs().maintenance());
    }

    @Test
    void shouldLetOnlyIsolatedPositionsGrow() {
        openLong(desk, 5_000_00, 20, 10);
        ok(desk.set(1, Safeguard.ISOLATED_ONLY, 1));
        assertEquals(RejectReason.NO_ISOLATED_POSITION, desk.order(1, 1, 1, 100_00));
        ok(desk.isolate(MAKER, 1, true));
        assertEquals(RejectReason.NO_ISOLATED_POSITION, desk.isolate(MAKER, 1, false));
        desk.trade(MAKER, 1, 1, 10, 100_00);
    }

    @ParameterizedTest
    @CsvSource({"0, 100000", "100000, 10"})
    void shouldCountSubAccountsTowardsALimit(final long limit, final long lotsMax) {
        ok(desk.run(0, it -> desk.engine.accounts().createAccount(it, 7, 7, MAKER)));
        final long sub = desk.subjectId;
        ok(desk.run(sub, it -> desk.engine.accounts().deposit(it, Desk.QUOTE, 1_000_00, 1, 1)));
        ok(desk.transfer(sub, 1_000_00));
        ok(desk.run(0, it -> desk.perpetuals.limitCustomer(it, 1, sub, limit)));
        ok(desk.order(sub, 1, 1, 99_00));
        desk.trade(MAKER, SHORT, 1, lotsMax, 100_00);
        desk.restart();
        assertEquals(RejectReason.POSITION_ABOVE_BRACKET, desk.order(sub, 1, 1, 99_00));
        ok(desk.transfer(1, 1_000_00));
        ok(desk.order(1, 1, -1, 99_00));
        assertEquals(List.of(CloseReason.POSITION_LIMIT), desk.closed);
    }

    @Test
    void shouldRejectBadControlsAndChangeNothing() {
        final MarketView before = desk.market(1);
        for (final Safeguard safeguard : Safeguard.values()) {
            assertEquals(RejectReason.INVALID_SETTING, desk.set(1, safeguard, -1));
            assertEquals(RejectReason.INVALID_SETTING, desk.set(1, safeguard, Long.MAX_VALUE));
        }
        assertEquals(RejectReason.INVALID_EXPIRY, delist(0, 0));
        assertEquals(RejectReason.INVALID_PRICE, delist(5, -1));
        assertEquals(RejectReason.PRICE_ABOVE_MAXIMUM, delist(5, Long.MAX_VALUE));
        assertEquals(RejectReason.INVALID_STATE, desk.run(0, it -> desk.perpetuals.shareDeficit(it, 1)));
        assertEquals(RejectReason.UNKNOWN_ACCOUNT, desk.run(0, it -> desk.perpetuals.limitCustomer(it, 1, 99, 1)));
        assertEquals(RejectReason.NOT_AUTHORISED, desk.run(1, it -> desk.perpetuals.setReduceOnly(it, 1, true)));
        assertEquals(before, desk.market(1));
    }

    @Test
    void shouldLiquidateNobodyAndCancelNothingInAnUpgrade() {
        final Desk earlier = ProposedMarkets.open(RuleLevel.V0_10);
        // Only the earlier rules allow this much leverage and such a bid, and count a source that is 4.5 % off.
        ok(earlier.transfer(1, 5_000_00));
        ok(earlier.order(1, 1, -400, 250_00));
        ok(earlier.order(1, 1, 20, 101_00));
        earlier.trade(1, SHORT, 1, 900, 102_50);
        earlier.sourceCount = 2;
        for (int second = 0; second < 60; second++) {
            if (second == 5) {
                earlier.restart();
                earlier.engine.raiseRuleLevel(RuleLevel.V0_11);
                earlier.restart();
            }
            ok(earlier.observe(1, 2, 103_00));
            earlier.index(98_50);
        }
        assertEquals(List.of(900L, 2, List.of()), List.of(earlier.lots(1, 1), earlier.orders(1).size(), earlier.closed));
    }

    @ParameterizedTest
    @CsvSource({"9700, 9650, false, 990", "9700, 9700, true, 0", "9700, 9590, false, 0", "9000, 9000, false, 990",
        "9900, 9700, false, 0"})
    void shouldKeepTheShieldOfAStaleLotThroughAnUpgrade(
        final long beforeTicks, final long laterTicks, final boolean endsOutage, final long lotsLeft) {
        final Desk earlier = ProposedMarkets.open(RuleLevel.V0_10);
        ProposedMarkets.openLong(earlier, 5_100_00, 20, 990);
        earlier.trade(1, SHORT, 2, 1, 100_00);
        ok(earlier.order(1, 1, -1, 120_00));
        earlier.hold(12, 100_00);
        earlier.hold(2, beforeTicks);

        earlier.engine.raiseRuleLevel(RuleLevel.V0_11);
        for (int second = 0; second < 60; second++) {
            earlier.restart();
            earlier.index(beforeTicks);
        }
        assertEquals(List.of(990L, 1), List.of(earlier.lots(1, 1), earlier.orders(1).size()));

        earlier.hold(30, endsOutage ? new long[] {laterTicks, 100_00} : new long[] {laterTicks});
        assertEquals(lotsLeft, earlier.lots(1, 1));
    }

    private RejectReason delist(final int seconds, final long priceTicks) {
        return desk.run(0, it -> desk.perpetuals.scheduleDelisting(it, 1, it.timestampNs + seconds * Desk.SECOND, priceTicks));
    }
}
