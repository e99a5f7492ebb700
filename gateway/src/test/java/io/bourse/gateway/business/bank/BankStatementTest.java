package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.PersonalReference;
import io.bourse.client.Asset;
import io.bourse.gateway.business.sheets.Source;
import io.bourse.gateway.business.sheets.Spellings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class BankStatementTest {
    private static final UUID USER = UUID.fromString("a3f90000-0000-4000-8000-000000000000");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Date;Amount;Balance                | 2026-03-04;1250.50;9000.00           | 2026-03-04 125050
        Valuta;Buchungstag;Betrag;Währung  | 05.03.26;04.03.26;1.250,50;EUR       | 2026-03-04 125050
        Buchungstag;Betrag (€)             | 04.03.2026;-1.250,50 €               | 2026-03-04 -125050
        Buchungstag;Umsatz;Soll/Haben      | 04.03.2026;12,50;S                   | 2026-03-04 -1250
        Date;Paid in;Paid out              | 4 Mar 2026;;12.50                    | 2026-03-04 -1250
        Date;Credit;Debit                  | 2026-03-04T23:30:01.5-05:00;12.50;0  | 2026-03-04 1250
        Date;Amount                        | 2026-03-04;(12.50)                   | 2026-03-04 -1250
        Date;Amount                        | 2026-03-04;12,50-                    | 2026-03-04 -1250
        Date;Amount;Type                   | 2026-03-04;-12.50;DEBIT              | 2026-03-04 -1250
        Transactiedatum;Bedrag;CreditDebet | 14-12-2026;300,00;Afschrijvingen     | 2026-12-14 -30000
        Booking date;Amount                | Reserved;9,00                        | null 900
        Date;Amount;Status                 | ;12.50;PENDING                       | null 1250
        Buchungstag;Betrag;Info            | 04.03.2026;12,50;Umsatz vorgemerkt   | null 1250""")
    void shouldReadDayAndSignedAmount(final String headings, final String cells, final String expected) {
        final Entry booking = read(headings, cells);

        assertEquals(expected, booking.day() + " " + booking.amount());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Date;Amount;Type     | 2026-03-04;12.50;DEBIT | could hold the direction
        Date;Amount;X        | 2026-03-04;12.50;Debet | could hold the direction
        Date;Amount;Type     | 2026-03-04;12.50;Otto  | could hold the direction
        Date;Amount;Stato    | 2026-03-04;12.50;Attesa | could hold the status
        Date;Amount;X        | 2026-03-04;12.50;HUF   | could hold the currency
        Date;Amount;Saldo    | 2026-03-04;12.50;9 HUF | the amount is in HUF
        Date;Amount;Auftragskonto | 2026-03-04;1;GB82WEST12345698765432 | it is of the account GB82
        Date;Amount;Fee      | 2026-03-04;12.50;1.00  | could hold money
        Date;Amount;Currency | 2026-03-04;12.50;CZK   | the amount is in CZK
        Date;Amount          | 2026-03-04;$12.50      | the amount is in USD
        Date;Amount (cents)  | 2026-03-04;1250        | its unit is CENTS
        Date;Amount          | 2026-03-04;1.250       | say --decimal
        Date;Amount          | 03/04/2026;12.50       | say --date-order""")
    void shouldNotGuess(final String headings, final String cells, final String cause) {
        final String message = assertThrows(IllegalArgumentException.class, () -> read(headings, cells)).getMessage();

        assertTrue(message.contains(cause), message);
    }

    @Test
    void shouldFindAReferenceInAnySpellingButNotWithATypingError() {
        final PersonalReference reference = PersonalReference.of(USER, 42);

        assertEquals("RF10A3F90042", reference.text());
        assertTrue(PersonalReference.candidates("SVWZ+rf10 a3f9-00 42 2026 thanks").contains(reference));
        assertEquals(List.of(), PersonalReference.candidates("RF10A3F90024"));
        assertFalse(reference.isOf(new UUID(0, 0)));
    }

    @ParameterizedTest
    @CsvSource({"de89 3704 0044 0532 0130 00, true", "DE89370400440532013001, false", "hello, false"})
    void shouldCheckAnIban(final String text, final boolean isValid) {
        assertEquals(isValid, Iban.isValid(text));
    }

    @Test
    void shouldCheckRowsAgainstTheBalancesAroundThem() {
        final String file = "Letzter Kontostand;;100,00;EUR\nBuchungstag;Text;Betrag\n14.12.2026;x;1.250,5\nKontostand;;1.350,50";
        assertEquals(10_000, statement(file).days().getFirst().opening());
        assertRefused("add up to 1350.5, but the closing balance is 1450.5", file.replace("1.350", "1.450"));
        assertRefused("name CHF", file.replace("EUR", "CHF"));
        assertRefused("line 3: the bookings add up to 12", "Date,Amount,Text,Balance\n2026-03-04,5,x,5\n2026-03-05,7,x,20");
    }

    @Test
    void shouldKeepTheFirstPaymentOfAFileWithoutAHeader() {
        assertEquals(List.of(11_150L, 22_250L), statement("14.12.2026;a;111,50;EUR\n15.12.2026;b;222,50;EUR",
            "date=#1", "reference=#2", "amount=#3").entries().stream().map(Entry::amount).toList());
        assertRefused("could hold the direction", "Nap;Osszeg;Text;Irany\n2026-03-04;5;x;Terheles", "date=Nap", "amount=Osszeg");
    }

    @ParameterizedTest
    @ValueSource(strings = {"14.12.2026;a;111,50\n15.12.2026;b, 7, 8;222,50", "14.12.2026;a, 5, 6;111,50\n15.12.2026;b, 7;222,50",
        "14.12.2026,a; 5; 6,111.50\n15.12.2026,b,222.50", "14.12.2026\ta;1;2;\t111,50\n15.12.2026\tb,1,2,\t222,50"})
    void shouldNotTakeTheSeparatorOfAFileWithoutAHeaderFromAText(final String file) {
        assertEquals(List.of(11_150L, 22_250L),
            statement(file, "date=#1", "reference=#2", "amount=#3").entries().stream().map(Entry::amount).toList());
    }

    @Test
    void shouldNameAnEmptyFileAndTheErrorOfASpreadsheet() {
        assertRefused("the file is empty", "\n");
        assertRefused("an error of a spreadsheet", "Date,Amount,Reference\n2026-03-04,#DIV/0!,a");
        assertRefused("line 1", "2026-12-14;a;#REF!\n2026-12-15;b;222,50", "date=#1", "reference=#2", "amount=#3");
    }

    @Test
    void shouldReadCamtWithItsBatchesAndRefuseWhatIsUncertain() {
        final String part = "<TxDtls><Amt Ccy='EUR'>%s</Amt><RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls>";
        final String file = "<Document><Stmt><Acct/><Ntry><Amt Ccy='EUR'>5</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd>" +
            "</Sts><BookgDt><DtTm>2026-03-04T10:00:00</DtTm></BookgDt><NtryDtls>" + part.formatted(2, "a") +
            part.formatted(3, "b") + "</NtryDtls></Ntry></Stmt></Document>";

        assertEquals(List.of("200a", "300b"), statement(file).entries().stream().map(it -> it.amount() + it.text()).toList());
        assertTrue(statement(file.replace(">3<", ">4<")).entries().getFirst().text().startsWith("A batch"));
        assertFalse(statement(file.replace("BOOK", "PDNG")).entries().getFirst().isBooked());
        assertTrue(statement(file.replace("<Sts>", "<RvslInd>true</RvslInd><Sts>")).entries().getFirst().isReversal());
        assertRefused("in HUF", file.replace("EUR", "HUF"));
        assertRefused("DOCTYPE", "<!DOCTYPE a [<!ENTITY e SYSTEM 'absent.txt'>]>" + file.replace(">a<", ">&e;<"));
        assertRefused("depth", "<a>".repeat(CamtStatement.DEPTH_MAX + 1));
        assertRefused("damaged", file.substring(0, file.length() - 5));
    }

    @Test
    void shouldReadMt940AndRefuseAnIncompleteFile() {
        final String file = ":20:1\n:25:1\n:60F:D251230EUR1,\n:61:2512310102RC2,5NTRFNONREF//B1\n:86:166?20RF10A3\n?21F9?32Ada\n";
        assertEquals(new Entry(4, LocalDate.of(2026, 1, 2), -250, Entry.Status.BOOKED, "Ada", "RF10A3F9", "B1", true),
            statement(file + ":62F:D260102EUR3,5\n-").entries().getFirst());
        assertRefused("closing balance is 1.5", file + ":62F:C260102EUR1,5");
        assertRefused(":62F: is missing", file);
        assertRefused(":62F: is missing", file + ":62F:D260102EUR3,5\n-\n:20:2\n:25:1\n");
        assertRefused("in USD", (file + ":62F:D260102EUR3,5").replace("EUR", "USD"));
    }

    @Test
    void shouldRefuseAZipFileWhereverItIsCutOff() throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int day = 1; day <= 3; day++) {
                zip.putNextEntry(new ZipEntry(day + ".csv"));
                zip.write(("Date,Amount,Text\n2026-03-0" + day + ",5,x").getBytes(StandardCharsets.UTF_8));
            }
        }
        final byte[] whole = bytes.toByteArray();

        assertEquals(3, file(whole).entries().size());
        for (int length = 4; length < whole.length; length++) {
            final byte[] part = Arrays.copyOf(whole, length);
            final String message = assertThrows(IllegalArgumentException.class, () -> file(part)).getMessage();
            assertTrue(message.contains("cut off"), length + " bytes: " + message);
        }
    }

    private static void assertRefused(final String cause, final String file, final String... columns) {
        final String message = assertThrows(IllegalArgumentException.class, () -> statement(file, columns)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    private static Entry read(final String headings, final String cells) {
        return statement(headings + ";Reference\n" + cells + ";rent").entries().getFirst();
    }

    private static Statement statement(final String file, final String... columns) {
        return file(file.getBytes(StandardCharsets.UTF_8), columns).statements().getFirst();
    }

    private static StatementFile file(final byte[] content, final String... columns) {
        final Spellings spellings = new Spellings();
        spellings.columns = List.of(columns);
        final Source source = new Source() {
            @Override
            public InputStream open() {
                return new ByteArrayInputStream(content);
            }

            @Override
            public void print(final String line) {
                assertTrue(line.contains("column "), line);
            }
        };
        return StatementFile.read(source, spellings, new BankAccount(new Asset(1, "EUR", 2), "DE89370400440532013000"),
            List.of());
    }
}
