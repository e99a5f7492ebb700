package io.bourse.system;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.resolvers.SelectedClassResolverFromClasspath;
import com.tngtech.archunit.lang.ArchRule;
import io.bourse.accounts.Accounts;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.PackedResult;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.derivatives.Safeguards;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.business.listings.ProposedTerms;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.limits.LoginDelays;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.persistence.query.History;
import io.bourse.wire.Cancels;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the rules of ARCHITECTURE.md in the byte code of every module. */
final class ArchitectureTest {
    private static final String SCHEMA = "io.bourse.schema..";
    private static final String WIRE = "io.bourse.wire..";
    private static final String CONFIG = "io.bourse.config..";
    private static final String TRADING = "io.bourse.trading..";
    private static final String CLIENT = "io.bourse.client..";
    private static final String ENGINE = "io.bourse.engine..";
    private static final String DERIVATIVES = "io.bourse.derivatives..";
    private static final String ACCOUNTS = "io.bourse.accounts..";
    private static final String ACCOUNTS_RULES = "io.bourse.accounts";
    private static final String SERVICE = "io.bourse.service..";
    private static final String NODE = "io.bourse.node..";
    private static final String GATEWAY = "io.bourse.gateway..";
    private static final String MARKET_DATA = "io.bourse.marketdata..";
    private static final String PERSISTENCE = "io.bourse.persistence..";
    private static final String LOAD = "io.bourse.load..";
    private static final String WALLET = "io.bourse.wallet..";
    private static final String DEPLOY = "io.bourse.deploy..";

    private static JavaClasses exchange;

    @BeforeAll
    static void readTheClassesOfAllModules() {
        // The rules need the supertypes of the JDK's classes, but not those of libraries, which take long to read.
        ArchConfiguration.get().setClassResolver(SelectedClassResolverFromClasspath.class);
        ArchConfiguration.get().setClassResolverArguments("java");
        exchange = new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
            .withImportOption(location -> !location.contains("/testing/target/"))
            // These modules check the exchange from outside. They are not part of it and may depend on everything.
            .withImportOption(location -> !location.contains("/io/bourse/simulator/"))
            .withImportOption(location -> !location.contains("/io/bourse/system/")).importPackages("io.bourse");
        for (final String name : List.of("engine", "accounts", "service", "node", "wire", "client", "gateway", "marketdata",
            "persistence", "wallet", "load", "deploy")) {
            assertTrue(exchange.stream().anyMatch(type -> type.getPackageName().startsWith("io.bourse." + name)),
                "no class of io.bourse." + name + " was read: the rules would hold of nothing");
        }
    }

