package io.bourse.deploy.admin.importing;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.gateway.business.sheets.Numbers;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.persistence.query.History.KlineRow;
import io.bourse.schema.InstrumentState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Files as people have them. Users and balances are read by the same {@link Sheet} and {@link Numbers}. */
final class BarImportTest {
    private static final Instrument MARKET = new Instrument(1, "TIN_EUR", new Asset(1, "TIN", 8), new Asset(2, "EUR", 6), 10_000,
        100_000, 10, 1_000_000, InstrumentState.TRADING, Map.of(), null, null);
    private static final long START_MS = Instant.parse("2024-05-06T07:00:00Z").toEpochMilli();
    private static final String HEADER = "symbol,bar_interval,start,open,high,low,close,volume,quote_volume,trade_count\n";
    private static final String ROW = "TIN_EUR,1m,2024-05-06 07:00:00+00,20.1,21.25,19.8,20.9,1300.5,26900.25,17\n";
    private static final KlineRow BAR = new KlineRow(START_MS, 0, 2010, 2125, 1980, 2090, 1_300_500, 26_900_250_000L, 17);
    private static final String BINANCE = ",20.10000000,21.25000000,19.80000000,20.90000000,1300.50000000,0,26900.25,17,6,9,0\n";

    private final Spellings spellings = new Spellings();
    @TempDir
    private Path folder;
    private String summary;

    static Stream<String> ordinaryFiles() {
        return Stream.of(
            HEADER + ROW,
            "\uFEFF" + (HEADER + ROW).replace("\n", "\r\n") + "\r\n",
            (HEADER + ROW).replace("\n", "\r"),
            "Bars of tin\nmade on Monday, by Zoë\n\n" + HEADER + ",,,,,,,,,\n" + ROW + "\n\n",
            (HEADER + ROW).replaceAll("[^,\n]+", "\"$0\""),
            (HEADER + ROW).replace(",", " , "),
            (HEADER + ROW).replace(',', '\t'),
            HEADER + ROW.replace("20.1", "'20.1").replace("21.25", "\u00a021.25\u200b").replace("19.8", "+19.8"),
            "sep=;\n" + (HEADER + ROW).replace(',', ';').replace('.', ',').replace("1300", "1.300"),
            HEADER + ROW.replace("1300.5", "1.3005E3").replace(",17", ",17.0").replace("26900.25", "\"26,900.25\""),
            "Trades,Note,Quote Volume,VOLUME,Close,Low,High,Open,Date,Time\n" +
                "17,\"a, b\",26900.25,1300.5,20.9,19.8,21.25,20.1,06.05.2024,09:00+02:00",
            HEADER + ROW.replace("2024-05-06 07:00:00+00", "\"May 6, 2024 7:00 AM UTC\"").replace("TIN_EUR", "tin/eur"),
            HEADER.replace("start", "Date(UTC)") + ROW.replace(":00+00", ":00"),
            HEADER.replace("start", "Time (UTC+8)") + ROW.replace("07:00:00+00", "15:00"),
            HEADER.replace("start", "Local time") + ROW.replace("2024-05-06 07:00:00+00", "06.05.2024 08:00:00.000 GMT+0100"),
            HEADER.replace("volume,quote_volume", "Volume TIN,Volume EUR") + ROW,
            HEADER.replace("volume,quote_volume", "Volume (€),Volume") + ROW.replace("1300.5,26900.25", "26900.25,1300.5"),
            START_MS + BINANCE,
            START_MS + "000" + BINANCE,
            "open_time,open,high,low,close,volume,close_time,quote_volume,count,taker_buy_volume,taker_buy_quote_volume," +
                "ignore\n" + START_MS + BINANCE + (START_MS + 60_000) + ",20.9,20.9,20.9,20.9,0.00000000,0,0,0,0,0,0\n");
    }

