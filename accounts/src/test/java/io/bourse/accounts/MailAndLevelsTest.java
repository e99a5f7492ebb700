package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.Notice;
import io.bourse.engine.AccountBlock;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.accounts.Bench.ASSET;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scenarios of mail codes, of notices that wait, and of verification levels. */
class MailAndLevelsTest {
    private final Bench bench = Bench.open();
    private final UUID alice = bench.user(1, Row.User.TRADER);
    private final UUID operator = bench.user(2, "OPERATOR");
    private int ids;

    private UUID id() {
        return new UUID(7, ++ids);
    }

    private void ok(final Command command) {
        assertEquals("OK", bench.run(command), command::toString);
    }

    private Command deposit(final long amount) {
        return new Command.Pay(id(), false, alice, ASSET, amount, "r" + ids, "r" + ids, operator);
    }

    private String withdraw(final long amount) {
        return bench.run(new Command.Withdraw(id(), alice, ASSET, amount, 1, false));
    }

    private void confirm(final String address) {
        final UUID code = id();
        ok(new Command.OfferMailbox(alice, address, code));
        ok(new Command.ConfirmMailbox(alice, code, 0));
    }

    /** Sends all notices, and returns each as address, kind and details. */
    private List<String> send() {
        final List<String> sent = new ArrayList<>();
        for (List<Row> page = bench.find(Index.NOTICE); !page.isEmpty(); page = bench.find(Index.NOTICE)) {
            final Notice notice = (Notice) page.getFirst();
            ok(new Command.BeginNotice(notice.userId(), notice.number()));
            ok(new Command.EndNotice(notice.userId(), notice.number(), null));
            sent.add(notice.address() + " " + notice.kind() + " " + notice.details());
        }
        return sent;
    }

    @Test
    void shouldTellOfAllStepsOfALiquidationInOneMail() {
        confirm("a@x");
        send();
        for (final Notice.Kind kind : List.of(Notice.Kind.MARGIN_CALL, Notice.Kind.LIQUIDATION, Notice.Kind.LIQUIDATION)) {
            bench.accounts.warn(1, kind, "A_B-PERP");
        }
        assertEquals(List.of("a@x MARGIN_CALL [A_B-PERP]", "a@x LIQUIDATION [A_B-PERP]"), send());
    }

    @Test
    void shouldTellOnlyOfWhatHasHappenedAndOnlyOnce() {
        ok(deposit(5));
        confirm("a@x");
        assertEquals(1, send().size());
        final Command deposit = deposit(100);
        ok(deposit);
        ok(deposit);
        ok(new Command.AddAddress(alice, ASSET, "there", "mine", 0));
        assertEquals("INSUFFICIENT_BALANCE", withdraw(1_000));
        assertEquals("OK", withdraw(7));
        assertEquals(List.of("a@x DEPOSIT [100, A, r3]", "a@x ADDRESS [A, there, mine]", "a@x WITHDRAWAL [7, A, there]"), send());
    }

    @Test
    void shouldGiveANoticeToOneGatewayUntilItsTimeIsOver() {
        confirm("a@x");
        final Command begin = new Command.BeginNotice(alice, ((Notice) bench.find(Index.NOTICE).getFirst()).number());
        ok(begin);
        bench.restart();
        assertEquals("NOT_DUE", bench.run(begin));
        bench.pass(Notice.SENDING);
        assertEquals(1, send().size());
        assertEquals("NOT_DUE", bench.run(begin));
    }

    @Test
    void shouldCountTheNoticesThatHaveNoRoom() {
        confirm("a@x");
        send();
        IntStream.range(0, Notice.PER_USER_MAX + 9).forEach(i -> ok(deposit(1)));
        assertEquals("TOO_MANY", bench.run(new Command.OfferReset("user1", id())));
        final List<String> sent = send();
        assertEquals(Notice.PER_USER_MAX, sent.size());
        assertEquals("a@x MORE [10]", sent.getLast());
    }

