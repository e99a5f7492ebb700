package io.bourse.wallet;

import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.EvmChain;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A block with two payments to a customer, of which the second has failed. */
class ReceiptsTest {
    private static final String BLOCK = """
        {'result': {'hash': '0xb2', 'parentHash': '0xb1', 'transactions': [
          {'hash': '0x1', 'from': '0xf', 'to': '0xc', 'value': '0x5'},
          {'hash': '0x2', 'from': '0xf', 'to': '0xc', 'value': '0x7'}]}}""";
    private static final String PAID = "{'transactionHash': '0x1', 'blockHash': '0xb2', 'status': '0x1', 'logs': []}";
    private static final String FAILED = "{'transactionHash': '0x2', 'blockHash': '0xb2', 'status': '0x0', 'logs': []}";

    @TempDir
    private Path folder;

    @Test
    void shouldReadABlockWhoseTransactionsTheNodeNoLongerIndexes() throws IOException {
        assertEquals(List.of("0x1"), deposits("{'result': [" + PAID + ", " + FAILED + "]}", false));
    }

    @Test
    void shouldAskForSingleReceiptsIfTheNodeLacksTheMethod() throws IOException {
        assertEquals(List.of("0x1"), deposits("{'error': {'code': -32601, 'message': 'Method not found'}}", true));
    }

    @Test
    void shouldNotPassABlockWithAMissingReceipt() {
        assertEquals("the node has left out receipts of the block 0xb2",
            assertThrows(Problem.class, () -> deposits("{'result': [" + FAILED + "]}", true)).getMessage());
    }

    private List<String> deposits(final String blockReceipts, final boolean isIndexed) throws IOException {
        try (ScriptedNode node = new ScriptedNode((method, parameters) -> switch (method) {
            case "eth_getBlockByNumber" -> BLOCK;
            case "eth_getBlockReceipts" -> blockReceipts;
            default -> "{'result': " + (!isIndexed ? null : parameters.get(0).asString().equals("0x1") ? PAID : FAILED) + "}";
        }); Records records = new Records(new Sql(folder.resolve("ETH.sqlite")), 1)) {
            Files.writeString(folder.resolve(WalletFolder.CHAINS), """
                {"ETH": {"kind": "evm", "url": "%s", "chain": "1", "first_block": 1, "confirmations": 1, "max_fee_rate": "1",
                  "assets": {"ETH": {"decimals": 18, "min_deposit": "0", "min_withdrawal": "1", "withdrawal_fee": "0",
                    "per_day": "1"}}}}""".formatted(node.url()));
            final Path passphrase = Files.writeString(Files.createTempFile(folder, "passphrase", ""), "a long passphrase");
            final ChainSettings settings = new WalletFolder(folder, passphrase).chains().get("ETH");
            records.sql().run("insert into addresses values (1, '0xc', null)");
            return new EvmChain(settings, records, "abandon ".repeat(23) + "art").block(2, false).transfers().stream()
                .map(it -> it.transactionId()).toList();
        }
    }
}
