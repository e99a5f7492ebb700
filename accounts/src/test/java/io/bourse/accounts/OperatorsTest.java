package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Command.Block.Kind;
import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.SelfTradePrevention;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.accounts.Bench.ASSET;
import static io.bourse.accounts.Bench.id;
import static io.bourse.accounts.Bench.pay;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What one operator cannot do alone. */
class OperatorsTest {
    private final Bench bench = new Bench();
    private final UUID alice;
    private final UUID bob;
    private final UUID first;
    private final UUID second;

    OperatorsTest() {
        ok(new Command.Open());
        alice = bench.user(1, Row.User.TRADER);
        bob = bench.user(2, Row.User.TRADER);
        first = bench.user(3, "OPERATOR");
        second = bench.user(4, "OPERATOR");
    }

    @Test
    void shouldBeStrictOnlyInANewRealExchange() {
        assertEquals(List.of(new Row.Controls(true)), bench.find(Index.CONTROLS));

        final Bench imported = new Bench();
        assertEquals("MALFORMED", imported.run(new Command.Import(List.of(new Row.Controls(true)))));
        imported.run(new Command.Import(bench.find(Index.USER, first)));
        imported.run(new Command.Open());
        assertEquals(List.of(), imported.find(Index.CONTROLS));

        final Bench upgraded = new Bench(RuleLevel.V0_9);
        upgraded.run(new Command.Open());
        assertEquals("MALFORMED", upgraded.run(new Command.SetControls(true)));
        upgraded.engine.raiseRuleLevel(RuleLevel.V0_10);
        upgraded.run(new Command.Open());
        assertEquals(List.of(), upgraded.find(Index.CONTROLS));
    }

    @Test
    void shouldPreventSelfTradesOnlyInNewAccounts() {
        final Bench upgraded = new Bench(RuleLevel.V0_12);
        upgraded.run(new Command.Open());
        final UUID earlier = upgraded.user(1, Row.User.TRADER);
        upgraded.engine.raiseRuleLevel(RuleLevel.V0_13);
        upgraded.user(2, Row.User.TRADER);
        assertEquals("OK", upgraded.run(new Command.CreateSubAccount(earlier, id("sub"), "sub")));
        assertEquals(List.of(SelfTradePrevention.NONE, SelfTradePrevention.EXPIRE_MAKER, SelfTradePrevention.EXPIRE_MAKER),
            Stream.of(1, 2, 3).map(accountId -> upgraded.engine.account(accountId).selfTradePrevention()).toList());
    }

