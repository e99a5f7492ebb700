package io.bourse.index;

import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PriceSourceTest {
    private static final String SOURCE = "{'market':'A_B-PERP','source':1,'url':'http://127.0.0.1:1/','price':'/p'}";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"{'p':'12.5','t':SECONDS}", "{'p':12.5,'t':'SECONDS000'}", "{'p':1.25e1,'t':SECONDS000000000}",
        "{'p':12.5,'t':'ISO'}"})
    void shouldReadThePriceAndAnyUsualTime(final String body) throws Exception {
        final Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        assertEquals(new PriceSource.Quotation(new BigDecimal("12.5"), time),
            fetch(200, body.replace("SECONDS", "" + time.getEpochSecond()).replace("ISO", time.toString())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"503|{'p':1,'t':NOW}|status 503", "200|<html>|not JSON",
        "200|{'p':0,'t':NOW}|no positive number", "200|{'p':-1,'t':NOW}|no positive number", "200|{'t':NOW}|at /p",
        "200|{'p':1e999999,'t':NOW}|no positive number", "200|{'p':1}|at /t", "200|{'p':1,'t':1700000000}|10 s old",
        "200|{'p':1,'t':9700000000}|future"})
    void shouldLeaveOutAWrongResponse(final int status, final String body, final String problem) {
        final String message = assertThrows(IOException.class, () ->
            fetch(status, body.replace("NOW", "" + System.currentTimeMillis()))).getMessage();
        assertTrue(message.contains(problem), message);
    }

    @ParameterizedTest
    @CsvSource({"86400,", "11,/t", "99999999999999999999,"})
    void shouldLeaveOutAResponseThatACacheHasKept(final String age, final String time) {
        final String body = "{'p':1,'t':" + System.currentTimeMillis() + "}";
        assertTrue(assertThrows(IOException.class, () -> fetch(200, body, time, age)).getMessage().contains("10 s old"));
    }

    @Test
    void shouldDateAPriceBackByItsAge() throws Exception {
        assertTrue(fetch(200, "{'p':1}", null, "3").time().isBefore(Instant.now().minusSeconds(3)));
    }

    @ParameterizedTest
    @CsvSource({",,60", "/t,,600", ",5,5"})
    void shouldLeaveOutAFrozenPriceUntilItMoves(final String time, final Integer setting, final int seconds) throws IOException {
        final SourceHistory history = new SourceHistory(new PriceSource("A_B-PERP", 1, "http://a", "/p", time, null, setting));
        history.add("", quotation("1", 0));
        history.add("", quotation("1.0", seconds));
        assertTrue(assertThrows(IOException.class, () -> history.add("", quotation("1", seconds + 1))).getMessage()
            .contains("has not changed for " + seconds + " s"));
        history.add("", quotation("1.01", seconds + 2));
        history.add("", quotation("1.01", 2 * seconds));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"['t%sUSD',%d]|/1/1", "{'i':'%s_USD','p':%d}|/1/p",
        "{'symbol':'%sUSD','last':['%d']}|/1/last/0"})
    void shouldNotTakeAPairThatHasMovedToItsPosition(final String entry, final String pointer) throws IOException {
        final PriceSource source = new PriceSource("BTC_USDC-PERP", 1, "http://a", pointer, null, null, null);
        final SourceHistory history = new SourceHistory(source);
        history.add(source.symbolIn(list(entry, "ADA", "BTC", "ETH")), quotation("1", 0));

        final String successor = source.symbolIn(list(entry, "ADA", "ETH"));
        assertTrue(assertThrows(IOException.class, () -> history.add(successor, quotation("2", 1))).getMessage()
            .contains("another pair"));
        assertThrows(IOException.class, () -> source.symbolIn(list(entry, "BTC", "ETH")), "it needs no earlier response");
    }

    @Test
    void shouldSelectAnArrayByItsFirstElement() throws IOException {
        final PriceSource source = new PriceSource("DASH_USDC-PERP", 1, "http://a", "/[0=tDSHUSD]/1", null, null, null);
        final JsonNode body = list("['t%sUSD',%d]", "DASHX", "ETH", "DSH");

        assertEquals(new BigDecimal(3), source.read(new Venue.Reply(body, Instant.now())).price());
        assertEquals("tDSHUSD", source.symbolIn(body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadAFileAsEditorsSaveIt(final String encoding) throws IOException {
        assertEquals("[source 1 of A_B-PERP]", read("\uFEFF[\r\n" + SOURCE + "\r\n]\r\n", encoding).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"[]|must list", "null|must list", "[null]|null in place",
        "[X,X]|twice",
        "X|JSON array", "[X|line 1", "[{'market':'A_B'}]|BTC_USDC-PERP", "[{'market':'A_B-PERP','source':9}]|1 to 8"})
    void shouldNameWhatIsWrongInAFile(final String text, final String problem) {
        final String message = assertThrows(IllegalArgumentException.class, () -> read(text.replace("X", SOURCE), "UTF-8"))
            .getMessage();
        assertTrue(message.contains(problem), message);
    }

    /** The price of each asset is its place in the list, from 1. */
    private static JsonNode list(final String entry, final String... assets) {
        return RestClient.JSON.readTree(IntStream.range(0, assets.length).mapToObj(i -> entry.formatted(assets[i], i + 1))
            .collect(Collectors.joining(",", "[", "]")).replace('\'', '"'));
    }

    private static PriceSource.Quotation quotation(final String price, final int second) {
        return new PriceSource.Quotation(new BigDecimal(price), Instant.ofEpochSecond(second));
    }

    private List<PriceSource> read(final String text, final String encoding) throws IOException {
        return SourcesFile.read(Files.write(folder.resolve("sources.json"), text.replace('\'', '"').getBytes(encoding)));
    }

    private static PriceSource.Quotation fetch(final int status, final String body) throws IOException, InterruptedException {
        return fetch(status, body, "/t", "0");
    }

    private static PriceSource.Quotation fetch(final int status, final String body, final String time, final String age)
        throws IOException, InterruptedException {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            call.getResponseHeaders().add("Age", age);
            call.sendResponseHeaders(status, body.length());
            call.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            call.close();
        });
        server.start();
        try {
            final String url = "http://127.0.0.1:" + server.getAddress().getPort();
            return new PriceSource("A_B-PERP", 1, url, "/p", time, null, null).read(new Venue(Duration.ZERO).fetch(url));
        } finally {
            server.stop(0);
        }
    }
}
