package io.bourse.wallet;

import io.bourse.client.rest.RestClient;
import io.bourse.wallet.chain.ChainSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The keys, and {@code chains.json} as people save it. The example is that of docs/operate/wallet.md. */
class WalletFolderTest {
    @TempDir
    private Path folder;
    private WalletFolder wallet;
    private String example;

    @BeforeEach
    void open() throws IOException {
        wallet = folder("a long passphrase");
        example = Files.readString(Path.of("../docs/operate/wallet.md")).split("```json\n")[1].split("```")[0]
            .replace("YOUR_ETH_ADDRESS", "0x" + "c0".repeat(20));
    }

    @Test
    void shouldReadTheSameFromAnyEditor() throws IOException {
        final Map<String, ChainSettings> clean = read(example, StandardCharsets.UTF_8);
        assertEquals(Set.of("ETH", "LTC"), clean.keySet());
        final String ofWindows = "\uFEFF" + example.replace("\n", "\r\n");
        assertEquals(clean, read(ofWindows, StandardCharsets.UTF_8));
        assertEquals(clean, read(ofWindows, StandardCharsets.UTF_16LE));
    }

    @Test
    void shouldNameTheCauseOfAWrongSetting() {
        assertWrong("there is no field confirmation", "\"confirmations\": 64", "\"confirmation\": 1, \"confirmations\": 64");
        assertWrong("Duplicate Object property", "\"confirmations\": 64", "\"confirmations\": 1, \"confirmations\": 64");
        assertWrong("confirmations must be 1 or more", "\"confirmations\": 64", "\"confirmations\": 0");
        assertWrong("0,002", "\"0.002\"", "\"0,002\"");
        assertWrong("is no address", "0xA0b8", "0xa0b8");
        assertWrong("is dust", "\"min_withdrawal\": \"0.01\"", "\"min_withdrawal\": \"0.00100001\"");
        assertWrong("belong into cookie_file", "http://127.0.0.1:9332", "http://me:secret@127.0.0.1:9332");
    }

    @Test
    void shouldOpenKeysOnlyWithTheirPassphraseAndNeverReplaceThem() throws IOException {
        final String words = wallet.createKeys();
        assertEquals(words, folder("a long passphrase").words());
        assertMessage("does not open", () -> folder("another passphrase").words());
        assertMessage("never replaced", wallet::createKeys);
        Files.delete(folder.resolve("keys.json"));
        assertMessage("not a recovery phrase", () -> wallet.restoreKeys(words.substring(words.indexOf(' '))));
        wallet.restoreKeys("1. " + words.toUpperCase(Locale.ROOT).replace(" ", ",\r\n2. "));
        assertEquals(words, wallet.words());
    }

    @Test
    void shouldNotBeginANetworkThatKeepsAllCoinsOnline() throws IOException {
        read(example, StandardCharsets.UTF_8).forEach(wallet::requireColdAddress);
        final String online = example.replace(", \"hot_max\": \"2000\"", "");
        final ChainSettings settings = read(online, StandardCharsets.UTF_8).get("LTC");
        assertMessage("LTC would keep all coins online: in chains.json, give it a cold_address",
            () -> Wallet.launch(wallet, RestClient.anonymous("http://127.0.0.1:1")));
        assertFalse(Files.exists(wallet.records("ETH")), "no other network has begun");

        read(online.replace("\"dust\"", "\"unsafe_all_coins_online\": true, \"dust\""), StandardCharsets.UTF_8)
            .forEach(wallet::requireColdAddress);
        Files.createFile(wallet.records("LTC"));
        wallet.requireColdAddress("LTC", settings);
    }

    private WalletFolder folder(final String passphrase) throws IOException {
        return new WalletFolder(folder, Files.writeString(Files.createTempFile(folder, "passphrase", ""), passphrase));
    }

    private Map<String, ChainSettings> read(final String text, final Charset charset) throws IOException {
        Files.writeString(folder.resolve(WalletFolder.CHAINS), text, charset);
        return wallet.chains();
    }

    private void assertWrong(final String cause, final String right, final String wrong) {
        assertMessage(cause, () -> read(example.replace(right, wrong), StandardCharsets.UTF_8));
    }

    private static void assertMessage(final String part, final Executable action) {
        final String message = assertThrows(IllegalArgumentException.class, action).getMessage();
        assertTrue(message.contains(part), message);
    }
}
