package io.bourse.deploy.admin.importing;

import io.bourse.client.Asset;
import io.bourse.gateway.business.sheets.Spellings;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class BalanceFileTest {
    private static final List<Asset> ASSETS = List.of(new Asset(1, "BTC", 8), new Asset(2, "EUR", 8));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        amount,amount_in_orders     | 0.5,2.0         | 2.5 |
        balance,locked_balance      | 0.5,2.0         | 2.5 |
        balance,locked              | 2,0.5           | 2.5 |
        main_balance,locked_balance | 2,0.5           | 2.5 |
        balance,available,locked    | 2.5,0.5,2.0     | 2.5 |
        balance,available           | 2.5,0.5         | 2.5 |
        free,used,total             | 0.5,2,2.5       | 2.5 |
        balance,locked,total        | 0.5,2,2.5       | 2.5 |
        amount,Total (EUR)          | 0.5,30500.00    | 0.5 |
        amount,usd_value            | 0.5,30500.00    | 0.5 |
        Balance (BTC),id,updated_at | 0.5,17,20250304 | 0.5 |
        Total (BTC)                 | 0.5             | 0.5 |
        balance,staked              | 0.5,0.00        | 0.5 |
        balance,staked              | 0.5,2           | 0.5 | --ignore staked
        free,locked,staked          | 0.5,1,1         | 2.5 | --column locked=locked --column locked=#5
        balance,hold                | 2.5,2           | 2.5 | --column total=balance
        balance,hold                | 2.5,2           | 4.5 | --column available=balance
        Guthaben                    | 2.5             | 2.5 | --column balance=guthaben""")
    void shouldReadTheWholeBalance(final String headings, final String cells, final String coins, final String options)
        throws IOException {
        assertEquals(List.of(coins), read(headings, cells, options));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        balance,staked           | 0.5,2       | column staked: it is not used, but could hold money |
        balance,                 | 0.5,2 BTC   | column #4: it is not used, but could hold money     |
        balance,amount           | 0.5,2       | column amount: it is not used                       |
        balance,hold             | 2.5,2       | column hold: it may or may not be part of balance   |
        amount,total             | 0.5,30500   | 30500 differs from the 0.5 of amount                |
        balance,available,locked | 3,0.5,2     | 3 differs from the 2.5 of available and locked      |
        balance,available        | 0.5,2       | 0.5 differs from the 2 of available                 |
        amount,Total (BTC)       | 0.5,2.5     | 2.5 differs from the 0.5 of amount                  |
        Balance (satoshi)        | 50000000    | its unit is SATOSHI, but BTC is needed              |
        Balance €                | 30500       | its unit is EUR, but BTC is needed                  |
        Total (EUR)              | 30500       | its unit is EUR, but BTC is needed                  |
        balance,status           | 1,deleted   | could hold a state                                  |
        balance                  | 0.123456789 | money is not rounded                                |
        balance                  | 1           | has no column typo                                  | --ignore typo
        balance                  | 1           | must have the form ROLE=HEADING                     | --column sum=balance""")
    void shouldNotGuess(final String headings, final String cells, final String cause, final String options) {
        final String message = assertThrows(IllegalArgumentException.class, () -> read(headings, cells, options)).getMessage();

        assertTrue(message.contains(cause), message);
    }

    private List<String> read(final String headings, final String cells, final String options) throws IOException {
        final Path path = Files.writeString(folder.resolve("balances.csv"), "user,asset," + headings + "\nanna,btc," + cells);
        final BalanceFile file = new BalanceFile(
            path, options == null ? new Spellings() : CommandLine.populateCommand(new Spellings(), options.split(" ")), ASSETS);
        final List<String> amounts = new ArrayList<>();
        file.survey();
        file.sheet.forEach("checked", line -> amounts.add(file.asset(line).amountText(file.amount(line, file.asset(line)))));
        file.requireNoProblems();
        return amounts;
    }
}
