package io.bourse.simulator;

import io.bourse.Figures;
import io.bourse.simulator.loader.Run;
import io.bourse.simulator.loader.Simulator;
import io.bourse.simulator.loader.Subject;
import io.bourse.testing.MutantCompiler;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static io.bourse.simulator.loader.Subject.PROTOCOLS;
import static io.bourse.simulator.loader.Subject.WALLET;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Puts faults into the code, most of which a release had, and lets random seeds find one at a time. With
 * {@code -Dsearches=N} each is searched for N times, and the figure is the median.
 */
@Tag("simulation")
final class PlantedFaultsTest {
    private static final int FAULTS = 100;
    private static final int SEEDS_MAX = 100;
    private static final int SEARCHES = Integer.getInteger("searches", 1);

    /** @param file the module and the class */
    private record Change(String file, String original, String replacement) {
    }

    enum Defect {
        LATE_REQUEST_IS_EXECUTED(PROTOCOLS, "after its deadline|was executed twice|was executed, although",
            new Change("engine/Engine", "Math.max(cycle.timestampNs, header.timestampNs) > deadlineNs", "false")),
        FEED_IGNORES_THE_CURSOR_OF_AN_EVENT(PROTOCOLS, "The feed has .* in place of",
            new Change("gateway/trading/feed/FeedReaders", " && it.cursor.equals(cursor)", "")),
        FEED_NEVER_FREES_A_READER(PROTOCOLS, "the reader of the feed lacks events",
            new Change("gateway/trading/feed/FeedReaders", "busy.remove(owner);\n        idle.add(", "idle.add(")),
        FIX_RESET_LOSES_REQUESTS(PROTOCOLS, "client fix-. has (had neither a response|no response to request)",
            new Change("gateway/api/fix/FixSession", "numbering++;", "")),
        FIX_REPORT_WAITS_FOR_POSTGRES(PROTOCOLS, "client fix-. has waited .* for report",
            new Change("gateway/api/fix/ReportFlow", "change.isExact() || change.stamp().number() == lookedUpReport",
                "change.stamp().number() == lookedUpReport"),
            new Change("gateway/api/fix/Orders", "LOOKUP_WAIT_MS = 700", "LOOKUP_WAIT_MS = 60_000")),
        FIX_RECONNECT_READS_THE_HISTORY(PROTOCOLS, "veteran has waited .* for the fill that it has missed in FIX",
            new Change("gateway/api/fix/ReportFlow", "firstReport = unconfirmedReport;",
                "firstReport = unconfirmedReport; reader.seek(1);")),
        USER_STREAM_BEGINS_AFTER_ITS_HANDSHAKE(PROTOCOLS, "veteran has not received a fill that came after the handshake",
            new Change("gateway/api/binance/AccountEvents", "}).thenRun(() -> add(reports, reader));",
                "}).thenRun(() -> reports.feed.load().thenRun(() -> add(reports, reader)));")),
        USER_STREAM_WAITS_FOR_ALL_ORDERS(PROTOCOLS, "steps for the handshake of a user stream",
            new Change("gateway/api/binance/AccountEvents", "reports.feed.loadIfFew()", "reports.feed.load()")),
        UPDATE_OVERTAKES_THE_HANDSHAKE(PROTOCOLS, "veteran has lost its combined stream",
            new Change("gateway/transport/websocket/HeldFrames", "message instanceof HttpResponse",
                "!(message instanceof io.netty.handler.codec.http.websocketx.WebSocketFrame)")),
        QUOTE_CANCEL_READS_ALL_ORDERS(PROTOCOLS, "veteran has waited .* for the effect of a QuoteCancel",
            new Change("gateway/api/fix/Orders", "requests.quotes(accountId, instrumentId, after)",
                "cluster.openOrders(accountId, 0, after)")),
        BAD_PRICE_LEAVES_OLD_QUOTES(PROTOCOLS, "the end of its old quote beside a bad price",
            new Change("gateway/trading/orders/QuoteForm", "rejectedSides.add(new RejectedSide(instrument, side, reason));",
                "if (side != null) { throw reason; }")),
        CANCEL_WAITS_FOR_THE_RATE_LIMIT(PROTOCOLS, "a cancel beyond its rate limit",
            new Change("gateway/api/fix/Inbox", "usualNs - CREDIT_NS", "usualNs")),
        OPEN_ORDERS_MIX_REPORTS(PROTOCOLS, "a list of open orders that is not the one after report",
            new Change("gateway/trading/reports/OrderSnapshot", "if (!isIncluded(report))", "if (report == null)")),
        PROTECTION_TRIPS_WITHOUT_MESSAGE(PROTOCOLS, "was not told that its protection was triggered",
            new Change("engine/Trades", "listener.onProtectionTriggered(quote);", "")),
        STARTING_GATEWAY_DENIES_MARKET(PROTOCOLS, "client binary-. has received the rejection UNKNOWN_INSTRUMENT",
            new Change("gateway/api/binary/Queries", "knowsAllInstruments = server.catalogue().isRead()",
                "knowsAllInstruments = true")),
        POSITION_CHANGES_WITHOUT_FILL(PROTOCOLS, "has fills that add up to",
            new Change("derivatives/ForcedFills", "if (position.isFund())", "if (true)")),
        GATEWAY_PAUSES_AFTER_HANDOVER(PROTOCOLS, "although only a store may have a fault",
            new Change("client/cluster/SessionAgent", "if (state != SessionState.CONNECTING) {",
                "retryNs = nowNs + REFUSED_RETRY_INTERVAL_NS; state = SessionState.DISCONNECTED; if (false) {")),
        DRAIN_LEAVES_FIX_REQUEST_UNANSWERED(PROTOCOLS, "client fix-. was sent away without the response",
            new Change("gateway/api/fix/FixSession", "requests::hasAllResponses", "() -> true")),
        DRAIN_LEAVES_WEB_REQUEST_UNANSWERED(PROTOCOLS, "NO_RESPONSE_IN_A_DRAIN|although its client was told that it had failed",
            new Change("gateway/transport/http/HttpConnection", "if (!isLast && deadlines.isIdle())", "if (!isUpgraded)")),
        DRAIN_GIVES_NO_TIME_TO_MOVE(PROTOCOLS, "client fix-. has lost an order to cancel on disconnect",
            new Change("gateway/api/fix/FixConnection", "session.isEnding() ? 0 : away.moveMs()", "0")),
        DRAIN_LEAVES_CANCELS_TO_THE_MEMBERS(PROTOCOLS, "client fix-. has stayed away beyond its time",
            new Change("gateway/Drain", "clients.haveAllMoved() || clients.isCutOff()", "true")),
        MOVE_INTERRUPTS_THE_JAVA_CLIENT(PROTOCOLS, "client binary-. cannot send requests during a drain",
            new Change("gateway/api/binary/BinarySession", "responses.moveRequest(leave.remainingMs(), leave.moveMs());", "")),
        PREVIEW_NAMES_THE_WRONG_COST(PROTOCOLS, "has got the preview .* for an order that has locked",
            new Change("engine/SpotPreview", "paid = isBuy ? quote : base", "paid = quote")),
        PREVIEW_NAMES_THE_WRONG_FEE(PROTOCOLS, "has got the preview .* although nothing came between",
            new Change("engine/SpotPreview", "isFeeInQuote ? quote : base", "quote")),
        BLOCKED_CUSTOMER_IS_PAID(WALLET, "of a blocked customer was",
            new Change("accounts/Settlements", "clearances.require(Clearances.Act.SETTLE, List.of(it.withdrawalId()));", "")),
        ADDRESS_TEXTS_ARE_COMPARED(WALLET, "paid twice, or paid and refunded",
            new Change("wallet/Settlement", "(hasMovedCoins ||", "("),
            new Change("wallet/Payer", "chain.spelling(withdrawal.address());", "Optional.of(withdrawal.address());")),
        CHANGED_SETTING_REVERSES_DEPOSIT(WALLET, "was reversed, although it has never left the chain",
            new Change("wallet/Scanner", "sql.run(\"delete from untraced\");", "holdings.rollBackTo(-1);"),
            new Change("wallet/Deposits", "surplus.compareTo(it.quantity()) >= 0", "false")),
        INVALID_ADDRESS_CLOSES_NETWORK(WALLET, "is neither paid nor refunded",
            new Change("wallet/Payer", "reject(withdrawal, \"the node does not accept its address\");",
                "if (address.isEmpty()) throw new Problem(\"invalid address\");"));

