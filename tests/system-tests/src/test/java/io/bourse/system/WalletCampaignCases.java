package io.bourse.system;

import io.bourse.Figures;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.status;
import static io.bourse.system.WalletRig.withdraw;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Each round has kills at random points, a reorganisation and a restore of the records. {@code -Dwallet.rounds=200} is the long
 * campaign.
 */
abstract class WalletCampaignCases extends EvmCases {
    private static final int ROUNDS = Integer.getInteger("wallet.rounds", 10);
    private static final int ROUNDS_PER_RESTORE = 20;
    /** More than the requests and answers of most rounds. */
    private static final int STEPS_MAX = 90;

    private final Random random = new Random(Seeds.seed());
    private final Map<String, String> recipients = new HashMap<>();
    private int kills;

    @Test
    void shouldPayOnceWhereverItIsKilled() throws IOException {
        openWithCoins(anvil.token);
        wallet.work();
        final String outside = Anvil.newAddress();
        final String id = withdraw(alice, gold, outside, "10");
        anvil.send(anvil.token, bob.depositAddress(gold), "20");
        for (int block = 0; block < 2; block++) {
            for (int steps = 0; wallet.killAfter(steps); steps++) {
                kills++;
            }
            anvil.chain.mine(3);
        }
        assertEquals("SETTLED", status(alice, id));
        assertCoins("9", anvil.chain.balance(anvil.token, outside));
        assertCoins("20", bob.balance(gold));
        wallet.assertBooksAgree();
        assertTrue(kills > 40, "kills: " + kills);
    }

    @Test
    void shouldCreditAndPayOnceThroughKillsReorganisationsAndRestores() throws IOException {
        openWithCoins(anvil.token);
        byte[] records = new byte[0];
        for (int round = 1; round <= ROUNDS; round++) {
            anvil.send(anvil.token, alice.depositAddress(gold), "3");
            anvil.send(null, bob.depositAddress(ether), "0.5");
            final String outside = Anvil.newAddress();
            recipients.put(withdraw(rig.alice().loggedIn(), gold, outside, "3"), outside);
            if (random.nextBoolean()) {
                records = wallet.copyRecords();
            }
            disturb(true);
            wallet.restoreRecords(records);
            disturb(random.nextBoolean());
            if (round % ROUNDS_PER_RESTORE == 0 || round == ROUNDS) {
                restoreExchange();
            }
            wallet.round();
        }
        wallet.until("all payments", () -> alice.key().get("/api/v1/user/withdrawals?limit=1000&asset=" + gold).ok().json()
            .findValuesAsString("withdrawal_status").equals(Collections.nCopies(ROUNDS, "SETTLED")));
        wallet.blocks(3);
        recipients.values().forEach(address -> assertCoins("2", anvil.chain.balance(anvil.token, address)));
        assertEquals(Stream.concat(Stream.of("100 CREDITED"), Collections.nCopies(ROUNDS, "3 CREDITED").stream()).toList(),
            WalletRig.deposits(alice, gold));
        assertCoins("100", alice.balance(gold));
        assertEquals(ROUNDS, bob.balance(ether).multiply(BigDecimal.TWO).intValueExact());
        wallet.assertBooksAgree();
        Figures.note("wallet campaign: " + ROUNDS + " rounds with " + kills + " kills, each deposit and withdrawal once");
    }

    @Test
    void shouldTellARestoredExchangeThatADepositHasLeftTheChain() throws IOException {
        open(anvil.token);
        anvil.send(anvil.token, alice.depositAddress(gold), "20");
        wallet.blocks(1);
        final String backup = backUp();
        anvil.rollBack(1);
        anvil.chain.mine(4);
        wallet.round();
        assertEquals(List.of("20 DROPPED"), WalletRig.deposits(alice, gold));

        restore(backup);

        assertEquals(List.of("20 DROPPED"), WalletRig.deposits(alice, gold));
    }

    /** The outside's transactions return after a reorganisation; the wallet has to look after its own. */
    private void disturb(final boolean reorganises) throws IOException {
        kills += wallet.killAfter(random.nextInt(STEPS_MAX)) ? 1 : 0;
        final int depth = 1 + random.nextInt(2);
        anvil.chain.mine(depth);
        kills += wallet.killAfter(random.nextInt(STEPS_MAX)) ? 1 : 0;
        if (reorganises) {
            anvil.call("anvil_dropAllTransactions");
            anvil.resend(anvil.rollBack(depth).stream().filter(anvil::isOfOwner).toList());
            anvil.chain.mine(depth);
        }
    }

    /** The members and PostgreSQL forget what the wallet does between backup and restore. */
    private void restoreExchange() throws IOException {
        final String backup = backUp();
        for (int i = 0; i < 2; i++) {
            wallet.round();
            anvil.chain.mine(3);
        }
        disturb(random.nextBoolean());
        restore(backup);
    }

    private String backUp() {
        final String backup = rig.folder().resolve("backup-" + WalletRig.nextNumber()).toString();
        rig.exchange().bourse("cluster", "backup", "--once", "--to", backup, "--data", rig.exchange().data().toString()).ok();
        return backup;
    }

    private void restore(final String backup) throws IOException {
        final ExchangeProcess exchange = rig.exchange();
        exchange.down();
        exchange.bourse("cluster", "restore", "--from", backup, "--data", exchange.data().toString()).ok();
        exchange.up();
        wallet.round();
        exchange.endWithdrawalPause();
    }
}