    @Test
    void shouldLetTheEngineKnowNothingButItselfAndPrimitiveCollections() {
        check(classes().that().resideInAPackage(ENGINE).should().onlyDependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(ENGINE, "java.lang", "java.lang.invoke", "java.lang.runtime",
                    "org.agrona.collections")
                .or(JavaClass.Predicates.equivalentTo(java.util.Arrays.class))
                .or(JavaClass.Predicates.equivalentTo(java.util.Objects.class)))
            .because("its output is a function of snapshot and log"));
    }

    @Test
    void shouldLetOrdersReachMoneyOnlyThroughTheirClearing() {
        check(noClasses().that().haveNameNotMatching(".*[.](Ledger|SpotClearing|Transfers|Extensions)").should()
            .accessTargetWhere(isOfEngine("Ledger[.](change|lock|release|collectFee|payFees)|Fees[.](maker|taker)")));
        check(noClasses().that().haveNameNotMatching(".*[.](Engine|Ledger|LedgerRecords|SpotClearing|Fees|Transfers|Account)")
            .should().accessTargetWhere(isOfEngine("Account[.](available|locked|balance)")));
        check(noClasses().that().haveNameNotMatching(".*[.](Engine|SpotClearing|EarlierRules([$].*)?)").should()
            .dependOnClassesThat()
            .haveSimpleName("SpotClearing"));
    }

    private static DescribedPredicate<JavaAccess<?>> isOfEngine(final String members) {
        return DescribedPredicate.describe(members,
            access -> (access.getTargetOwner().getName() + "." + access.getName()).matches("io.bourse.engine.(" + members + ")"));
    }

    @Test
    void shouldKeepTheRulesOfPerpetualsInTheMembers() {
        check(classes().that().resideInAPackage(DERIVATIVES).should().onlyDependOnClassesThat()
            .resideInAnyPackage(DERIVATIVES, ENGINE, "java..", "org.agrona.collections"));
        check(noClasses().that().resideInAnyPackage(CLIENT, MARKET_DATA, PERSISTENCE).should().dependOnClassesThat()
            .resideInAPackage(DERIVATIVES));
        check(noClasses().that().resideInAPackage(GATEWAY).should().dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage(DERIVATIVES)
                .and(DescribedPredicate.not(JavaClass.Predicates.type(Safeguards.class)))));
    }

    @Test
    void shouldKeepTheRulesOfAccountsInTheMembers() {
        check(classes().that().resideInAPackage(ACCOUNTS).should().onlyDependOnClassesThat()
            .resideInAnyPackage(ACCOUNTS, ENGINE, "java..", "org.agrona.collections"));
        check(noClasses().that().resideOutsideOfPackages(ACCOUNTS_RULES, SERVICE).should().dependOnClassesThat()
            .resideInAPackage(ACCOUNTS_RULES));
        check(noClasses().that().resideInAPackage("io.bourse.accounts.data").should().dependOnClassesThat()
            .resideInAPackage(ENGINE));
    }

    @Test
    void shouldLetNeitherEngineNorServiceAskTheClockOrChance() {
        // EventArchive waits for the archive before the log is replayed, so its timeouts cannot affect the state.
        check(noClasses().that().resideInAnyPackage(ENGINE, DERIVATIVES, ACCOUNTS, SERVICE)
            .and().doNotHaveSimpleName("EventArchive")
            .should().callMethod(System.class, "currentTimeMillis")
            .orShould().callMethod(System.class, "nanoTime")
            .orShould().callMethod(java.util.UUID.class, "randomUUID")
            .orShould().callMethod(java.time.Instant.class, "now")
            .orShould().dependOnClassesThat().areAssignableTo(java.util.Random.class)
            .orShould().dependOnClassesThat().areAssignableTo(java.util.random.RandomGenerator.class)
            .orShould().dependOnClassesThat().areAssignableTo(java.time.Clock.class)
            .because("every member must come to the same result, also when it replays the log"));
    }

    @Test
    void shouldLetOnlyTheSchemaBeKnownByAll() {
        check(noClasses().that().resideInAnyPackage(WIRE, CONFIG, SCHEMA, TRADING).should().dependOnClassesThat()
            .resideInAnyPackage(CLIENT, ENGINE, SERVICE, NODE, GATEWAY, MARKET_DATA, PERSISTENCE, LOAD, DEPLOY));
    }

    @Test
    void shouldLetTheClientKnowOnlyTheSchema() {
        check(noClasses().that().resideInAPackage(CLIENT).should().dependOnClassesThat().resideInAnyPackage(
            ENGINE, SERVICE, NODE, GATEWAY, MARKET_DATA, PERSISTENCE, LOAD, DEPLOY));
    }

    @Test
    void shouldLetTheClientOfMarketMakersNeedOnlyAgronaAndTheCodecs() {
        check(classes().that().resideInAnyPackage("io.bourse.client.trading..", "io.bourse.client.examples..").should()
            .onlyDependOnClassesThat(resideInAnyPackage("io.bourse.client.trading..", "io.bourse.client.examples..", TRADING,
                "org.agrona..", "java..", "javax.crypto..", "javax.net.ssl..").or(equivalentTo(Cancels.class))));
    }

    @Test
    void shouldLetTheClusterNodeKnowOnlyTheSchema() {
        check(noClasses().that().resideInAnyPackage(ENGINE, SERVICE, NODE).should().dependOnClassesThat().resideInAnyPackage(
            CLIENT, GATEWAY, MARKET_DATA, PERSISTENCE, LOAD, DEPLOY));
        check(noClasses().that().resideInAPackage(SERVICE).should().dependOnClassesThat().resideInAPackage(NODE));
    }

    @Test
    void shouldLetConsumersKnowNeitherTheNodeNorTheGateway() {
        check(noClasses().that().resideInAPackage(MARKET_DATA).should().dependOnClassesThat().resideInAnyPackage(
            ENGINE, SERVICE, NODE, GATEWAY, LOAD, DEPLOY));
        check(noClasses().that().resideInAPackage(PERSISTENCE).should().dependOnClassesThat().resideInAnyPackage(
            ENGINE, SERVICE, NODE, GATEWAY, MARKET_DATA, LOAD, DEPLOY));
    }

    @Test
    void shouldLetTheGatewayKnowTheReadSidesButNotTheNode() {
        check(noClasses().that().resideInAPackage(GATEWAY).should().dependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(ENGINE, SERVICE, NODE, LOAD, DEPLOY)
                .and(DescribedPredicate.not(JavaClass.Predicates.type(OrderRules.class)))));
    }

    @Test
    void shouldLetTheWalletReachTheExchangeOnlyAsACustodian() {
        check(noClasses().that().resideInAPackage(WALLET).should().dependOnClassesThat().resideInAnyPackage(
            ENGINE, "io.bourse.accounts", SERVICE, NODE, GATEWAY, MARKET_DATA, PERSISTENCE, LOAD, DEPLOY,
            "io.bourse.client.cluster..")
            .because("it shares only the types of io.bourse.accounts.data with the members"));
        check(noClasses().that().resideOutsideOfPackages(WALLET, DEPLOY).should().dependOnClassesThat().resideInAPackage(WALLET));
    }

    @Test
    void shouldLaunchWithoutRecoveryAdministrationOrDemonstrations() {
        final String[] above = {"io.bourse.deploy.recovery..", "io.bourse.deploy.admin..", "io.bourse.deploy.demo.scenes"};
        check(noClasses().that().resideOutsideOfPackages(above).and().resideOutsideOfPackage("io.bourse.deploy").should()
            .dependOnClassesThat().resideInAnyPackage(above));
        check(noClasses().that().resideInAnyPackage("io.bourse.deploy.recovery..", "io.bourse.deploy.admin..").should()
            .dependOnClassesThat().resideInAPackage("io.bourse.deploy.demo.."));
    }

    @Test
    void shouldLetOnlyTheGatewayItselfKnowADoor() {
        check(noClasses().that().resideInAnyPackage(gateway("trading", "business", "transport")).should().dependOnClassesThat()
            .resideInAnyPackage(gateway("api")));
        for (final String door : gateway("api.binance", "api.binary", "api.fix")) {
            check(noClasses().that().resideOutsideOfPackages(door, "io.bourse.gateway").and().resideInAPackage(GATEWAY).should()
                .dependOnClassesThat().resideInAPackage(door));
        }
        check(noClasses().that().resideInAnyPackage(gateway("api.binance", "api.binary", "api.fix")).should()
            .dependOnClassesThat().resideInAnyPackage(gateway("api.rest", "api.admin")));
    }

    @Test
    void shouldKeepConsentListingsAndLoginsOutOfTheProtocols() {
        check(noClasses().that().resideInAnyPackage(gateway("api")).should()
            .dependOnClassesThat().haveSimpleName("Consent")
            .orShould().dependOnClassesThat().belongToAnyOf(Command.Propose.class, Command.Agree.class, Command.Strictly.class)
            .orShould().dependOnClassesThat().belongToAnyOf(ProposedTerms.class, LoginDelays.class)
            .orShould().callConstructorWhere(DescribedPredicate.describe("a market is defined",
                call -> call.getTargetOwner().isEquivalentTo(OperatorRequests.InstrumentDefinition.class)))
            .orShould().callMethodWhere(DescribedPredicate.describe("a password is checked or replaced, or a session is opened",
                call -> (call.getTargetOwner().getSimpleName() + "." + call.getName())
                    .matches("Users.(authenticate|changePassword)|(Mailboxes|RecoveryCodes).resetPassword|UserSessions.open"))));
    }

    @Test
    void shouldLetTheCoreOfTheGatewayKnowNoProtocol() {
        check(noClasses().that().resideInAnyPackage(
            gateway("trading.orders", "trading.catalogue", "transport.request", "transport.limits", "transport.identity",
                "business.users", "business.custody", "business.consent", "business.listings", "business.bank")).should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                gateway("transport.tcp", "transport.http", "transport.websocket", "trading.sessions", "trading.books"))
                .or(JavaClass.Predicates.resideInAnyPackage(TRADING, "quickfix..", "io.netty.handler.codec.."))));
    }

    @Test
    void shouldParseTheOrdersOfEveryProtocolIntoOneType() {
        check(noClasses().that().resideInAnyPackage(gateway("trading", "api.fix", "api.binary")).should()
            .dependOnClassesThat().belongToAnyOf(Parameters.class, HttpErrors.class)
            .because("the fields and statuses of REST are its own"));
        check(noClasses().that().resideInAPackage(GATEWAY).and().doNotBelongToAnyOf(OrderForm.class).should()
            .callConstructorWhere(DescribedPredicate.describe("an order is created",
                call -> call.getTargetOwner().isEquivalentTo(OrderForm.class))));
    }

    @Test
    void shouldGiveEachPartOfTheGatewayOnlyWhatItUses() {
        check(noClasses().that().resideInAPackage("io.bourse.gateway.*..").should().dependOnClassesThat()
            .resideInAPackage("io.bourse.gateway").because("Wiring, Backends and GatewayOptions would lead to everything"));
        check(noMethods().that().areDeclaredInClassesThat().areRecords().and().areDeclaredInClassesThat()
            .resideInAPackage("io.bourse.gateway.*..").should()
            .haveRawReturnType(JavaClass.Predicates.belongToAnyOf(Workers.class)
                .or(JavaClass.Predicates.equivalentTo(Users.class)).or(JavaClass.Predicates.equivalentTo(History.class)))
            .because("a record of services is a service locator"));
    }

    @Test
    void shouldLeaveThePackingOfResultsToTheirCodecs() {
        check(noClasses().that().doNotBelongToAnyOf(Registry.class, Accounts.class).should().callMethod(Outcome.class, "count")
            .orShould().callMethod(PackedResult.class, "count").orShould().callMethod(PackedResult.class, "subjectId"));
        check(noClasses().that().resideInAPackage("io.bourse.gateway..").and().doNotBelongToAnyOf(Registry.class).should()
            .callMethod(Outcome.class, "subjectId"));
    }

    @Test
    void shouldTouchRedisOnlyInMarketData() {
        check(noClasses().that().resideOutsideOfPackage(MARKET_DATA).should().dependOnClassesThat()
            .resideInAnyPackage("org.redisson..", "redis.clients..", "io.lettuce..")
            .because("only market-data writes Redis; the launcher only starts the server"));
    }

    @Test
    void shouldTouchTheDatabaseOnlyInPersistence() {
        // Other modules may recognise an SQL exception, but only these may execute statements.
        check(noClasses().that().resideOutsideOfPackages(PERSISTENCE, WALLET, LOAD, DEPLOY).should().dependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(
                    "org.jooq..", "java.sql..", "javax.sql..", "com.zaxxer..", "org.postgresql..", "org.flywaydb..")
                .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(SQLException.class))))
            .because("all SQL is in the module persistence, but for the wallet's own file"));
        check(noClasses().that().resideInAnyPackage(LOAD, DEPLOY).and().doNotHaveSimpleName("SqlCommand").should()
            .dependOnClassesThat().resideInAnyPackage("org.jooq..", "com.zaxxer..", "org.flywaydb..")
            .because("the launcher makes the database and verifies what is in it, by plain SQL; ./bourse sql only shows it"));
    }

    @Test
    void shouldNotKnowWhatChecksIt() {
        check(noClasses().should().dependOnClassesThat().resideInAPackage("io.bourse.system.."));
    }

    @Test
    void shouldSpeakHttpOnlyInTheGateway() {
        // RedisClient configures the Netty inside Redisson.
        check(noClasses().that().resideOutsideOfPackage(GATEWAY).and().haveNameNotMatching(".*\\.RedisClient(\\$.*)?").should()
            .dependOnClassesThat().resideInAPackage("io.netty.."));
    }

    @Test
    void shouldPrintOnlyInTheLauncher() {
        check(noClasses().should().dependOnClassesThat().resideInAPackage("java.util.logging.."));
        final List<String> printing = exchange.stream().flatMap(type -> type.getFieldAccessesFromSelf().stream())
            .filter(access -> access.getTargetOwner().isEquivalentTo(System.class) && access.getName().matches("out|err"))
            .filter(access -> !access.getOriginOwner().getPackageName().matches("io.bourse.(deploy.*|load.*|client.examples)"))
            // The main method of a role prints why the role does not start.
            .filter(access -> !access.getOrigin().getName().contains("main"))
            .map(access -> access.getDescription()).toList();
        assertEquals(List.of(), printing, "everything else logs");
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        check(slices().matching("io.bourse.(*)..").should().beFreeOfCycles());
        // The packages that jOOQ generates all refer to each other.
        slices().matching("io.bourse.(**)").should().beFreeOfCycles().check(
            exchange.that(DescribedPredicate.not(JavaClass.Predicates.resideInAPackage("io.bourse.persistence.jooq.*.."))));
    }

    private static String[] gateway(final String... packages) {
        return Stream.of(packages).map(name -> "io.bourse.gateway." + name + "..").toArray(String[]::new);
    }

    private static void check(final ArchRule rule) {
        rule.check(exchange);
    }
}
