package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Row;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

final class BanksTest {
    private static final UUID USER = new UUID(1, 1);

    private Bench bench = Bench.open();
    private long addressId;

    @BeforeEach
    void fund() {
        bench.run(new Command.CreateUser(USER, "anna", "anna", "hash", Row.User.TRADER, false, null, "anna@example.org"));
        bench.run(Bench.pay(bench.user(2, "OPERATOR"), USER, 100, "in"));
        bench.run(new Command.AddAddress(USER, Bench.ASSET, "DE89", "", 0));
        addressId = bench.result.subjectId;
    }

    @Test
    void shouldLetTheOwnerCancelOnlyUntilTheExport() {
        bench.run(terms("1", 2));
        final long cancelled = withdraw(10);
        final long paid = withdraw(20);

        assertEquals("UNKNOWN_WITHDRAWAL", bench.run(new Command.CancelWithdrawal(bench.user(3, "USER"), cancelled)));
        assertEquals("OK", bench.run(new Command.CancelWithdrawal(USER, cancelled)));
        assertEquals("CANCELLED [10, A]", lastNotice());
        assertEquals(List.of(paid), export("a"));
        assertEquals("NOT_CANCELLABLE", bench.run(new Command.CancelWithdrawal(USER, paid)));
        assertEquals("LOOSENS", bench.run(new Command.Strictly(new Command.Reject(paid, "returned"))));
        assertEquals("OK", bench.run(new Command.Strictly(new Command.Finish(paid, true, false, "REF-1"))));

        assertEquals("PAID [20, A, REF-1, 2, 18]", lastNotice());
        assertEquals(80, bench.engine.available(1, Bench.ASSET));
    }

    @Test
    void shouldExportAWithdrawalOnceAndOnlyIfItMayBePaid() {
        bench.run(terms("1", 2));
        bench.run(new Command.SetLimit(Bench.ASSET, null, 30L, null, null));
        withdraw(31);
        final long first = withdraw(10);
        bench.block(1, AccountBlock.FROZEN);
        assertEquals(List.of(), export("a"));
        bench.block(1, AccountBlock.NONE);
        assertEquals(List.of(first), export("a"));
        final long second = withdraw(11);
        bench.restart();

        assertEquals(List.of(first), export("a"));
        assertEquals("NOT_DUE", bench.run(new Command.BeginReport(second)));
        assertEquals("UNKNOWN_WITHDRAWAL", bench.run(new Command.NoteTransaction(second, "tx", "0", null)));
        assertEquals(List.of(second), export("b"));
    }

    @Test
    void shouldNotLetTheOwnerCancelWhatACustodianOrALostExportMayHavePaid() {
        final long ofCustodian = withdraw(10);
        assertEquals("NOT_CANCELLABLE", bench.run(new Command.CancelWithdrawal(USER, ofCustodian)));
        bench.run(terms("1", 2));
        final long restored = withdraw(11);
        bench.accounts.onRestored(bench.next(), new Row.Restore(1_000, null), () -> { });

        assertEquals("NOT_DUE", bench.run(new Command.ExportPayouts(Bench.ASSET, "a")));
        assertEquals("NOT_CANCELLABLE", bench.run(new Command.CancelWithdrawal(USER, restored)));
        assertEquals("OK", bench.run(new Command.CancelWithdrawal(USER, withdraw(12))));
        assertEquals("OK", bench.run(new Command.Reject(ofCustodian, "wrong name")));
        assertEquals("REJECTED [10, A, wrong name]", lastNotice());
    }

    @Test
    void shouldEnforceTheTermsAndLetNoSingleOperatorRedirectDeposits() {
        assertEquals("LOOSENS", bench.run(new Command.Strictly(terms("1", 2))));
        assertEquals("INVALID_AMOUNT", bench.run(terms("1", 10)));
        assertEquals("OK", bench.run(terms("1", 2)));
        assertEquals("LOOSENS", bench.run(new Command.Strictly(terms("2", 2))));
        final long earlier = withdraw(10);
        assertEquals("OK", bench.run(new Command.Strictly(terms("1", 3))));

        assertEquals(2, ((Row.Payout) bench.find(Index.PAYOUT, earlier).getFirst()).fee());
        assertEquals("BELOW_BANK_MINIMUM",
            bench.run(new Command.Withdraw(Bench.id("9"), USER, Bench.ASSET, 9, addressId, false)));
    }

