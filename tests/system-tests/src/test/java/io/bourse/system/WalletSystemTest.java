package io.bourse.system;

import io.bourse.Figures;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The wallet between a real exchange and real nodes on loopback. */
@Tag("wallet")
final class WalletSystemTest {
    private static ExchangeProcess exchange;
    private static WalletRig rig;
    private static Anvil anvil;

    @BeforeAll
    static void start() throws IOException {
        assumeOnPath("npm");
        exchange = ExchangeProcess.allInOne("wallet", "--identity", "signed", "--members", "1", "--address-delay", "0");
        rig = WalletRig.start(exchange);
        anvil = new Anvil(rig.folder().resolve("anvil.log"));
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(anvil, exchange);
    }

    static WalletRig rig() {
        return rig;
    }

    static Anvil anvil() {
        return anvil;
    }

    static void assumeOnPath(final String program) {
        Assumptions.assumeTrue(isOnPath(program));
    }

    static boolean isOnPath(final String program) {
        final boolean isThere = Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
        if (!isThere) {
            Figures.note("SKIPPED: the wallet is not fully tested, because " + program + " is not there");
        }
        return isThere;
    }

    @Test
    void shouldDemonstrateWithTheTokenOfItsSource() throws IOException {
        final String output = exchange.bourse("demo", "wallet", "--anvil", Anvil.program()).ok().output();
        assertTrue(output.contains("Chain and ledger agree."), output);
        final ExchangeProcess.CommandResult without = exchange.bourse("demo", "wallet", "--anvil", "no-such-program");
        assertEquals(1, without.exitCode());
        assertTrue(without.output().contains("npm install -g @foundry-rs/anvil"), without.output());
        assertEquals("0x" + Anvil.code("DemoToken"),
            anvil.call("eth_getBlockByNumber", "0x1", true).at("/transactions/0/input").asString());
    }

    @Nested
    final class Deposits extends EvmDepositCases {
    }

    @Nested
    final class Withdrawals extends EvmWithdrawalCases {
    }

    @Nested
    final class Nodes extends EvmNodeCases {
    }

    @Nested
    final class Limits extends EvmLimitCases {
    }

    @Nested
    final class Bitcoin extends BitcoinCases {
    }

    @Nested
    final class Campaign extends WalletCampaignCases {
    }

    @Nested
    final class AsProcess extends WalletProcessCases {
    }
}