        private final Subject subject;
        private final Pattern violation;
        private final List<Change> changes;

        Defect(final Subject subject, final String violation, final Change... changes) {
            this.subject = subject;
            this.violation = Pattern.compile(violation);
            this.changes = List.of(changes);
        }

        Map<String, byte[]> classes() throws IOException {
            final Map<String, byte[]> classes = new HashMap<>();
            for (final Change change : changes) {
                final Path file = Path.of("../..", change.file.replaceFirst("^\\w+", "$0/src/main/java/io/bourse/$0") + ".java");
                classes.putAll(MutantCompiler.compile(file, change.original, change.replacement));
            }
            return classes;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeFoundByRandomSeeds(final Defect defect) throws IOException {
        final Simulator simulator = Simulator.load(defect.subject, defect.classes());
        final int[] needed = IntStream.range(0, SEARCHES)
            .map(search -> seedsNeeded(simulator, defect, Seeds.seed() + (long) search * SEEDS_MAX)).sorted().toArray();
        Figures.note("planted defect " + defect + ": median " + needed[SEARCHES / 2] + " seeds of " + Arrays.toString(needed));
    }

    /** A run that ends with another effect of the defect counts as one that has not found it. */
    private static int seedsNeeded(final Simulator simulator, final Defect defect, final long firstSeed) {
        for (int count = 1; count <= SEEDS_MAX; count++) {
            final Run run = simulator.run(firstSeed + count, FAULTS, null);
            if (run.violations().stream().anyMatch(violation -> defect.violation.matcher(violation.text()).find())) {
                assertFalse(run.violations().getFirst().trace().isEmpty(), "a violation has its steps");
                return count;
            }
        }
        throw new AssertionError(defect + " was not found by " + SEEDS_MAX + " seeds after " + firstSeed);
    }
}