    @Test
    void shouldLetOneOperatorOnlyTighten() {
        ok(new Command.SetLimit(ASSET, null, null, 60L, null));
        for (final Command.Controlled tighter : List.<Command.Controlled>of(new Command.SetLimit(ASSET, 100L, 50L, 50L, null),
            new Command.SetLimit(ASSET, 90L, 50L, null, 1L), level(1, false), level(2, true), level(3, true), level(4, false),
            new Command.SetLevelLimit(2, ASSET, 10L), new Command.Verify(alice, 1, ""), new Command.Verify(bob, 2, ""),
            new Command.ResumeWithdrawals(), new Command.SetControls(true))) {
            ok(new Command.Strictly(tighter));
        }
        bench.accounts.onRestored(bench.next(), new Row.Restore(7_000, 50L), () -> { });
        for (final Command.Controlled looser : List.<Command.Controlled>of(new Command.SetLimit(ASSET, 91L, null, null, null),
            new Command.SetLimit(ASSET, 1L, 51L, null, null), new Command.SetLimit(ASSET, null, null, 51L, null), level(1, true),
            new Command.SetLevelLimit(2, ASSET, 11L), new Command.SetLevelLimit(2, ASSET, null),
            new Command.SetLevelLimit(3, ASSET, 91L), new Command.Verify(alice, 2, ""), new Command.Verify(bob, 3, ""),
            new Command.Verify(bob, 4, ""), new Command.ResumeWithdrawals(), new Command.SetControls(false))) {
            assertEquals("LOOSENS", bench.run(new Command.Strictly(looser)), looser::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"FROZEN, TRADING, NONE, STRICTER_BLOCK FROZEN", "FROZEN, NONE, TRADING, STRICTER_BLOCK FROZEN",
        "TRADING, NONE, NONE, STRICTER_BLOCK TRADING", "TRADING, FROZEN, NONE, OK FROZEN", "FROZEN, FROZEN, NONE, OK FROZEN",
        "FROZEN, TRADING, FROZEN, OK TRADING", "TRADING, NONE, FROZEN, OK NONE"})
    void shouldKeepAStricterBlockThatTheSenderDidNotKnow(
        final Kind present, final Kind next, final Kind known, final String expected) {
        ok(new Command.Block(alice, present, Kind.NONE));

        assertEquals(expected, bench.run(new Command.Block(alice, next, known)) + " " + bench.engine.account(1).block());
    }

    @Test
    void shouldPassAProposalOnceForASecondOperatorOrAfterTheDelay() {
        assertEquals(List.of(1, 1, 0, 1), needed(propose(first, "a", true), propose(first, "a", true), propose(second, "a", true),
            propose(second, "a", true)));
        assertEquals(List.of(1, 1), needed(propose(first, "b", true), propose(first, "c", false)));
        assertEquals(3, bench.accounts.proposalCount());
        bench.pass(Row.Proposal.DELAY.minusSeconds(1));
        assertEquals(List.of(1), needed(propose(first, "b", true)));
        bench.pass(Duration.ofSeconds(1));
        bench.restart();
        assertEquals(List.of(0, 1), needed(propose(first, "b", true), propose(first, "c", false)));
        bench.pass(Row.Proposal.LIFE);
        assertEquals(List.of(1), needed(propose(second, "c", false)), "it has expired");
    }

    @Test
    void shouldLimitTheProposalsOfAnOperator() {
        IntStream.range(0, Row.Proposal.PER_OPERATOR_MAX).forEach(i -> ok(propose(first, "a" + i, true)));
        assertEquals("TOO_MANY", bench.run(propose(first, "more", true)));
        ok(propose(second, "more", true));
    }

    @Test
    void shouldCompareTheSumThatAnOperatorCreditsInADayWithTheThreshold() {
        ok(new Command.SetLimit(ASSET, null, null, 100L, null));
        final Command third = new Command.Strictly(pay(first, bob, 1, "c"));
        assertEquals(List.of(0, 0, 0, 1, 1), needed(new Command.Strictly(pay(first, alice, 60, "a")),
            new Command.Strictly(pay(first, alice, 60, "a")), new Command.Strictly(pay(first, bob, 40, "b")), third, third));
        assertEquals(List.of(0), needed(new Command.Strictly(pay(second, bob, 1, "c"))));
        bench.pass(Duration.ofHours(23));
        assertEquals(List.of(1), needed(new Command.Strictly(pay(first, bob, 100, "d"))));
        bench.pass(Duration.ofHours(1));
        assertEquals(List.of(0), needed(new Command.Strictly(pay(first, bob, 100, "e"))));
        assertEquals(List.of(60L, 141L), balances());
    }

    @Test
    void shouldNeedTwoOperatorsForEachPaymentOfANewAssetFromTheFirstMoment() {
        ok(new Command.DefineAsset('B', 0, 0, 1));
        final int asset = (int) bench.result.subjectId;
        for (final Command.SetLimit firstThreshold : List.of(new Command.SetLimit(asset, null, 1L, null, null),
            new Command.SetLimit(asset, null, null, 1L, null))) {
            assertEquals("LOOSENS", bench.run(new Command.Strictly(firstThreshold)));
        }
        assertEquals(List.of(1, 0), needed(Stream.of(first, second).map(operator ->
            new Command.Strictly(new Command.Pay(id("a"), false, alice, asset, 9, "a", "a", operator))).toArray(Command[]::new)));

        ok(new Command.AddAddress(alice, asset, Row.Address.OF_USER + bob, "", 0));
        assertEquals("APPROVAL_NEEDED", bench.run(new Command.Transfer(id("t"), alice, bob, asset, 1, false)));
        ok(new Command.AddAddress(alice, asset, "outside", "", 0));
        ok(new Command.Withdraw(id("w"), alice, asset, 1, bench.result.subjectId, true));
        assertTrue(isHeld(bench.result.subjectId));
    }

    @Test
    void shouldImportWithoutAThresholdOnlyWhileNothingLeavesWithoutApproval() {
        ok(new Command.DefineAsset('B', 0, 0, 1));
        final int other = (int) bench.result.subjectId;
        ok(new Command.ImportBalance(id("a"), 0, alice, ASSET, 900_000));

        ok(new Command.SetLimit(other, null, 1L, null, null));

        assertEquals("APPROVAL_NEEDED", bench.run(new Command.ImportBalance(id("b"), 0, bob, ASSET, 1)));
    }

    @Test
    void shouldReplayTheFirstDayOfTheEarlierReleaseWithoutThresholds() {
        final Bench old = new Bench(RuleLevel.V0_12);
        List.of(new Command.Open(), new Command.DefineAsset('B', 0, 0, 1)).forEach(old::run);
        IntStream.rangeClosed(1, 3).forEach(i -> old.user(i, i <= 2 ? Row.User.TRADER : "OPERATOR"));
        old.pass(Duration.ofHours(23));
        old.run(new Command.Strictly(pay(first, alice, 900_000, "a")));
        old.pass(Duration.ofHours(1));
        old.run(new Command.Strictly(pay(first, alice, 1, "b")));
        assertEquals("MALFORMED", old.run(new Command.Block(alice, Kind.FROZEN, Kind.NONE)));

        old.engine.raiseRuleLevel(RuleLevel.V0_13);

        assertEquals(900_000, old.engine.available(1, ASSET));
        assertEquals(List.of(), old.find(Index.LIMIT));
    }

    @Test
    void shouldNeedASecondOperatorForFeesAboveTheThreshold() {
        ok(new Command.SetLimit(ASSET, null, null, 0L, null));
        assertEquals(List.of(1), needed(new Command.Strictly(new Command.Pay(id("f"), true, alice, ASSET, 1, "f", "f", first))));
        assertEquals("INSUFFICIENT_BALANCE",
            bench.run(new Command.Strictly(new Command.Pay(id("f"), true, alice, ASSET, 1, "f", "f", second))),
            "only now the engine is asked, which has earned no fees");
    }

    @Test
    void shouldHoldWithdrawalsWhoseSumInADayExceedsTheThreshold() {
        final long address = fundedAddress(null);
        ok(new Command.AddAddress(alice, ASSET, Row.Address.OF_USER + bob, "", 0));
        ok(new Command.SetLimit(ASSET, null, 50L, null, null));
        assertFalse(isHeld(withdraw(address, 30, "a")));
        final long held = withdraw(address, 30, "b");
        assertTrue(isHeld(held));
        assertEquals("APPROVAL_NEEDED", bench.run(new Command.Transfer(id("t"), alice, bob, ASSET, 21, false)));
        ok(new Command.Approve(held, first));
        ok(new Command.Approve(held, second));
        assertFalse(isHeld(withdraw(address, 20, "c")), "what two operators have approved does not count");
        bench.pass(Duration.ofDays(1));
        assertFalse(isHeld(withdraw(address, 50, "d")));
    }

    @Test
    void shouldEndWhatWaitsWithItsOperator() {
        final long withdrawal = beginEverything();
        ok(new Command.RemoveOperator(first));
        ok(new Command.ReturnOperator(first, "hash", "OPERATOR"));
        assertNothingWaits(withdrawal);
    }

    @Test
    void shouldEndWhatWaitsWhenAKeyOfItsOperatorIsRevoked() {
        final long withdrawal = beginEverything();
        ok(new Command.RevokeKeys(first, null));
        assertNothingWaits(withdrawal);
    }

    @Test
    void shouldWithdrawWhatWaitsAndNothingThatWasExecuted() {
        final long withdrawal = beginEverything();
        List.of("proposal", "correction", "deposit", "withdrawal").forEach(name -> ok(new Command.Retract(id(name))));
        assertNothingWaits(withdrawal);
        assertEquals(List.of(0, 0), needed(correct(first), pay(first, bob, 500, "deposit")));
        ok(new Command.Approve(withdrawal, first));
        List.of("correction", "deposit", "withdrawal")
            .forEach(name -> assertEquals("UNKNOWN", bench.run(new Command.Retract(id(name))), name));
        ok(new Command.RemoveOperator(first));
        assertEquals("OTHER_USER", bench.run(pay(second, alice, 500, "deposit")));
    }

    @Test
    void shouldCreditTheRightUserAfterAProposalForTheWrongOne() {
        ok(new Command.SetLimit(ASSET, null, null, 10L, null));
        assertEquals(List.of(1, 1, 0), needed(pay(first, bob, 50, "r"), pay(second, alice, 50, "r"), pay(first, alice, 50, "r")));
        assertEquals("OTHER_USER", bench.run(pay(second, bob, 50, "r")));
        assertEquals(List.of(50L, 0L), balances());
    }

    @Test
    void shouldKeepTheRulesOfTheEarlierReleaseUntilTheyAreRaised() {
        final Bench old = new Bench(RuleLevel.V0_9);
        old.run(new Command.Open());
        IntStream.rangeClosed(1, 5).forEach(i -> old.user(i, i <= 2 ? Row.User.TRADER : "OPERATOR"));
        final UUID third = new UUID(1, 5);
        old.run(new Command.SetLimit(ASSET, null, null, 10L, null));
        List.of(pay(first, bob, 50, "r"), correct(first), new Command.RemoveOperator(first)).forEach(old::run);
        assertEquals("OTHER_USER", old.run(pay(second, alice, 50, "r")));
        assertEquals(1, old.find(Index.CORRECTION).size());

        old.engine.raiseRuleLevel(RuleLevel.V0_10);
        List.of(correct(second), pay(second, bob, 50, "r"), pay(second, alice, 50, "r"), pay(third, alice, 50, "r"))
            .forEach(old::run);
        assertEquals(List.of(50L, 0L), List.of(old.engine.available(1, ASSET), old.engine.available(2, ASSET)));
    }

    @Test
    void shouldCountTheFirstLoginAndTheSharedKeysAsOnePerson() {
        final UUID shared = Row.User.SHARED_OPERATOR_ID;
        final UUID admin = id("admin");
        ok(new Command.CreateUser(shared, null, null, null, "OPERATOR", false, null));
        ok(new Command.CreateUser(admin, "operator:admin", "operator:admin", "hash", "OPERATOR", false, null));
        final long address = fundedAddress("NET");
        ok(new Command.SetLimit(ASSET, null, 10L, 10L, null));
        assertEquals(List.of(1, 1, 1, 1, 1, 1), needed(propose(shared, "a", true), propose(admin, "a", true), correct(shared),
            correct(admin), pay(shared, bob, 50, "r"), pay(admin, bob, 50, "r")));
        final long withdrawal = withdraw(address, 20, "w");
        ok(new Command.Approve(withdrawal, shared));
        ok(new Command.Approve(withdrawal, admin));
        assertTrue(isHeld(withdrawal));

        ok(new Command.NoteDeposit(pay(shared, bob, 70, "chain"), "NET", "a", "t", 1, DepositState.CREDITED, Instant.EPOCH));
        assertEquals("UNKNOWN", bench.run(new Command.Retract(id("chain"))));
        assertEquals("OTHER_USER", bench.run(pay(admin, alice, 70, "chain")));
        assertEquals(List.of(0), needed(new Command.Strictly(pay(admin, bob, 70, "chain"))), "a wallet is no person");
    }

    @Test
    void shouldCountTheAmountThatWasApprovedWhenTheWalletRoundsItAnew() {
        ok(new Command.SetNetwork(ASSET, new Row.Network("NET", "A", "text", false, 1, 0, 1, 0, 1, true, 0)));
        ok(new Command.SetLimit(ASSET, null, null, 10L, null));
        ok(new Command.NoteDeposit(pay(first, bob, 77, "chain"), "NET", "a", "t", 1, DepositState.CREDITED, Instant.EPOCH));
        ok(pay(second, bob, 77, "chain"));
        ok(new Command.NoteDeposit(pay(first, bob, 70, "chain"), "NET", "a", "t", 1, DepositState.PENDING, Instant.EPOCH));

        assertEquals(77, ((Row.Network) bench.find(Index.NETWORK).getFirst()).netDeposits());
    }

    @Test
    void shouldLeaveTheOutcomeOfASignedWithdrawalToTheWallet() {
        final long address = fundedAddress("NET");
        final long signed = withdraw(address, 10, "signed");
        ok(new Command.NoteTransaction(signed, "t", "1", null));
        for (final Command.Finish invented : List.of(new Command.Finish(signed, false, false, "other"),
            new Command.Finish(signed, true, false, "t"), new Command.Finish(signed, true, false))) {
            assertEquals("WALLET_ONLY", bench.run(new Command.Strictly(invented)));
        }
        assertEquals(List.of(1), needed(new Command.Strictly(new Command.Finish(signed, false, false))), "asks to cancel");

        final long unsigned = withdraw(address, 10, "unsigned");
        assertEquals("TRANSACTION_NEEDED", bench.run(new Command.Strictly(new Command.Finish(unsigned, true, false))));
        ok(new Command.Strictly(new Command.Finish(unsigned, true, false, "paid")));
        ok(new Command.Strictly(new Command.Finish(withdraw(address, 10, "rejected"), false, false)));
    }

    @Test
    void shouldNeedConsentToRefundWhatTheCustodianWasToldToPay() {
        final long address = fundedAddress(null);
        ok(new Command.Strictly(new Command.Finish(withdraw(address, 10, "unreported"), false, false)));

        final long reported = withdraw(address, 10, "reported");
        ok(new Command.BeginReport(reported));
        assertEquals("LOOSENS", bench.run(new Command.Strictly(new Command.Finish(reported, false, false))));
        ok(new Command.Strictly(new Command.Finish(reported, true, false)));
    }

    /** The first operator begins one of each kind. Returns the id of the withdrawal. */
    private long beginEverything() {
        final long address = fundedAddress(null);
        ok(new Command.SetLimit(ASSET, null, 10L, 10L, null));
        needed(propose(first, "proposal", true), correct(first), pay(first, bob, 500, "deposit"));
        final long withdrawal = withdraw(address, 20, "withdrawal");
        ok(new Command.Approve(withdrawal, first));
        return withdrawal;
    }

    private void assertNothingWaits(final long withdrawal) {
        assertEquals(List.of(1, 1, 1),
            needed(propose(second, "proposal", true), correct(second), pay(second, bob, 500, "deposit")));
        ok(new Command.Approve(withdrawal, second));
        assertTrue(isHeld(withdrawal));
    }

    private List<Integer> needed(final Command... commands) {
        return Stream.of(commands).map(command -> {
            ok(command);
            return bench.result.count;
        }).toList();
    }

    private long fundedAddress(final String network) {
        if (network != null) {
            ok(new Command.SetNetwork(ASSET, new Row.Network(network, "A", "text", false, 1, 0, 1, 0, 1, true, 0)));
        }
        ok(pay(second, alice, 1_000, "funds"));
        ok(new Command.AddAddress(alice, ASSET, "outside", "", 0, network, null));
        return bench.result.subjectId;
    }

    private long withdraw(final long address, final long amount, final String name) {
        ok(new Command.Withdraw(id(name), alice, ASSET, amount, address, false));
        return bench.result.subjectId;
    }

    private boolean isHeld(final long withdrawalId) {
        return ((Row.Target) bench.find(Index.TARGET_BY_WITHDRAWAL, withdrawalId).getFirst()).needsApproval();
    }

    private List<Long> balances() {
        return List.of(bench.engine.available(1, ASSET), bench.engine.available(2, ASSET));
    }

    private Command correct(final UUID operator) {
        return new Command.Correct(id("correction"), bob, ASSET, 7, "why", "ticket", operator);
    }

    private static Command propose(final UUID operator, final String request, final boolean mayWait) {
        return new Command.Propose(id(request), operator, request, mayWait);
    }

    private static Command.SetLevel level(final long number, final boolean mayWithdraw) {
        return new Command.SetLevel(new Row.Level(number, "", true, true, mayWithdraw));
    }

    private void ok(final Command command) {
        assertEquals("OK", bench.run(command), command::toString);
    }
}
