package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Statements, decisions and credits through the API. Each test has a currency of its own. */
abstract class BookingsCases {
    private static final String HEAD = "Date,Amount,Payer,Reference\n";
    private static final List<RestClient> CUSTOMERS = new ArrayList<>();
    private static final AtomicInteger ASSET_COUNT = new AtomicInteger();

    private static TestExchange exchange;
    private static RestClient operator;

    private String asset;
    private String path;
    private List<String> references;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        operator = exchange.operator();
        for (int i = 0; i < 3; i++) {
            CUSTOMERS.add(exchange.trader());
        }
    }

    @BeforeEach
    void openAnAccount() {
        final int number = ASSET_COUNT.getAndIncrement();
        asset = "Z" + (char) ('A' + number / 26) + (char) ('A' + number % 26);
        path = "/api/v1/admin/assets/" + asset;
        ok(operator.post("/api/v1/admin/assets", Map.of("symbol", asset, "decimals", 2)));
        ok(operator.post(path + "/bank", Map.of("account_holder", "Bourse", "account_number", "DE89370400440532013000")));
        references = CUSTOMERS.stream()
            .map(each -> ok(each.get("/api/v1/user/bank-details?asset=" + asset)).text("personal_reference")).toList();
    }

    @Test
    void shouldRecogniseAnAssignedPaymentWhateverALaterLayoutShows() {
        final JsonNode first = read(HEAD + "2025-03-04,77,Ada,top up\n2025-03-04,77,Ben,deposit");
        ok(credit(first.get(0), 0));
        final JsonNode again = read(HEAD + "2025-03-04,77,Ben,SVWZ+deposit\n2025-03-04,77,Ada,EREF+@1 SVWZ+top up");

        assertStates("NO_CUSTOMER CREDITED", again);
        assertEquals(CUSTOMERS.getFirst().userId(), again.get(1).path("user_id").asString());
        assertEquals(409, credit(again.get(1), 1).status());
        assertStates("NO_CUSTOMER", ok(operator.get(path + "/bank-bookings")).json());
        assertTrue(ok(operator.get("/api/v1/admin/bank-bookings")).body().contains(asset + "\",\"waiting_bookings\":1"));
    }

    @Test
    void shouldTellEqualPaymentsByTheBanksIdsAndHoldWhatMayBeADuplicate() {
        ok(credit(read("ID," + HEAD + "T-1,2025-03-04,50,Ada,@0").get(0), 0));
        assertStates("READY", read("ID," + HEAD + "T-3,2025-03-04,50,Ada,@0"));
        assertStates("HELD", read("Buchungstag;Betrag;Verwendungszweck\n05.03.2025;50;@0"));
        assertStates("READY HELD", read("ID," + HEAD + "T-4,2025-03-04,60,Ada,@0\nT-4,2025-03-04,60,Ada,@0"));
        assertStates("HELD", read("State,ID," + HEAD + "REVERTED,T-3,2025-03-04,50,Ada,@0"));
        assertStates("READY", read("ID,Balance," + HEAD + "A-1,70,2025-04-04,70,Ada,@0"));
        assertStates("HELD", read("ID,Balance," + HEAD + "B-1,70,2025-04-04,70,Ada,@0"));
        assertStates("OUTGOING HELD READY", read(HEAD + "Reserved,-80,Ada,@0\n2025-05-04,80,Ada,@0\n2025-05-04,80,Ben,@1"));
        assertStates("NO_CUSTOMER", read(HEAD + "2025-06-04,90,,Balance"));
        assertStates("NOT_BOOKED", read(HEAD + LocalDate.now(ZoneOffset.UTC).plusMonths(2) + ",50,Ada,@0"));
    }

    @Test
    void shouldNeverCreditMoneyThatWentBack() {
        final String file = HEAD + "2025-03-05,-5000,Ada,Rueckruf @0\n2025-03-04,5000,Ada,@0\n2025-03-04,5000,Ben,@1\n" +
            "2025-03-04,99,Eve,Withdrawal 7 @2\n2025-03-04,-5000,Ben,Withdrawal 8";
        final JsonNode rows = read(file);
        assertStates("OUTGOING HELD READY HELD OUTGOING", rows);
        assertEquals("BOOKING_HELD", credit(rows.get(1), 0).text("code"));
        assertEquals("MISSING_FIELD", decide(rows.get(0), Map.of("booking_outcome", "SENT_BACK")).text("code"));

        ok(decide(rows.get(0), Map.of("booking_outcome", "SENT_BACK", "partner", id(rows.get(1)))));
        ok(decide(rows.get(2), Map.of("booking_outcome", "SENT_BACK")));

        assertStates("OUTGOING CLOSED CLOSED HELD OUTGOING", read(file));
        assertEquals("BOOKING_CLOSED", credit(rows.get(2), 1).text("code"));
        assertEquals("BOOKING_CLOSED", decide(rows.get(1), Map.of("booking_outcome", "OPEN")).text("code"));
    }

    @Test
    void shouldKnowWhatWasCreditedBeforeBookingsWereStored() {
        ok(deposit(0, "12.5", "bank/2025-03-04/" + references.get(0) + "/12.5/1"));
        ok(deposit(0, "30", "bank/2025-03-04/" + references.get(0) + "/30/1"));
        ok(deposit(1, "20", "bank/2025-03-04/other/20/2"));

        final JsonNode rows = read(HEAD + "2025-03-04,12.50,Ada,@0\n".repeat(2) + "2025-03-04,20,Ben,@1\n2025-03-04,30,Ada,x");

        assertStates("CREDITED READY HELD NO_CUSTOMER", rows);
        assertEquals("BOOKING_HELD", credit(rows.get(3), 0).text("code"));
        assertEquals("STALE_STATEMENT", deposit(0, "12.5", "bank/2025-03-04/" + references.get(0) + "/12.5/2").text("code"));
        ok(decide(rows.get(2), Map.of("booking_outcome", "CREDITED", "credited_to", CUSTOMERS.get(1).userId())));
        assertEquals("BOOKING_CLOSED", credit(rows.get(2), 1).text("code"));
        assertEquals(20, balance(1));
    }

    /** The states are those of the last file. */
    @ParameterizedTest
    @CsvSource({"value-date-only.sta value-date-booked-later.xml, HELD", "value-date-booked-later.xml value-date-only.sta, HELD",
        "recalls-with-charges.xml, HELD HELD OUTGOING OUTGOING", "credits-with-charges.xml, READY READY",
        "collective-sum.sta collective-parts.xml, HELD HELD", "collective-parts.xml collective-sum.sta, HELD",
        "two-currencies.xml, READY", "time-at-line-start.sta, READY", "parts-with-angles.sta, READY",
        "amount-with-point.sta, READY", "back-valued.sta, READY READY READY"})
    void shouldReadWhatBanksDeliverAndHoldWhatMayCountTwice(final String files, final String states) throws IOException {
        JsonNode rows = null;
        for (final String name : files.split(" ")) {
            rows = ok(upload(sample(name))).json().path("bookings");
        }
        assertStates(states, rows);
    }

    @Test
    void shouldHoldThePaymentsOfARecallWhosePartsDoNotAddUp() throws IOException {
        final String file = new String(sample("recalls-with-charges.xml"), StandardCharsets.UTF_8);
        assertStates("HELD HELD OUTGOING OUTGOING OUTGOING", read(file.replaceAll("<Chrgs>.*?</Chrgs>", "")));
    }

    @Test
    void shouldRemoveAStatementThatWasReadByMistake() {
        final String head = "Date,Amount,Payer,Reference,Balance\n";
        ok(credit(read(head + "2026-03-04,50,Ada,@0,1050").get(0), 0));
        read(head + "2026-03-05,61,Ben,@1,70061\n2026-03-06,9,Cem,rent,70070");

        final Response removed = ok(operator.delete(path + "/bank-statement?from_day=2026-03-05&to_day=2026-03-06"));
        assertEquals("2 0", removed.text("voided_bookings") + " " + removed.text("kept_bookings"));
        assertEquals("1050", ok(operator.get(path + "/bank-reconciliation")).text("bank_balance"));
        assertStates("CREDITED CLOSED CLOSED", RestClient.JSON.valueToTree(all()));
        assertStates("READY", read(head + "2026-03-05,20,Ben,@1,1070"));
        assertEquals(Map.of("OPENING_BALANCE", 1000, "OPEN_BOOKINGS", 20), differences());

        final String days = path + "/bank-statement?from_day=2026-03-04&to_day=";
        assertEquals("1", ok(operator.delete(days + "2026-03-04")).text("kept_bookings"));
        assertEquals("OUT_OF_RANGE", operator.delete(days + "2026-03-03").text("code"));
        assertEquals("OUT_OF_RANGE", operator.delete(days + "2026-02-30").text("code"));
    }

    @Test
    void shouldFindNoGapAroundABackValuedLine() throws IOException {
        ok(upload(sample("back-valued.sta")));
        assertEquals(Map.of("OPENING_BALANCE", 100, "OPEN_BOOKINGS", 180), differences());
        assertEquals("[]", ok(operator.get(path + "/bank-reconciliation")).json().findPath("statement_gaps").toString());
    }

    @ParameterizedTest
    @CsvSource({"COBADEFFXXX/DE07370400440999999900, 400", "37040044/0999999900, 400", "DE07 3704 0044 0999 9999 00 EUR, 400",
        "COBADEFFXXX/DE89370400440532013000, 200", "37040044/532013000, 200"})
    void shouldKnowItsAccountInAnySpelling(final String account, final int status) throws IOException {
        final String file = new String(sample("other-account-after-bic.sta"), StandardCharsets.UTF_8);
        assertEquals(status, upload(file.replaceFirst(":25:.*", ":25:" + account), Map.of()).status());
    }

    @Test
    void shouldReadAZipFileInItsDeclaredEncodingAndWithinTheLimit() throws IOException {
        final JsonNode rows = ok(upload(zip(sample("latin-2.xml"), sample("two-currencies.xml")))).json().path("bookings");
        assertStates("READY READY", rows);
        assertTrue(rows.toString().contains("Łucja Żółć"), rows::toString);
        assertTrue(upload(zip(new byte[5 << 20], new byte[5 << 20])).body().contains("unpacks to more than 8 MiB"));
        assertTrue(upload(":61:261005C50,00NTRFNONREF\n:86:text", Map.of()).body().contains("MT940"));
    }

    /** The statement begins and ends with the same balance and has no ids, so nothing but its content shows the copy. */
    @ParameterizedTest
    @CsvSource({"CAMT, zip", "CAMT, file", "CAMT_WITHOUT_BALANCES, zip", "CAMT_WITHOUT_BALANCES, file", "MT940, zip",
        "MT940, file", "CSV, zip"})
    void shouldCountAStatementAndItsCopyOnce(final String format, final String container) throws IOException {
        final String camt = "<Stmt><Acct/>" + ("CAMT".equals(format) ? balance("OPBD") + balance("CLBD") : "") +
            entry(2164, "CRDT", "", "@0") + entry(2164, "DBIT", "", "Withdrawal 8") + "</Stmt>";
        final String original = withReferences(switch (format) {
            case "MT940" -> ":20:1\n:25:1\n:60F:C260304%1$s100,\n:61:2603040304C2164,NTRFNONREF\n:86:@0\n".formatted(asset) +
                ":61:2603040304D2164,NTRFNONREF\n:86:Withdrawal 8\n:62F:C260304%1$s100,\n-\n".formatted(asset);
            case "CSV" -> HEAD + "2026-03-04,2164,Ada,@0\n2026-03-04,-2164,Ben,Withdrawal 8";
            default -> camt;
        });
        final String copy = original.replace("<Acct/>", "<CpyDplctInd>DUPL</CpyDplctInd><Acct/>");
        final String both = format.startsWith("CAMT") ? "<Document>" + original + copy + "</Document>" : original + copy;

        final Response read = "zip".equals(container) ? upload(zip(original, copy)) : upload(both, Map.of());

        assertStates("READY OUTGOING", ok(read).json().path("bookings"));
        assertEquals(2, all().size());
    }

    @Test
    void shouldKeepEqualPaymentsOnPagesThatContinueEachOther() {
        final String page =
            ":20:1\n:25:1\n:60M:C260304%1$s%2$d,\n:61:2603040304C50,NTRFNONREF\n:86:@0\n:62M:C260304%1$s%3$d,\n-\n";
        final String pages = page.formatted(asset, 100, 150) + page.formatted(asset, 150, 200);

        assertStates("READY READY", read(pages + pages));
    }

    @Test
    void shouldHoldAPaymentWhoseRecallIsInAnotherFileOfTheZip() throws IOException {
        final String paid = withReferences(HEAD + "2026-03-04,70,Ada,@0\n2026-03-04,80,Ben,@1");
        final String recalls = withReferences(HEAD + "2026-03-05,-70,Ada,Recall @0\nReserved,-80,Ben,Recall @1");

        assertStates("HELD HELD OUTGOING OUTGOING", ok(upload(zip(paid, recalls))).json().path("bookings"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ntfctn", "Rpt"})
    void shouldRefuseAWholeZipIfOneFileIsNoStatement(final String kind) throws IOException {
        final String statement = withReferences("<Stmt><Acct/>" + entry(70, "CRDT", "", "@0") + "</Stmt>");
        final String recall = "<%1$s><Acct/>%2$s</%1$s>".formatted(kind, entry(70, "DBIT", "", "Recall"));

        assertTrue(upload(zip(statement, recall)).body().contains("1.xml: line 1: this entry is of a report or a notification"));
        assertEquals("BAD_FILE", upload("<Document>" + statement + recall + "</Document>", Map.of()).text("code"));
        assertEquals(List.of(), all());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <Amt Ccy='OWN'>100</Amt>                                                 | HELD
        <AmtDtls><TxAmt><Amt Ccy='OWN'>100</Amt></TxAmt></AmtDtls>               | HELD
        <AmtDtls><InstdAmt><Amt Ccy='OWN'>100</Amt></InstdAmt></AmtDtls>         | HELD
        <Amt Ccy='OWN'>1900</Amt>                                                | HELD
        <Amt Ccy='OWN'>1000</Amt><CdtDbtInd>DBIT</CdtDbtInd>                     | HELD
        <Amt Ccy='OWN'>1000</Amt>                                                | READY
        <Amt Ccy='OWN'>1003</Amt><Chrgs><Amt Ccy='OWN'>3</Amt></Chrgs>           | READY
        <AmtDtls><InstdAmt><Amt Ccy='OWN'>1020</Amt></InstdAmt></AmtDtls>        | READY
        <AmtDtls><InstdAmt><Amt Ccy='GBP'>100</Amt></InstdAmt></AmtDtls>         | READY""")
    void shouldHoldACreditThatItsOnlyDetailDoesNotExplain(final String detail, final String state) {
        final String file = "<Stmt><Acct/>" + entry(1_000, "CRDT", detail.replace("OWN", asset), "@0") + "</Stmt>";
        final JsonNode rows = read(file);

        assertStates(state, rows);
        if ("HELD".equals(state)) {
            assertEquals("OTHER_AMOUNT", rows.get(0).path("doubt").asString());
            assertEquals("BOOKING_HELD", credit(rows.get(0), 0).text("code"));
            ok(decide(rows.get(0), Map.of("booking_outcome", "OPEN")));
            assertStates("READY", read(file));
        }
    }

    private String entry(final int amount, final String direction, final String detail, final String text) {
        return ("<Ntry><Amt Ccy='%s'>%d</Amt><CdtDbtInd>%s</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2026-03-04</Dt></BookgDt>" +
            "<NtryDtls><TxDtls>%s<RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>")
            .formatted(asset, amount, direction, detail, text);
    }

    private String balance(final String type) {
        return ("<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp><Amt Ccy='%s'>100</Amt><CdtDbtInd>CRDT</CdtDbtInd>" +
            "<Dt><Dt>2026-03-04</Dt></Dt></Bal>").formatted(type, asset);
    }

    @Test
    void shouldReadAFileOfAnotherEncodingOnlyIfItIsNamed() {
        final byte[] bytes = (HEAD + "2026-03-04,5,Jörg,top up").getBytes(StandardCharsets.ISO_8859_1);
        final String file = Base64.getUrlEncoder().encodeToString(bytes);
        final String route = path + "/bank-statement";

        assertTrue(upload(bytes).body().contains("it is not UTF-8 text"));
        assertEquals("OUT_OF_RANGE", operator.post(route, Map.of("file", file, "encoding", "Excel")).text("code"));
        assertTrue(ok(operator.post(route, Map.of("file", file, "encoding", "windows-1252"))).body().contains("Jörg"));
    }

    @Test
    void shouldSaveTheChoicesForOneHeader() {
        final String file = "Jour;Somme;Motif\n04/03/2025;5;@0";
        assertEquals("BAD_FILE", upload(file, Map.of()).text("code"));
        ok(upload(file, Map.of("column", "date=Jour,amount=Somme,reference=Motif", "date_order", "dmy")));

        assertEquals("2025-03-05", read(file.replace("04/", "05/")).get(0).path("booking_day").asString());
        assertEquals("BAD_FILE", upload(HEAD + "04/03/2025,5,Ada,@0", Map.of()).text("code"));
    }

    /** This is the example of the manual. */
    @Test
    void shouldExplainTheBanksBalance() {
        final String head = "Date,Amount,Payer,Reference,Balance\n";
        final JsonNode rows = read(head + "2026-03-04,500,Ada,@0,1500\n2026-03-04,40,Ben,top up,1540\n" +
            "2026-03-04,900,Cem,@2,2440\n2026-03-05,-900,Cem,Recall @2,1540");
        assertStates("READY NO_CUSTOMER HELD OUTGOING", rows);
        ok(credit(rows.get(0), 0));
        ok(decide(rows.get(3), Map.of("booking_outcome", "SENT_BACK", "partner", id(rows.get(2)))));
        ok(decide(read(head + "2026-03-09,-5,Bank,Account fee,1605").get(0), Map.of("booking_outcome", "OWN")));

        final Response books = ok(operator.get(path + "/bank-reconciliation"));
        assertEquals("1605 500", books.text("bank_balance") + " " + books.text("ledger_total"));
        assertEquals(
            Map.of("OPENING_BALANCE", 1000, "MISSING_STATEMENTS", 70, "OPEN_BOOKINGS", 40, "OWN_MONEY", -5), differences());
        assertEquals("[{\"from_day\":\"2026-03-05\",\"to_day\":\"2026-03-09\",\"quantity\":\"70\"}]",
            books.json().path("statement_gaps").toString());
        read(HEAD + "2026-03-06,70,Ada,@0");
        assertEquals(Map.of("OPENING_BALANCE", 1000, "OPEN_BOOKINGS", 110, "OWN_MONEY", -5), differences());
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("bank.seeds", 3)).map(offset -> Seeds.seed() + offset);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("protocols")
    void shouldGiveEachCustomerWhatStayedInTheAccount(final long seed) throws IOException {
        final Random random = new Random(new SplittableRandom(seed).nextLong());
        final BankHistory bank = new BankHistory(random, asset, references);
        final Set<BankHistory.Move> seen = new HashSet<>();
        for (int round = 0; round < 8; round++) {
            final List<String> files = new ArrayList<>();
            for (int i = random.nextInt(1, 3); i > 0; i--) {
                final int from = bank.moves.get(random.nextInt(bank.moves.size())).day();
                final List<BankHistory.Move> shown = bank.between(from, random.nextInt(from, BankHistory.DAYS));
                files.add(bank.statement(BankHistory.Layout.values()[random.nextInt(BankHistory.Layout.values().length)], shown));
                seen.addAll(shown);
            }
            ok(upload(deliver(random, files), Map.of()));
            for (int i = random.nextInt(10); i > 0; i--) {
                act(random, bank, seen);
            }
        }
        read(bank.statement(BankHistory.Layout.CAMT, bank.moves));
        for (int i = 0; !ok(operator.get(path + "/bank-bookings")).json().isEmpty(); i++) {
            assertTrue(i < 2_000, "the operator cannot finish");
            act(random, bank, Set.copyOf(bank.moves));
        }

        // Only a correction can take back what was credited before any statement showed its recall.
        final int[] owed = new int[CUSTOMERS.size()];
        all().stream().filter(row -> is(row, "RECALLED"))
            .forEach(row -> owed[bank.of(row).getFirst().customer()] -= row.path("quantity").asDecimal().intValue());
        for (int i = 0; i < owed.length; i++) {
            final int customer = i;
            assertEquals(bank.moves.stream().filter(it -> it.customer() == customer).mapToInt(BankHistory.Move::amount).sum(),
                balance(i) - owed[i], () -> all().toString());
        }
        final Map<String, Integer> differences = differences();
        differences.putIfAbsent("RECALLED_AFTER_CREDIT", 0);
        assertEquals(Map.of("OPENING_BALANCE", BankHistory.OPENING, "OWN_MONEY", -10,
            "RECALLED_AFTER_CREDIT", -IntStream.of(owed).sum()), differences);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("protocols")
    void shouldCountNothingTwiceInTheStatementsOfARealBank(final long seed) throws IOException {
        final Random random = new Random(new SplittableRandom(seed).nextLong());
        final RealBankHistory bank = new RealBankHistory(random, asset, references);
        final Set<String> recalledTags = new HashSet<>();
        for (int round = 0; round < 6; round++) {
            final int from = bank.lines.get(random.nextInt(bank.lines.size())).day();
            final List<RealBankHistory.Line> shown = bank.between(from, random.nextInt(from, RealBankHistory.DAYS));
            final RealBankHistory.Layout layout = RealBankHistory.Layout.values()[random.nextInt(6)];
            final String foreign = bank.statementOfOtherAccount(layout, shown);
            if (!foreign.equals(bank.statement(layout, shown))) {
                assertEquals("BAD_FILE", upload(foreign, Map.of()).text("code"), foreign);
            }
            ok(upload(deliver(random, List.of(bank.statement(layout, shown))),
                layout == RealBankHistory.Layout.CSV_BY_VALUE_DAY ? Map.of("column", "date=Value date") : Map.of()));
            RealBankHistory.namedRecalls(layout, shown).forEach(recall -> recalledTags.add(recall.recalledTag()));
            assertNothingCountsTwice(bank, recalledTags);
            waiting().stream().filter(_ -> random.nextBoolean()).filter(BookingsCases::isPossibleDuplicate)
                .forEach(row -> resolve(bank, row));
        }

        read(bank.statement(RealBankHistory.Layout.CAMT, bank.lines));
        waiting().stream().filter(row -> bank.of(row).size() > 1)
            .forEach(sum -> ok(decide(sum, Map.of("booking_outcome", "VOID"))));
        waiting().stream().filter(BookingsCases::isPossibleDuplicate).forEach(row -> resolve(bank, row));
        for (final JsonNode recall : waiting().stream().filter(row -> row.path("quantity").asDouble() < 0).toList()) {
            final String tag = bank.of(recall).getFirst().recalledTag();
            final JsonNode paid = waiting().stream().filter(row -> bank.of(row).getFirst().tag().equals(tag)).findFirst()
                .orElseThrow(() -> new AssertionError("no booking has " + tag + ": " + all()));
            ok(decide(recall, Map.of("booking_outcome", "SENT_BACK", "partner", id(paid))));
        }
        for (final JsonNode row : waiting()) {
            assertEquals("READY", row.path("booking_state").asString(), row::toString);
            ok(credit(row, CUSTOMERS.stream().map(RestClient::userId).toList().indexOf(row.path("user_id").asString())));
        }
        for (int customer = 0; customer < CUSTOMERS.size(); customer++) {
            assertEquals(bank.stayed(customer), balance(customer), () -> all().toString());
        }
    }

    /** A bank delivers a file by itself, or several in a ZIP file, in any order and with copies. */
    private static byte[] deliver(final Random random, final List<String> files) throws IOException {
        final List<String> all = new ArrayList<>(files);
        files.stream().filter(_ -> random.nextBoolean()).forEach(all::add);
        Collections.shuffle(all, random);
        return all.size() == 1 ? all.getFirst().getBytes(StandardCharsets.UTF_8) : zip(all.toArray(String[]::new));
    }

    /** Whatever is not held could be credited or assigned without a question. */
    private void assertNothingCountsTwice(final RealBankHistory bank, final Set<String> recalledTags) {
        final Set<String> counted = new HashSet<>();
        for (final JsonNode row : waiting()) {
            final boolean isCredit = row.path("quantity").asDouble() > 0;
            if (isCredit && !isPossibleDuplicate(row)) {
                bank.of(row).forEach(part -> assertTrue(counted.add(part.tag()), () -> part + " counts twice in " + all()));
            }
            final RealBankHistory.Part first = bank.of(row).getFirst();
            if (bank.of(row).size() == 1 && recalledTags.contains(first.tag())) {
                assertEquals("HELD", row.path("booking_state").asString(), () -> first + " was recalled in " + all());
                assertEquals("BOOKING_HELD", credit(row, first.customer()).text("code"));
            }
        }
    }

    /** The operator asks the bank about a possible duplicate. The parts of a batch take the place of its sum. */
    private void resolve(final RealBankHistory bank, final JsonNode row) {
        final List<JsonNode> others = waiting().stream().filter(each -> !isPossibleDuplicate(each))
            .filter(each -> !Collections.disjoint(bank.of(each), bank.of(row))).toList();
        final boolean isKnown = others.stream().anyMatch(each -> bank.of(each).size() <= bank.of(row).size());
        others.stream().filter(_ -> !isKnown).forEach(sum -> ok(decide(sum, Map.of("booking_outcome", "VOID"))));
        ok(decide(row, Map.of("booking_outcome", isKnown ? "VOID" : "OPEN")));
    }

    private List<JsonNode> waiting() {
        return all().stream().filter(row -> is(row, "OPEN")).toList();
    }

    /** The operator trusts whatever is ready, and asks the bank only about what is held. */
    private void act(final Random random, final BankHistory bank, final Set<BankHistory.Move> seen) {
        final List<JsonNode> all = all();
        final List<JsonNode> open = all.stream().filter(row -> is(row, "OPEN")).toList();
        if (open.isEmpty()) {
            return;
        }
        final JsonNode row = open.get(random.nextInt(open.size()));
        final List<BankHistory.Move> truth = bank.of(row);
        final BankHistory.Move move = truth.getFirst();
        final List<JsonNode> equal = ofKind(all, move);
        if ("HELD".equals(row.path("booking_state").asString())) {
            assertEquals("BOOKING_HELD", credit(row, move.customer()).text("code"));
        }
        if (isPossibleDuplicate(row)) {
            ok(decide(row, Map.of("booking_outcome", equal.size() < truth.size() ? "OPEN" : "VOID")));
        } else if (move.returned() != null) {
            ofKind(all, move.returned()).stream().filter(each -> each.path("partner").isNull())
                .min(Comparator.comparing(each -> is(each, "CREDITED")))
                .ifPresent(paid -> ok(decide(row, Map.of("booking_outcome", "SENT_BACK", "partner", id(paid)))));
        } else if (move.amount() < 0) {
            ok(decide(row, Map.of("booking_outcome", "OWN")));
        } else if (row.path("doubt").isNull()) {
            final long returned = seen.stream().filter(each -> each.returned() != null)
                .filter(each -> truth.contains(each.returned())).count();
            final long kept =
                equal.stream().filter(each -> is(each, "CREDITED")).filter(each -> each.path("partner").isNull()).count();
            assertTrue(kept < truth.size() - returned, () -> row + " is ready among " + all);
            assertEquals(CUSTOMERS.get(move.customer()).userId(),
                row.path("user_id").asString(CUSTOMERS.get(move.customer()).userId()));
            ok(credit(row, move.customer()));
        }
    }

    private static List<JsonNode> ofKind(final List<JsonNode> all, final BankHistory.Move move) {
        return all.stream().filter(each -> BankHistory.kind(each).equals(move.kind())).filter(each -> !is(each, "VOID"))
            .filter(each -> !isPossibleDuplicate(each)).toList();
    }

    private static boolean isPossibleDuplicate(final JsonNode row) {
        return "POSSIBLE_DUPLICATE".equals(row.path("doubt").asString());
    }

    private static boolean is(final JsonNode row, final String outcome) {
        return outcome.equals(row.path("booking_outcome").asString());
    }

    private static String id(final JsonNode row) {
        return row.path("booking_id").asString();
    }

    private static void assertStates(final String expected, final JsonNode rows) {
        assertEquals(expected, String.join(" ", rows.findValuesAsString("booking_state")), rows::toString);
    }

    private List<JsonNode> all() {
        return ok(operator.get(path + "/bank-bookings?from_day=2000-01-01&limit=1000")).json().valueStream().toList();
    }

    private Map<String, Integer> differences() {
        return ok(operator.get(path + "/bank-reconciliation")).json().path("bank_differences").valueStream()
            .collect(Collectors.toMap(each -> each.path("difference_cause").asString(),
            each -> each.path("quantity").asDecimal().intValue()));
    }

    private int balance(final int customer) {
        return ok(CUSTOMERS.get(customer).get("/api/v1/user/balances")).json().valueStream()
            .filter(each -> asset.equals(each.path("asset").asString()))
            .mapToInt(each -> each.path("available").asDecimal().intValue()).sum();
    }

    private JsonNode read(final String file) {
        return ok(upload(file, Map.of())).json().path("bookings");
    }

    private Response upload(final String file, final Map<String, String> options) {
        return upload(withReferences(file).getBytes(StandardCharsets.UTF_8), options);
    }

    private Response upload(final byte[] file) {
        return upload(file, Map.of());
    }

    private Response upload(final byte[] file, final Map<String, String> options) {
        final Map<String, Object> body = new HashMap<>(options);
        body.put("file", Base64.getUrlEncoder().encodeToString(file));
        return operator.post(path + "/bank-statement", body);
    }

    private String withReferences(final String file) {
        return Pattern.compile("@(\\d)").matcher(file).replaceAll(mark -> references.get(Integer.parseInt(mark.group(1))));
    }

    /** An invented statement in this test's currency, with the references of its customers. */
    private byte[] sample(final String name) throws IOException {
        final String first = references.getFirst();
        return Files.readString(Path.of("src/test/resources/bank", name), StandardCharsets.ISO_8859_1).replace("EUR", asset)
            .replace("@A@", first).replace("@B@", references.get(1)).replace("@A1@", first.substring(0, 5))
            .replace("@A2@", first.substring(5)).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] zip(final String... files) throws IOException {
        return zip(Stream.of(files).map(file -> file.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new));
    }

    private static byte[] zip(final byte[]... files) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < files.length; i++) {
                zip.putNextEntry(new ZipEntry(i + ".xml"));
                zip.write(files[i]);
            }
        }
        return bytes.toByteArray();
    }

    private Response decide(final JsonNode row, final Map<String, Object> decision) {
        return operator.post(path + "/bank-bookings/" + id(row), decision);
    }

    private Response credit(final JsonNode row, final int customer) {
        return deposit(customer, row.path("quantity").asString(), row.path("reference").asString());
    }

    private Response deposit(final int customer, final String quantity, final String reference) {
        return operator.post("/api/v1/admin/users/" + CUSTOMERS.get(customer).userId() + "/deposit",
            Map.of("asset", asset, "quantity", quantity, "reference", reference));
    }
}