    @ParameterizedTest
    @MethodSource("ordinaryFiles")
    void shouldReadAnOrdinaryFileLikeACleanOne(final String text) throws Exception {
        assertEquals(List.of(BAR), read(text, StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM"})
    void shouldFollowAByteOrderMark(final String encoding) throws Exception {
        spellings.encoding = StandardCharsets.ISO_8859_1;
        assertEquals(List.of(BAR), read("Kurse für Zinn in €\n" + HEADER + ROW, Charset.forName(encoding)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "windows-1252", "GB18030"})
    void shouldAskForAnEncodingThatIsNotDeclared(final String name) throws Exception {
        final String text = "Kurse für Zinn in €\n" + HEADER + ROW;
        final Charset encoding = Charset.forName(name);
        final String message = assertThrows(IllegalArgumentException.class, () -> read(text, encoding)).getMessage();
        assertTrue(message.contains("it is not UTF-8 text") && message.contains("--encoding"), message);

        spellings.encoding = encoding;
        assertEquals(List.of(BAR), read(text, encoding));
    }

    @Test
    void shouldSayWhatItHasTakenAndRounded() throws Exception {
        assertEquals(1_300_512, read(START_MS / 1000 + ",20.1,21.25,19.8,20.9,1300.51234567,17").getFirst().volumeLots());
        assertEquals(List.of("read as Kraken's OHLCVT, bars of 1m, seconds since 1970, UTC",
            "1 bars imported: 2024-05-06T07:00:00Z to 2024-05-06T07:00:00Z, volume 1300.512 TIN",
            "1 numbers were rounded to the steps of TIN_EUR"), summary.lines().toList());

        assertEquals(List.of(new KlineRow(START_MS - 7 * 3_600_000, 0, 2010, 2125, 1980, 2090, 4_000_000, 83_600_000_000L, 1)),
            read("Date,Open,High,Low,Close,Adj Close,Volume\n2024-05-05,null,null,null,null,null,null\n" +
                "2024-05-06,20.100006,21.250000,19.800003,20.899994,18.5,4000"));
        assertTrue(summary.startsWith("read as columns by name, bars of 1d, days of UTC"), summary);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        :00+00     | :00          | line 2, column start: 2024-05-06 07:00:00: the time has no zone: say --time-zone UTC
        2024-05-06 | 06/05/2024   | line 2, column start: 06/05/2024 07:00:00+00: the date can be read two ways: say --date-order
        2024-05-06 | 2024-02-30   | line 2, column start: 2024-02-30 07:00:00+00: Invalid date
        2024-05-06 | 2034-05-06   | line 2, column start: too new
        07:00:00   | 07:00:30     | line 2, column start: a bar starts at a full minute
        TIN_EUR    | BTC_USDT     | line 2, column symbol: the bar is of BTC_USDT, not of TIN_EUR
        21.25      | 20.5         | line 2, column high: open and close must be from low to high
        19.8       | 0.004        | line 2, column low: 0.004 does not fit the price step 0.01
        1300.5     | -1           | line 2, column volume: -1 is negative
        1300.5     | many         | line 2, column volume: many is no number
        1300.5     | 1e40         | line 2, column volume: 1e40 is too large
        1300.5     | 1,300.5      | line 2 has 11 cells, the header 10
        1300.5     | "1300.5      | line 2: a quote is not closed
        high       | top          | a header must name the columns start, open, high, low, close, volume, but line 1 lacks high
        ,volume    | ,Vol (EUR)   | line 2, column Vol (EUR): its unit is EUR, but TIN is needed
        close      | Close (USD)  | line 2, column Close (USD): its unit is USD, but EUR is needed
        quote_     | coin_        | line 2, column coin_volume: it is not used, but could hold the volume
        symbol     | open         | line 1 has two columns open""")
    void shouldNameLineColumnAndCause(final String right, final String wrong, final String message) {
        assertRefused((HEADER + ROW).replace(right, wrong), message);
    }

    @ParameterizedTest
    @CsvSource({"'', 07:00, 08:00, 1h", "'', 00:00, 12:00, 12h", "'', 07:05, 07:15, 5m", "15M, 07:00, 08:00, 15m"})
    void shouldFindTheInterval(final String named, final String first, final String second, final String found) throws Exception {
        final String row = ROW.replace("1m", named);
        read(HEADER + row.replace("07:00", first) + row.replace("07:00", second));
        assertTrue(summary.contains("bars of " + found + ","), summary);
    }

    @Test
    void shouldRefuseARepeatedTimeAndAFileWithoutRows() {
        assertRefused(HEADER + ROW + ROW, "line 3, column start");
        assertRefused(HEADER, "there is no row after the header");
    }

    @Test
    void shouldLetOptionsSettleWhatIsAmbiguous() throws Exception {
        final String text = "time;open;high;low;close;volume\n05/06/2024 09:00;20;21;19;20;1.300\n";
        spellings.zone = ZoneId.of("Europe/Berlin");
        spellings.dateOrder = Spellings.DateOrder.MDY;
        assertRefused(text, "line 2, column volume: 1.300 can be read two ways: say --decimal");
        spellings.decimal = Spellings.Mark.COMMA;
        assertEquals(List.of(new KlineRow(START_MS, 0, 2000, 2100, 1900, 2000, 1_300_000, 26_000_000_000L, 1)), read(text));
    }

    private void assertRefused(final String text, final String start) {
        final String message = assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage();
        assertTrue(message.startsWith(start), message);
    }

    private List<KlineRow> read(final String text) throws Exception {
        return read(text, StandardCharsets.UTF_8);
    }

    private List<KlineRow> read(final String text, final Charset charset) throws Exception {
        final List<KlineRow> bars = new ArrayList<>();
        final BarImport source =
            new BarImport(Files.writeString(folder.resolve("bars.csv"), text, charset), spellings, null, false);
        source.read(MARKET, Instant.parse("2025-01-01T00:00:00Z").toEpochMilli(), "too new", bars::add);
        summary = source.summary();
        return bars;
    }
}
