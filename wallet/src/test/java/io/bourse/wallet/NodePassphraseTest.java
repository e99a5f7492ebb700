package io.bourse.wallet;

import io.bourse.config.SecretFile;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a Bitcoin node learns, if its network has no {@code passphrase_file}. */
class NodePassphraseTest {
    private static final String OF_KEYS = "the passphrase of the keys";

    @TempDir
    private Path path;
    private ScriptedNode node;
    private WalletFolder folder;
    private ChainSettings settings;
    /** Null while the node's wallet is not encrypted. */
    private volatile String ofNode;

    @BeforeEach
    void start() throws IOException {
        node = new ScriptedNode(this::respond);
        Files.writeString(path.resolve(WalletFolder.CHAINS), """
            {"LTC": {"kind": "bitcoin", "url": "%s", "chain": "main", "address_format": "bitcoin:ltc:48,50,5", "first_block": 1,
              "confirmations": 1, "max_fee_rate": "1", "assets": {"LTC": {"decimals": 8, "min_deposit": "0",
                "min_withdrawal": "1", "withdrawal_fee": "0", "per_day": "1"}}}}""".formatted(node.url()));
        folder = new WalletFolder(path, Files.writeString(Files.createTempFile(path, "passphrase", ""), OF_KEYS));
        settings = folder.chains().get("LTC");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void shouldGiveANewNetworkASecretOfItsOwnThatSurvivesTheLossOfItsFile() throws IOException {
        final Path file = folder.encryptNode("LTC");
        assertEquals(ofNode, SecretFile.readTyped(file));
        Files.delete(file);
        assertEquals(ofNode, folder.nodePassphrase("LTC", settings));
        Files.createFile(folder.records("LTC"));

        assertEquals(ofNode, folder.nodePassphrase("LTC", settings));
        assertNotEquals(ofNode, folder.nodePassphrase("BTC", settings));
        assertFalse(node.requests.toString().contains(OF_KEYS));
    }

    @Test
    void shouldNotTryThePassphraseOfTheKeysOnANewNetwork() {
        ofNode = "what the operator has chosen";

        assertTrue(assertThrows(Problem.class, () -> folder.encryptNode("LTC")).getMessage().contains("does not unlock"));
        assertFalse(node.requests.toString().contains(OF_KEYS));
    }

    @Test
    void shouldKeepAnEarlierNetworkWorkingUntilItsPassphraseIsChanged() throws IOException {
        ofNode = OF_KEYS;
        Files.createFile(folder.records("LTC"));
        assertTrue(folder.sharesPassphrase("LTC", settings));
        assertEquals(OF_KEYS, folder.nodePassphrase("LTC", settings));

        // The first run ends as if it were killed after the node had made the change.
        Files.delete(folder.encryptNode("LTC"));
        folder.encryptNode("LTC");

        assertNotEquals(OF_KEYS, ofNode);
        assertFalse(folder.sharesPassphrase("LTC", settings));
        assertEquals(ofNode, folder.nodePassphrase("LTC", settings));
    }

    private String respond(final String method, final JsonNode parameters) {
        if (method.startsWith("walletpassphrase") && !parameters.get(0).asString().equals(ofNode)) {
            return "{'error': {'code': -14, 'message': 'The wallet passphrase entered was incorrect.'}}";
        }
        if (method.matches("encryptwallet|walletpassphrasechange")) {
            ofNode = parameters.get(parameters.size() - 1).asString();
        }
        return ofNode == null ? "{'result': {}}" : "{'result': {'unlocked_until': 0}}";
    }
}
