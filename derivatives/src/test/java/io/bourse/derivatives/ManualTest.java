package io.bourse.derivatives;

import io.bourse.engine.InstrumentState;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.FUND;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.openLong;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Recomputes the worked examples of the manual with the engine. */
class ManualTest {
    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @Test
    void shouldExplainMargin() throws IOException {
        openLong(desk, 25_000_00, 10, 2_000);
        for (final long price : List.of(100_00L, 110_00L, 92_00L)) {
            desk.index(price);
            final WalletView wallet = desk.wallet(1);
            final WalletView.Needs needs = desk.position(1, 1).needs();
            assertRow(price, wallet.equity(), needs.positionMargin(), needs.maintenance(), wallet.available(),
                wallet.withdrawable());
        }
        assertSays("liquidation price is " + text(Math.round(desk.position(1, 1).liquidationMicroTicks() / 1e6)));
    }

    @ParameterizedTest
    @CsvSource({"10003, 8", "10020, 8", "10020, 2", "10500, 8"})
    void shouldExplainFunding(final long bidTicks, final int openHours) throws IOException {
        desk.holdUntilBeforeFunding(0, 100_00);
        openLong(desk, 25_000_00, 10, 2_000);
        ok(desk.order(MAKER, 1, 100, bidTicks));
        desk.hold(openHours * 3_600, 100_00);
        ok(desk.state(1, InstrumentState.HALT));
        desk.hold((8 - openHours) * 3_600, 100_00);
        final String percent = BigDecimal.valueOf(desk.market(1).rates().lastRate(), 6).stripTrailingZeros().toPlainString();
        assertSays("| " + text(bidTicks) + " | " + openHours + " | " + percent + " % | " +
            text(25_000_00 - desk.wallet(1).balance()) + " |");
    }

    @ParameterizedTest
    @CsvSource({"9070, 9060", "9070, 8000", "8500, 8000"})
    void shouldExplainLiquidation(final long markTicks, final long bidTicks) throws IOException {
        openLong(desk, 25_000_00, 10, 2_000);
        ok(desk.order(MAKER, 1, 2_000, bidTicks));
        desk.hold(10, markTicks);
        final Desk.Entry fill = desk.entries.stream().filter(it -> it.account() == 1 && it.filledLots() < 0).findFirst()
            .orElseThrow();
        assertRow(markTicks, bidTicks, -100 * fill.filledLots(), fill.priceTicks(), fill.fee(), desk.wallet(1).equity(),
            desk.market(1).fund().equity() - FUND);
    }

    @ParameterizedTest
    @CsvSource({"9070, 20000000", "8500, 20000000", "8500, 8500000"})
    void shouldExplainBackstops(final long markTicks, final long cap) throws IOException {
        ProposedMarkets.fillFund(desk);
        openLong(desk, 25_000_00, 10, 2_000);
        ok(desk.backstop(MAKER, 1, cap));
        desk.hold(10, markTicks);

        final Desk.Entry fill = desk.entries(MAKER, PositionChange.Cause.INSURANCE).getFirst();
        assertRow(markTicks, cap, 100 * desk.lots(MAKER, 1), fill.priceTicks(),
            100 * (2_000 + desk.lots(ProposedMarkets.SHORT, 1)), desk.market(1).fund().equity() - FUND);
    }

    private static void assertRow(final long... cents) throws IOException {
        assertSays(LongStream.of(cents).mapToObj(ManualTest::text).collect(Collectors.joining(" | ", "| ", " |")));
    }

    private static void assertSays(final String text) throws IOException {
        final Path folder = Path.of("../docs/clients");
        final String pages =
            Files.readString(folder.resolve("perpetuals.md")) + Files.readString(folder.resolve("liquidation.md"));
        assertTrue(pages.contains(text), text);
    }

    private static String text(final long cents) {
        return String.format(Locale.ROOT, "%,.2f", BigDecimal.valueOf(cents, 2)).replace(".00", "").replace('-', '−');
    }
}
