package io.bourse.derivatives;

import io.bourse.engine.AccountBlock;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Backstop makers beside a long of 2,000 lots that is bankrupt at 87.50, an empty book and a fund without room. */
class BackstopTest {
    private static final long CAP = 1_000_000_00;

    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @BeforeEach
    void open() {
        ProposedMarkets.fillFund(desk);
        ProposedMarkets.openLong(desk, 25_000_00, 10, 2_000);
        ok(desk.backstop(MAKER, 1, CAP));
    }

    @Test
    void shouldGiveEachMakerWhatItsMarginAndCapAllow() {
        ok(desk.transfer(2, 850_00));
        ok(desk.leverage(2, 1, 1));
        ok(desk.backstop(2, 1, CAP));
        ok(desk.transfer(3, CAP));
        ok(desk.backstop(3, 1, 8_500_00));
        desk.restart();
        desk.index(85_00);

        assertEquals(List.of(10L, 100L, 1_890L, -2_000L),
            List.of(desk.lots(2, 1), desk.lots(3, 1), desk.lots(MAKER, 1), desk.lots(SHORT, 1)));
    }

    @Test
    void shouldNotPassALossToAMaker() {
        ok(desk.payFund(1, -ProposedMarkets.FUND));
        assertDeleveraged();
    }

    @Test
    void shouldSkipAMakerThatHasCancelledItsOffer() {
        ok(desk.backstop(MAKER, 1, 0));
        assertDeleveraged();
    }

    @Test
    void shouldSkipABlockedMaker() {
        ok(desk.run(0, it -> desk.engine.accounts().blockAccount(it, MAKER, AccountBlock.TRADING.code())));
        assertDeleveraged();
    }

    @Test
    void shouldLetOnlyABetterFundedOfferIntoAFullMarket() {
        for (int i = 1; i < Backstops.PER_MARKET_MAX; i++) {
            ok(desk.run(0, it -> desk.engine.accounts().createAccount(it, 1, it.inSequence, 0)));
            ok(desk.backstop(Desk.HOUSE + i, 1, CAP));
        }
        assertEquals(RejectReason.LIMIT_REACHED, desk.backstop(2, 1, CAP));
        ok(desk.transfer(2, 1));
        ok(desk.backstop(2, 1, CAP));

        final List<Long> makers = desk.perpetuals.views().backstops(1).stream().map(PerpetualViews.Backstop::accountId).toList();
        assertEquals(Backstops.PER_MARKET_MAX, makers.size());
        assertEquals(List.of(2L, MAKER, Desk.HOUSE + 2), makers.subList(0, 3));
    }

    @Test
    void shouldKeepAFundedMakerWhenRicherAccountsFillTheMarket() {
        ok(desk.backstop(MAKER, 1, 5_000_00));
        for (int i = 1; i <= Backstops.PER_MARKET_MAX; i++) {
            final long account = Desk.HOUSE + i;
            ok(desk.run(0, it -> desk.engine.accounts().createAccount(it, 1, it.inSequence, 0)));
            ok(desk.run(account, it -> desk.engine.accounts().deposit(it, Desk.QUOTE, CAP, 1, 1)));
            ok(desk.transfer(account, CAP));
            assertEquals(i == Backstops.PER_MARKET_MAX ? RejectReason.LIMIT_REACHED : null, desk.backstop(account, 1, CAP));
        }
        assertEquals(MAKER, desk.perpetuals.views().backstops(1).getFirst().accountId());
    }

    @Test
    void shouldRejectBadOffersAndChangeNothing() {
        assertEquals(RejectReason.INVALID_AMOUNT, desk.backstop(MAKER, 1, -1));
        assertEquals(RejectReason.INVALID_AMOUNT, desk.backstop(MAKER, 1, 10 * CAP + 1));
        assertEquals(RejectReason.UNKNOWN_ACCOUNT, desk.backstop(Desk.HOUSE, 1, 1));
        assertEquals(RejectReason.UNKNOWN_INSTRUMENT, desk.backstop(MAKER, 3, 1));
        ok(desk.state(2, InstrumentState.DELISTED));
        assertEquals(RejectReason.INSTRUMENT_NOT_TRADING, desk.backstop(MAKER, 2, 1));
        assertEquals(List.of(new PerpetualViews.Backstop(MAKER, CAP)), desk.perpetuals.views().backstops(1));
    }

    private void assertDeleveraged() {
        desk.hold(10, 85_00);
        assertEquals(List.of(0L, 0L), List.of(desk.lots(MAKER, 1), desk.lots(SHORT, 1)));
    }
}
