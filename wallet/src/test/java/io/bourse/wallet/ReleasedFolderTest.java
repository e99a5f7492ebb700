package io.bourse.wallet;

import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.EvmChain;
import io.bourse.wallet.store.Batch;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Payments;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The folders that the wallets of earlier releases wrote open in this one. Each archive was written by the classes of its release
 * and is never changed. It has the keys of a well-known test phrase, one block with a deposit, and a signed withdrawal.
 */
class ReleasedFolderTest {
    @ParameterizedTest
    @ValueSource(strings = {"0.9.0", "0.10.0", "0.11.0", "0.12.0"})
    void shouldKeepKeysSettingsAndRecords(final String release, @TempDir final Path path) throws IOException {
        final WalletFolder folder = unpack(release, path);
        assertEquals("abandon ".repeat(23) + "art", folder.words());
        assertEquals(Set.of("ETH", "LTC"), folder.chains().keySet());

        final ChainSettings settings = folder.chains().get("ETH");
        try (Records records = new Records(new Sql(folder.records("ETH")), settings.confirmations())) {
            final Holdings holdings = records.holdings();
            final Payments payments = records.payments();
            final Chain chain = new EvmChain(settings, records, folder.words());
            assertEquals("0xb2bef32a8b6944de772914cfeae824188916376e", holdings.address(1));
            assertTrue(chain.owns(1, holdings.address(1)), "the same phrase gives the same address");
            assertEquals("0xb1", holdings.hash(holdings.tip()));
            assertEquals(new BigDecimal("1.5"), holdings.balance(1, "ETH"));

            final Payment payment = payments.ofWithdrawal("7");
            assertEquals(List.of(new Batch(payment.slot(), List.of(payment))), payments.unmined());
            assertEquals(new BigDecimal("0.25"), payment.order().quantity());
            assertEquals(List.of(new Payment.Version("0xa1", "f86c", new BigDecimal("0.0004"), false, holdings.tip())),
                payment.versions());
            assertTrue(payments.isReserved(payment.slot()));
        }
    }

    @Test
    void shouldKeepTheFinalityAndTheNodePassphraseOfRelease011(@TempDir final Path path) throws IOException {
        final Map<String, ChainSettings> chains = unpack("0.11.0", path).chains();

        assertEquals(Boolean.FALSE, chains.get("ETH").finalized());
        assertEquals(Path.of("node-passphrase"), chains.get("LTC").passphraseFile());
    }

    private static WalletFolder unpack(final String release, final Path path) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(Path.of("src/test/resources/releases", release + ".zip"))) {
            for (final String file : List.of("keys.json", "chains.json", "ETH.sqlite")) {
                Files.copy(archive.getPath(file), path.resolve(file));
            }
        }
        return new WalletFolder(path,
            Files.writeString(Files.createTempFile(path, "passphrase", ""), "the passphrase of a test"));
    }
}
