package io.bourse.simulator.market;

import io.bourse.Figures;
import io.bourse.simulator.loader.Simulator;
import io.bourse.simulator.loader.Subject;
import io.bourse.testing.MutantCompiler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each check of the market simulation finds a defect that is put into the code of the exchange. */
@Tag("simulation")
final class PlantedMarketDefectsTest {
    private static final int SEEDS_MAX = 60;

    /** @param file the module and the class */
    private record Defect(String file, String original, String replacement) {
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeFound(final Finding finding) throws IOException {
        final Defect defect = defect(finding);
        final Path file = Path.of("../..", defect.file.replaceFirst("^\\w+", "$0/src/main/java/io/bourse/$0") + ".java");
        final Simulator simulator =
            Simulator.load(Subject.MARKET, MutantCompiler.compile(file, defect.original, defect.replacement));

        final long seed = LongStream.range(0, SEEDS_MAX).filter(each -> simulator.run(each, 100, null).violations().stream()
            .anyMatch(violation -> violation.text().startsWith(finding + ":"))).findFirst().orElse(SEEDS_MAX);

        assertTrue(seed < SEEDS_MAX, defect + " was not found");
        Figures.note("planted market defect " + finding + ": " + (seed + 1) + " seeds");
    }

    private static Defect defect(final Finding finding) {
        return switch (finding) {
            case LIQUIDATED_AT_FALSE_PRICE -> new Defect("derivatives/IndexSources", "FACTOR = 3", "FACTOR = 30");
            case FUND_DRAINED -> new Defect("derivatives/FillTrials", "return equity >= maintenance &&", "return true ||");
            case BEYOND_LEVERAGE -> new Defect("derivatives/FillTrials", "return isCovered ?", "return true ?");
            case BEYOND_CAP -> new Defect("derivatives/FillTrials", "!market.terms.allows(notional, position.leverage)", "false");
            case LOSS_ABOVE_SLIPPAGE -> new Defect("derivatives/ForcedFills", "LIQUIDATION_FEE_PPM)", "LIQUIDATION_FEE_PPM) * 5");
            case CLOSED_TOO_MUCH -> new Defect("derivatives/Liquidations", "position.excessLots(), paced", "heldLots, paced");
            case LIQUIDATED_WITHOUT_NOTICE -> new Defect("derivatives/Market", " && reopenedNs == 0", "");
            case PROTECTION_REFUSED -> new Defect("derivatives/Perpetuals", "&& !passesFreeze", "");
            case STOP_VANISHED -> new Defect("engine/MassCancels", " && !order.protectsPosition()", "");
            case LOSS_IN_OTHER_MARKET -> new Defect("derivatives/Position", "? margin.recentLoss() : 0", "? 0 : 0");
            case NEEDLESS_DELEVERAGING -> new Defect("derivatives/Liquidations", "(meetsOrder(position, saleTicks))", "(false)");
            case UNCOVERED_TRANSFER -> new Defect("derivatives/Deficits", "market.isUncovered() || ", "");
            case LIQUIDATION_LATE -> new Defect("derivatives/Market", "if (isDue)", "if (true)");
            case MARK_LEFT_BEHIND -> new Defect("derivatives/MarkPrice", "if (!isStale) {",
                "if (!isStale && (indexTicks == 0 || Math.abs(index - indexTicks) < indexTicks / 10)) {");
            case CANNOT_CLOSE -> new Defect("engine/Matcher", "margins.hasMetEnough(taker, makerCount)",
                "taker.orderType == OrderType.MARKET && taker.flags() != 0");
            case STOP_NOT_TRIGGERED -> new Defect("engine/MarginOperations", "triggered.onMark(instrument, markTicks);", "");
            case STOP_NOT_FILLED -> new Defect("derivatives/RestingStops", "Math.min(step + 1, STEPS)", "0");
            case STOP_GAVE_AWAY -> new Defect("derivatives/RestingStops", "Math.min(step + 1, STEPS)", "STEPS");
            case STOP_MET_ITS_OWNER -> new Defect("engine/MarginChecks", "maker.account != taker.account", "true");
            case ENTRY_UNPROTECTED -> new Defect("derivatives/ReducingOrders", "engine.hasOpenEntry(exit) || ", "");
            case FUND_SOLD_CHEAPLY -> new Defect("derivatives/InsuranceFund",
                "Math.min(fund.profitTicks(), market.discountTicks())", "Math.abs(fund.profitTicks())");
            case NEWCOMER_PAID -> new Defect("derivatives/Deleveraging", "withinGain(holder, position, wantedTicks)",
                "wantedTicks");
            case STALE_MARGIN_LEFT -> new Defect("derivatives/MarginCommands", "amount > freeAmount", "false");
        };
    }
}