    @Test
    void shouldSettleNothingWhoseRejectionWaits() {
        bench.run(terms("1", 2));
        final long returned = withdraw(10);
        final long paid = withdraw(20);
        export("a");
        final UUID first = bench.user(4, "OPERATOR");
        bench.run(rejection(returned, first, "one reason").proposal());
        bench.run(rejection(returned, first, "another"));
        bench.run(rejection(paid * 10, first, "another withdrawal"));
        bench.restart();
        assertEquals("REJECTION_WAITS", bench.run(new Command.Finish(returned, true, false)));
        assertEquals("REJECTION_WAITS", bench.run(new Command.Strictly(new Command.Finish(returned, true, false, "REF"))));
        assertEquals("OK", bench.run(new Command.Finish(paid, true, false)));
        bench.run(rejection(returned, first, "another"));
        assertEquals(70, bench.engine.available(1, Bench.ASSET));
        assertEquals("OK", bench.run(rejection(returned, bench.user(5, "OPERATOR"), "one reason")));
        assertEquals(80, bench.engine.available(1, Bench.ASSET));
        assertEquals(1, bench.find(Index.PROPOSAL).size());
    }

    @Test
    void shouldLetOnlyTheCustodianContradictTheRejectionOfWhatItPays() {
        final long id = withdraw(10);
        bench.run(rejection(id, bench.user(4, "OPERATOR"), "unpaid"));
        assertEquals("REJECTION_WAITS", bench.run(new Command.Strictly(new Command.Finish(id, true, false))));
        assertEquals("OK", bench.run(new Command.Finish(id, true, false)));
        assertEquals(List.of(), bench.find(Index.PROPOSAL));
    }

    @Test
    void shouldReplayASettlementOfRelease010DespiteAProposal() {
        bench = new Bench(RuleLevel.V0_10);
        bench.run(new Command.Open());
        bench.run(new Command.SetControls(false));
        fund();
        bench.run(terms("1", 2));
        final long id = withdraw(10);
        export("a");
        final Command.Agree rejection = rejection(id, bench.user(4, "OPERATOR"), "unpaid");
        assertEquals("MALFORMED", bench.run(rejection));
        bench.run(rejection.proposal());
        assertEquals("OK", bench.run(new Command.Finish(id, true, false)));
        assertEquals(1, bench.find(Index.PROPOSAL).size());
    }

    @Test
    void shouldNeitherApproveNorSettleForABlockedCustomerUnlessTwoOperatorsRecordThePayment() {
        bench.run(terms("1", 2));
        bench.run(new Command.SetLimit(Bench.ASSET, null, 30L, null, null));
        final long held = withdraw(31);
        final long id = withdraw(10);
        export("a");
        final UUID first = bench.user(4, "OPERATOR");
        assertEquals(new Message.Clearance(held, List.of(Hold.APPROVAL), true, false, false, false), clearance(held));
        bench.block(1, AccountBlock.TRADING);
        assertEquals(new Message.Clearance(id, List.of(), false, true, true, true), clearance(id));
        bench.block(1, AccountBlock.FROZEN);

        assertEquals(new Message.Clearance(id, List.of(Hold.FROZEN), false, false, false, true), clearance(id));
        assertFalse(clearance(held).mayApprove());
        assertEquals("FROZEN", bench.run(new Command.Approve(held, first)));
        assertEquals("FROZEN", bench.run(new Command.Finish(id, true, false)));
        assertEquals("FROZEN", settle("a", id));
        bench.run(payment(held, first));
        bench.run(payment(id, first));
        bench.run(payment(id, first));
        assertEquals(41, bench.engine.locked(1, Bench.ASSET));
        final UUID second = bench.user(5, "OPERATOR");
        assertEquals("APPROVAL_NEEDED", bench.run(payment(held, second)));
        assertEquals("OK", bench.run(payment(id, second)));
        assertEquals(31, bench.engine.locked(1, Bench.ASSET));
        assertEquals("OK", bench.run(new Command.Reject(held, "blocked")));
        assertEquals(List.of(), bench.find(Index.PROPOSAL));
    }

    @Test
    void shouldSettleAllNamedWithdrawalsOfABatchOrNone() {
        bench.run(terms("1", 2));
        final long first = withdraw(10);
        final long second = withdraw(11);
        final long disputed = withdraw(12);
        final long waiting = withdraw(13);
        assertEquals("OK", bench.run(new Command.ExportBatch(Bench.ASSET, "a", List.of(first, second, disputed, first, 99L))));
        bench.run(rejection(disputed, bench.user(4, "OPERATOR"), "returned"));
        bench.accounts.onRestored(bench.next(), new Row.Restore(1_000, null), () -> { });

        assertEquals(new Message.Clearance(first, List.of(Hold.PAUSED), false, false, true, true), clearance(first));
        assertEquals("REJECTION_WAITS", settle("a", first, disputed));
        assertEquals("UNKNOWN_WITHDRAWAL", settle("a", first, waiting));
        assertEquals("UNKNOWN_WITHDRAWAL", settle("b", first));
        assertEquals("MALFORMED", settle(Row.Payout.NO_BATCH, waiting));
        assertEquals(46, bench.engine.locked(1, Bench.ASSET));
        assertEquals("OK", settle("a", first, second, first));
        assertEquals(25, bench.engine.locked(1, Bench.ASSET));
    }

