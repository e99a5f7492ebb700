package io.bourse.system;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The subjects of the engine share one package, so the compiler cannot keep them apart. A new class needs a place here. */
final class EngineSubjectsTest {
    private static final String PACKAGE = "io.bourse.engine";
    private static final List<JavaClass> CLASSES = new ClassFileImporter()
        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
        .withImportOption(location -> !location.contains("-tests.jar")).importPackages(PACKAGE).stream()
        .filter(type -> PACKAGE.equals(type.getPackageName()) && !"package-info".equals(type.getSimpleName())).toList();

    /** Each has its classes, and then the subjects that they may use. */
    private enum Subject {
        /** Names and numbers, which refer to no state. */
        VALUES("""
            AccountBlock AssetTotals BalanceCause CloseReason CommandHeader EngineLimits ExactMath ExchangeKind
            InstrumentDefinition InstrumentState Labels Limit MassQuoteRequest OrderFlags OrderListType OrderLocation OrderRules
            OrderStatus OrderType PackedText Pricing Quote RecordKind RejectReason RuleLevel Rules SelfTradePrevention
            StateSource StateVisitor TimeInForce TradingPermission WithdrawalOutcome"""),
        /** The records and tables on which all subjects work, and the interfaces between them. */
        STATE("""
            Account Alarm Asset BlockedSession BlockedSessions Clearing ClientOrderId ClientSession CommandResult DayOrders
            DeadManTimers DiskSpaceReports DueTask EngineListener Expiries Exposures Fees FirstNames IdCount Instrument
            InstrumentChange InstrumentRule InstrumentTable Limits Margining Nonces$Nonce Nonces$Window OpenOrders Order
            OrderDetails OrderFilter OrderIdList OrderIntent OrderListRequest OrderRequest OrderSearch PriceBand
            QuoteSet ReferencePrice Shares StopBook Trade TrailingStops Transfer UsedIds Withdrawal""",
            VALUES),
        /** Balances and their movements. */
        MONEY("""
            Ledger SpotClearing TransferWindow Transfers""",
            VALUES, STATE),
        /** Orders and matching. They find accounts in the ledger, and reach balances only through a clearing. */
        ORDERS("""
            Activations Amendments Capacity Exits MarginChecks MassCancels Matcher OrderCommands OrderLifecycle OrderListCommands
            OrderLists OrderValidator PositionExits QuoteCommands QuoteSets RequestChecks RequestFingerprint Retries SelfTrades
            SpotPreview TouchedBooks Trades TriggeredStops UnexpiredOrders""",
            VALUES, STATE, MONEY),
        /** The definitions and states of markets. */
        MARKETS("""
            Auctions Definitions Delistings InstrumentCommands Misfits""",
            VALUES, STATE, MONEY, ORDERS),
        /** Gateways, client sessions and the controls of accounts. */
        SESSIONS("""
            AccountCommands ClientSessions Gateways Nonces""",
            VALUES, STATE, MONEY, ORDERS),
        /** The traversal of the state. */
        SNAPSHOTS("""
            BookReader EarlierFormat EarlierRecords EngineState ExtensionRecords HeaderRecord LedgerRecords MarketRecords
            OrderRecords OrderSample OrderWriter RecordReader RetryRecords Sampling SessionRecords StateHash StatePart
            TransferRecords""",
            VALUES, STATE, MONEY, ORDERS, SESSIONS),
        /** The public commands and the cycle around them. */
        COMMANDS("""
            AccountOperations CommandCycle DueWork EarlierRules Engine Extensions Funds LimitCommands MarginOperations
            MarketOperations""",
            VALUES, STATE, MONEY, ORDERS, MARKETS, SESSIONS, SNAPSHOTS);

        private final List<String> names;
        private final List<Subject> used;

        Subject(final String names, final Subject... used) {
            this.names = List.of(names.split("\\s+"));
            this.used = List.of(used);
        }

        /** A nested class belongs to the subject of its outer class, unless it is named itself. */
        static Subject of(final JavaClass type) {
            return Stream.of(values()).filter(it -> it.names.contains(type.getName().substring(PACKAGE.length() + 1))).findFirst()
                .orElseGet(() -> of(type.getEnclosingClass().orElseThrow(() -> new AssertionError(type + " has no subject"))));
        }
    }

    @Test
    void shouldAssignEachClassToOneSubject() {
        assertEquals(CLASSES.stream().filter(JavaClass::isTopLevelClass).map(JavaClass::getSimpleName).sorted().toList(),
            Stream.of(Subject.values()).flatMap(it -> it.names.stream()).filter(name -> !name.contains("$")).sorted().toList());
    }

    @Test
    void shouldUseOtherSubjectsOnlyInTheAllowedDirections() {
        assertEquals(List.of(), CLASSES.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(it -> CLASSES.contains(it.getTargetClass()) && !isAllowed(it)).map(Dependency::getDescription).toList());
    }

    @Test
    void shouldCallAMarginingFromOneClass() {
        assertEquals(Set.of("MarginChecks", "Margining"), CLASSES.stream().flatMap(type -> type.getMethodCallsFromSelf().stream())
            .filter(call -> "Margining".equals(call.getTargetOwner().getSimpleName()))
            .map(call -> call.getOriginOwner().getSimpleName()).collect(Collectors.toSet()));
    }

    private static boolean isAllowed(final Dependency dependency) {
        final Subject origin = Subject.of(dependency.getOriginClass());
        final Subject target = Subject.of(dependency.getTargetClass());
        return origin == target || origin.used.contains(target);
    }
}
