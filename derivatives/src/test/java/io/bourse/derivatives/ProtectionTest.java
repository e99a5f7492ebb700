package io.bourse.derivatives;

import io.bourse.derivatives.PositionChange.Cause;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CloseReason;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentRule;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static io.bourse.derivatives.ProposedMarkets.openLong;
import static io.bourse.derivatives.ProposedMarkets.reducing;
import static io.bourse.derivatives.ProposedMarkets.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Orders that reduce risk work when they are needed, and others stay within their margin. */
class ProtectionTest {
    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @Test
    void shouldLetAStopDisplaceADistantTarget() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, reducing(1, -10, 110_00)));
        ok(desk.order(1, stop(1, -10, 99_00, 98_90)));
        desk.trade(MAKER, SHORT, 1, 1, 99_00);
        assertEquals(List.of(98_90L), limits());
        ok(desk.order(MAKER, 1, 10, 98_95));
        assertEquals(0, desk.lots(1, 1));
    }

    @Test
    void shouldLetABetterReduceOnlyLimitDisplaceATarget() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, reducing(1, -10, 110_00)));
        assertEquals(RejectReason.REDUCE_ONLY_REJECTED, desk.order(1, reducing(1, -1, 110_00)));
        ok(desk.order(1, reducing(1, -4, 105_00)));
        assertEquals(List.of(6L, 4L), desk.orders(1).stream().map(Order::remainingLots).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, OrderFlags.REDUCE_ONLY, OrderFlags.CLOSE_POSITION})
    void shouldKeepAMarketStopInForceUntilTheIndexFollowsTheBook(final int flags) {
        openLong(desk, 1_000_00, 20, 10);
        final OrderRequest stop = stop(1, flags == OrderFlags.CLOSE_POSITION ? 0 : -10, 97_50, 0);
        stop.flags = flags;
        ok(desk.order(1, stop));
        ok(desk.order(MAKER, 1, 600, 97_30));
        desk.trade(MAKER, SHORT, 1, 1, 97_40);
        assertEquals(List.of(100_00L), limits());
        desk.restart();
        desk.hold(2, 97_40);
        assertEquals(List.of(0L, 973_00L), List.of(desk.lots(1, 1), desk.wallet(1).balance()));
    }

    @Test
    void shouldSpareTheStopOfAnIsolatedPositionInACrossLiquidation() {
        openLong(desk, 5_100_00, 20, 990);
        ok(desk.isolate(1, 2, true));
        desk.trade(1, SHORT, 2, 10, 100_00);
        ok(desk.order(1, stop(2, -10, 99_00, 98_00)));
        ok(desk.order(1, 2, 1, 90_00));
        desk.index(90_00, 100_00);
        assertEquals(List.of(0L, List.of(98_00L)), List.of(desk.lots(1, 1), limits()));
    }

    @ParameterizedTest
    @EnumSource(AccountBlock.class)
    void shouldLetRiskBeReducedUnderAnyBlock(final AccountBlock block) {
        ok(desk.isolate(1, 1, true));
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, stop(1, -10, 99_00, 98_00)));
        ok(desk.order(MAKER, 1, 10, 99_90));
        ok(desk.run(0, it -> desk.engine.accounts().blockAccount(it, 1, block.code())));
        ok(desk.run(0, it -> desk.engine.accounts().blockSession(it, 1, 5, 1)));
        desk.engine.storage(0, 1, true);
        final OrderRequest close = reducing(1, -4, 0);
        close.sessionId = 5;
        ok(desk.order(1, close));
        ok(desk.transfer(1, 1));
        ok(desk.adjust(1, 1, 1));
        assertEquals(List.of(6L, List.of(98_00L)), List.of(desk.lots(1, 1), limits()));
        assertEquals(block == AccountBlock.NONE ? RejectReason.STORAGE_LOW : RejectReason.ACCOUNT_BLOCKED,
            desk.order(1, 1, 1, 99_00));
    }

    @Test
    void shouldNotLetAFrozenAccountGiveItsMoneyAway() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.run(0, it -> desk.engine.accounts().blockAccount(it, 1, AccountBlock.FROZEN.code())));
        assertEquals(RejectReason.ACCOUNT_BLOCKED, desk.order(1, reducing(1, -10, 50_00)));
        assertEquals(RejectReason.ACCOUNT_BLOCKED, desk.transfer(1, -1));
        ok(desk.order(1, reducing(1, -10, 105_00)));
        final long id = desk.subjectId;
        assertEquals(RejectReason.ACCOUNT_BLOCKED,
            desk.run(1, it -> desk.engine.amendOrder(it, id, ClientOrderId.NONE, 50_00, 10)));
        ok(desk.order(1, stop(1, -10, 50_00, 50_00)));
        desk.trade(MAKER, SHORT, 1, 1, 50_00);
        assertEquals(List.of(98_00L), limits());
    }

    @Test
    void shouldKeepATriggeredStopThatIsAmendedBeyondAnExpiringBand() {
        final InstrumentChange band = new InstrumentChange();
        band.instrumentId = 1;
        band.set(InstrumentRule.PRICE_BAND_BASIS_POINTS, 1_000);
        band.set(InstrumentRule.PRICE_BAND_MODE, 1);
        ok(desk.run(0, it -> desk.engine.markets().changeInstrument(it, band)));
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, stop(1, -9, 99_00, 98_00)));
        final long id = desk.subjectId;
        desk.trade(MAKER, SHORT, 1, 1, 99_00);

        assertEquals(RejectReason.PRICE_OUTSIDE_BAND,
            desk.run(1, it -> desk.engine.amendOrder(it, id, ClientOrderId.NONE, 85_00, 9)));
        desk.index(115_00);
        ok(desk.run(1, it -> desk.engine.amendOrder(it, id, ClientOrderId.NONE, 98_00, 10)));

        assertEquals(List.of(98_00L), limits());
    }

    @Test
    void shouldAddIsolatedMarginBesideAStalePosition() {
        ok(desk.isolate(1, 1, true));
        openLong(desk, 100_000_00, 20, 990);
        desk.trade(1, SHORT, 2, 1, 100_00);
        desk.hold(12, 100_00);
        ok(desk.adjust(1, 1, 94_950_00));
        desk.hold(20, 80_00);
        assertEquals(990, desk.lots(1, 1));
    }

    @Test
    void shouldLetTheOwnerCloseWhileALiquidationWaits() {
        openLong(desk, 5_000_00, 20, 1_000);
        desk.index(97_00);
        assertEquals(RejectReason.IN_LIQUIDATION, desk.order(1, 1, 1, 97_00));
        desk.trade(MAKER, 1, 1, 1_000, 96_90);
        assertEquals(1_900_00, desk.wallet(1).balance());
    }

    @Test
    void shouldLetAMarketOrderUseTheWholeBuyingPower() {
        ok(desk.transfer(1, 1_000_00));
        ok(desk.order(MAKER, 1, -1_000, 100_01));
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.order(1, 1, 200, 0));
        ok(desk.order(1, 1, 199, 0));
        assertEquals(199, desk.lots(1, 1));
    }

    @Test
    void shouldNotLetALowLimitHideTheSizeOfAShort() {
        ok(desk.transfer(1, 200_000_00));
        ok(desk.order(MAKER, 1, 2_000, 100_00));
        ok(desk.order(1, 1, -2_000, 10_00));
        assertEquals(List.of(0L, List.of(CloseReason.POSITION_LIMIT)), List.of(desk.lots(1, 1), desk.closed));
    }

    @Test
    void shouldNotLetAFillPayForAnUnsafeIsolatedPosition() {
        ok(desk.isolate(1, 1, true));
        openLong(desk, 10_000_00, 20, 10);
        ok(desk.order(1, 1, 100, 90_00));
        ok(desk.state(1, InstrumentState.HALT));
        desk.index(90_00);
        ok(desk.state(1, InstrumentState.TRADING));
        ok(desk.order(SHORT, 1, -100, 90_00));
        assertEquals(List.of(10L, 9_950_00L), List.of(desk.lots(1, 1), desk.wallet(1).balance()));
    }

    @Test
    void shouldRealiseNothingInASelfTrade() {
        openLong(desk, 5_000_00, 20, 700);
        desk.index(130_00);
        final WalletView before = desk.wallet(1);
        desk.trade(1, 1, 1, 60, 130_00);
        assertEquals(before, desk.wallet(1));
    }

    @Test
    void shouldOpenWithoutLeverageOnlyWhileTheIndexIsStale() {
        openLong(desk, 5_000_00, 20, 1_000);
        ok(desk.transfer(2, 5_000_00));
        ok(desk.order(2, 1, 1_000, 100_00));
        ok(desk.order(MAKER, 1, 1_000, 100_00));
        desk.pass(11 * Desk.SECOND);
        ok(desk.order(1, reducing(1, -1_000, 0)));
        assertEquals(List.of(1_000L, List.of(CloseReason.STALE_INDEX)), List.of(desk.lots(MAKER, 1), desk.closed));
    }

    @Test
    void shouldRehearseNoMakerForAFillOrKillThatTheLevelsCannotFill() {
        openLong(desk, 5_000_00, 20, 100);
        IntStream.range(0, 5).forEach(i -> {
            ok(desk.transfer(2 + i, 5_000_00));
            desk.trade(2 + i, SHORT, 1, 100, 100_00);
        });
        ok(desk.order(1, 1, -100, 100_00));
        desk.holdUntilBeforeFunding(1, 100_00);
        ok(desk.run(0, it -> desk.engine.markets().setLimit(it, Limit.EXPIRIES_PER_COMMAND.code(), 1)));
        desk.drains = false;
        desk.index(100_00);
        final OrderRequest order = Desk.request(1, 101, 100_00);
        order.timeInForce = TimeInForce.FOK.code();
        ok(desk.order(MAKER, order));
        // A rehearsal would have settled the funding of the maker before the sweep does.
        assertEquals(List.of(List.of(), List.of(CloseReason.FILL_OR_KILL)), List.of(desk.entries(1, Cause.FUNDING), desk.closed));
        desk.drain();
        assertEquals(1, desk.entries(1, Cause.FUNDING).size());
    }

    private List<Long> limits() {
        return desk.orders(1).stream().map(Order::priceTicks).toList();
    }
}
