package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.transport.request.RequestError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

import java.io.StringReader;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PaymentFileTest {
    private static final String OWN = "DE89370400440532013000";
    private static final String OTHER = "GB82WEST12345698765432";

    @ParameterizedTest
    @CsvSource({"V09, EUR, //ReqdExctnDt/Dt, 2030-01-07", "V03, EUR, //ReqdExctnDt/text(), 2030-01-07",
        "V09, EUR, //BICFI, COBADEFFXXX", "V03, EUR, //BIC, COBADEFFXXX", "V09, EUR, //DbtrAcct//IBAN, " + OWN,
        "V09, EUR, //InstdAmt[@Ccy=\"EUR\"], 99.50", "V09, KWD, //InstdAmt, 99.500", "V09, EUR, //GrpHdr/CtrlSum, 109.50",
        "V09, EUR, //PmtInf/NbOfTxs, 2", "V09, EUR, //Cdtr/Nm, Jorg + Nm", "V09, EUR, //Ustrd, Withdrawal 7",
        "V09, EUR, //Dbtr/Nm, The Exchange", "V09, EUR, //SvcLvl/Cd, SEPA", "V09, CHF, count(//SvcLvl), 0"})
    void shouldWriteWhatTheBankNeeds(
        final PaymentFile.Version version, final String asset, final String path, final String expected) throws Exception {
        final String xml = file(asset, "Jörg & </Nm>", OTHER, "99.5").xml(version, LocalDate.of(2030, 1, 7), Instant.EPOCH);
        final Document read =
            DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
        assertEquals(expected, XPathFactory.newDefaultInstance().newXPath().evaluate(path, read));
    }

    @ParameterizedTest
    @CsvSource({"EUR, , " + OTHER + ", 1, holder: 7.", "EUR, ' ', " + OTHER + ", 1, holder: 7.", "EUR, Ada, 12, 1, IBAN: 7.",
        "EUR, Ada, " + OTHER + ", 1.001, decimals", "JPY, Ada, " + OTHER + ", 1.5, decimals",
        "USDC, Ada, " + OTHER + ", 1, ISO 4217", "EUR, Ada, " + OTHER + ", 1e17, digits"})
    void shouldNameWhatNoBankCouldPay(
        final String asset, final String holder, final String account, final String amount, final String cause) {
        final String message = assertThrows(RequestError.class, () -> file(asset, holder, account, amount)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @ParameterizedTest
    @CsvSource({"Łucja Żółć, Lucja Zolc", "Юрий Пример, Urij Primer", "李雷, li lei"})
    void shouldWriteNamesInBasicLatin(final String holder, final String written) {
        assertEquals(written, Payees.name(holder));
    }

    @ParameterizedTest
    @CsvSource({"EUR, TR330006100519786457841326, an IBAN outside the SEPA area", "USD, TR330006100519786457841326,",
        "EUR, DE5137040044053201, no IBAN", "EUR, CH9300762011623852957,"})
    void shouldKnowWhichAccountsCanBePaid(final String asset, final String number, final String problem) {
        assertEquals(problem, Payees.problem(asset, number).orElse(null));
    }

    private static PaymentFile file(final String asset, final String holder, final String account, final String amount) {
        return new PaymentFile(new Row.BankTerms(asset, "The\0Exchange", OWN, "coba de ff xxx", "", 0, 1, 0), "a",
            List.of(new PaymentFile.Payment("7", holder, account, new BigDecimal(amount)),
                new PaymentFile.Payment("8", "Ben", OTHER, BigDecimal.TEN)));
    }
}