    @Test
    void shouldTakeACodeOnceWithinItsLifeAndOnlyWhileItsAddressCounts() {
        assertEquals("UNKNOWN", bench.run(new Command.OfferReset("user1", id())));
        confirm("a@x");
        final UUID late = id();
        ok(new Command.OfferReset("user1", late));
        assertEquals("NOT_DUE", bench.run(new Command.OfferReset("user1", id())));
        assertEquals("USED", bench.run(new Command.ConfirmMailbox(alice, late, 0)));
        bench.pass(Row.MailCode.LIFE);
        assertEquals("USED", bench.run(new Command.ResetByMail("user1", late, "new", 0)));
        final UUID former = id();
        ok(new Command.OfferReset("user1", former));
        confirm("b@x");
        assertEquals("a@x MAILBOX [b@x]", send().getLast());
        assertEquals("USED", bench.run(new Command.ResetByMail("user1", former, "new", 0)));
        ok(deposit(100));
        ok(new Command.AddAddress(alice, ASSET, "there", "", 0));
        final UUID good = id();
        ok(new Command.OfferReset("user1", good));
        ok(new Command.ResetByMail("user1", good, "new", 1_000));
        assertEquals("USED", bench.run(new Command.ResetByMail("user1", good, "newer", 0)));
        assertEquals("new", ((Row.User) bench.find(Index.USER, alice).getFirst()).passwordHash());
        assertEquals("ADDRESS_TOO_NEW", withdraw(1));
    }

    @Test
    void shouldEraseAddressCodesNoticesAndCase() {
        confirm("a@x");
        ok(new Command.OfferReset("user1", id()));
        ok(new Command.Verify(alice, 0, "case of Alice"));
        bench.block(1, AccountBlock.FROZEN);
        ok(new Command.Erase(alice));
        Stream.of(Index.MAILBOX, Index.MAIL_CODE, Index.NOTICE).forEach(index -> assertEquals(List.of(), bench.find(index)));
        assertEquals("", ((Row.Verification) bench.find(Index.VERIFICATION).getFirst()).reference());
    }

    @Test
    void shouldLimitWithdrawalsByTheLevel() {
        ok(deposit(100));
        ok(new Command.AddAddress(alice, ASSET, "there", "", 0));
        ok(new Command.SetLimit(ASSET, 10L, null, null, null));
        ok(new Command.SetLevel(new Row.Level(0, "new", true, true, false)));
        assertEquals("LEVEL_TOO_LOW", withdraw(1));
        assertEquals("UNKNOWN_LEVEL", bench.run(new Command.Verify(alice, 1, "")));
        assertEquals("INVALID_SETTING", bench.run(new Command.SetLevel(new Row.Level(10, "", true, true, true))));
        ok(new Command.SetLevel(new Row.Level(1, "checked", true, true, true)));
        ok(new Command.Verify(alice, 1, ""));
        assertEquals("DAILY_LIMIT", withdraw(11));
        ok(new Command.SetLevelLimit(1, ASSET, 30L));
        assertEquals(List.of("OK", "DAILY_LIMIT", "OK"), List.of(withdraw(20), withdraw(11), withdraw(5)));
        ok(new Command.SetLevelLimit(1, ASSET, null));
        assertEquals("DAILY_LIMIT", withdraw(1));
    }

    @Test
    void shouldTellOfAFailedDepositOnceHoweverOftenItIsReported() {
        final Bench own = Bench.open();
        final UUID anna = new UUID(1, 1);
        own.run(new Command.CreateUser(anna, "anna", "anna", "hash", Row.User.TRADER, false, null, "anna@example.org"));
        own.run(new Command.SetNetwork(Bench.ASSET, new Row.Network("N", "A", "text", false, 1, 5, 5, 0, 1, true, 0)));
        final Command.Pay pay = Bench.pay(own.user(2, "OPERATOR"), anna, 3, "tx.0");

        for (int confirmations = 0; confirmations < 2; confirmations++) {
            assertEquals("OK", own.run(
                new Command.NoteDeposit(pay, "N", "address", "tx", confirmations, DepositState.BELOW_MINIMUM, Instant.EPOCH)));
        }

        assertEquals(List.of("TOO_SMALL [3, A, tx]"),
            own.find(Index.NOTICE, anna).stream().map(Row.Notice.class::cast).map(it -> it.kind() + " " + it.details()).toList());
    }
}