    @Test
    void shouldRefuseAHigherFeeOfABankOrANetworkButRepeatTheFirstOutcome() {
        bench.run(terms("1", 2));
        final Command.Withdraw first = new Command.Withdraw(Bench.id("1"), USER, Bench.ASSET, 10, addressId, false);
        assertEquals("FEE_CHANGED", bench.run(new Command.WithdrawAtFee(first, 1)));
        assertEquals("OK", bench.run(new Command.WithdrawAtFee(first, 3)));
        bench.run(terms("1", 9));
        assertEquals("OK", bench.run(new Command.WithdrawAtFee(first, 3)));
        assertEquals(90, bench.engine.available(1, Bench.ASSET));

        bench.run(new Command.SetNetwork(Bench.ASSET, new Row.Network("N", "A", "text", false, 1, 0, 10, 5, 1, false, 0)));
        bench.run(new Command.AddAddress(USER, Bench.ASSET, "there", "", 0, "N", null));
        final Command.Withdraw onChain = new Command.Withdraw(Bench.id("2"), USER, Bench.ASSET, 10, addressId + 1, false);
        assertEquals("FEE_CHANGED", bench.run(new Command.WithdrawAtFee(onChain, 4)));
        assertEquals("OK", bench.run(new Command.WithdrawAtFee(onChain, 5)));
        final long id = bench.result.subjectId;
        assertEquals(new Message.Clearance(id, List.of(Hold.NETWORK_CLOSED), false, false, true, true), clearance(id));
    }

    @Test
    void shouldNotReportAWithdrawalWhoseRejectionWaits() {
        final long id = withdraw(10);
        bench.run(rejection(id, bench.user(4, "OPERATOR"), "unpaid"));
        assertEquals("NOT_DUE", bench.run(new Command.BeginReport(id)));
    }

    @Test
    void shouldReplayAnApprovalAndASettlementOfRelease012DespiteABlock() {
        bench = new Bench(RuleLevel.V0_12);
        bench.run(new Command.Open());
        bench.run(new Command.SetControls(false));
        fund();
        bench.run(terms("1", 2));
        bench.run(new Command.SetLimit(Bench.ASSET, null, 30L, null, null));
        final long held = withdraw(31);
        final long id = withdraw(10);
        export("a");
        bench.block(1, AccountBlock.FROZEN);
        final UUID operator = bench.user(4, "OPERATOR");
        assertEquals("MALFORMED", bench.run(payment(id, operator)));
        assertEquals("OK", bench.run(new Command.Approve(held, operator)));
        assertEquals("OK", bench.run(new Command.Finish(id, true, false)));
    }

    private String settle(final String batch, final Long... ids) {
        return bench.run(new Command.SettleBatch(Bench.ASSET, batch, List.of(ids), null));
    }

    private Message.Clearance clearance(final long id) {
        final byte[] answer = bench.accounts.find(Codec.encode(new Message.Review(List.of(id))), bench.nowNs);
        return Codec.decode(answer, Message.Reviewed.class).clearances().getFirst();
    }

    private static Command.Agree payment(final long id, final UUID operator) {
        final String request = "POST /api/v1/admin/withdrawals/" + id + "/payment?transaction_id=REF";
        return new Command.Agree(
            new Command.Propose(Bench.id(request), operator, request, true), new Command.RecordPayment(id, "REF"));
    }

    private static Command.Agree rejection(final long id, final UUID operator, final String reason) {
        final String request = "POST /api/v1/admin/withdrawals/" + id + "?outcome=reject&reason=" + reason;
        return new Command.Agree(new Command.Propose(Bench.id(request), operator, request, true), new Command.Reject(id, reason));
    }

    private static Command.SetBankTerms terms(final String accountNumber, final long fee) {
        return new Command.SetBankTerms(Bench.ASSET, new Row.BankTerms("A", "Exchange", accountNumber, "", "", 0, 10, fee));
    }

    private long withdraw(final long amount) {
        assertEquals("OK", bench.run(new Command.Withdraw(Bench.id("w" + amount), USER, Bench.ASSET, amount, addressId, false)));
        return bench.result.subjectId;
    }

    private List<Long> export(final String batch) {
        assertEquals("OK", bench.run(new Command.ExportPayouts(Bench.ASSET, batch)));
        return bench.find(Index.BANK_PAYOUT, "A", batch).stream().map(row -> ((Row.Payout) row).withdrawalId()).toList();
    }

    private String lastNotice() {
        final Row.Notice notice = (Row.Notice) bench.find(Index.NOTICE, USER).getLast();
        return notice.kind() + " " + notice.details();
    }
}
