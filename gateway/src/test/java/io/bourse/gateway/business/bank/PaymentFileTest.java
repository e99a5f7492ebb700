package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.transport.request.RequestError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

import java.io.StringReader;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PaymentFileTest {
    private static final String OWN = "DE89370400440532013000";
    private static final String OTHER = "GB82WEST12345698765432";
    private static final String DUTCH = "NL91ABNA0417164300";
    private static final String SWISS = "CH9300762011623852957";

    @ParameterizedTest
    @CsvSource({"V09, EUR, //ReqdExctnDt/Dt, 2030-01-07", "V03, EUR, //ReqdExctnDt/text(), 2030-01-07",
        "V09, EUR, //BICFI, COBADEFFXXX", "V03, EUR, //BIC, COBADEFFXXX", "V09, EUR, //DbtrAcct//IBAN, " + OWN,
        "V09, EUR, //InstdAmt[@Ccy=\"EUR\"], 99.50", "V09, KWD, //InstdAmt, 99.500", "V09, EUR, //GrpHdr/CtrlSum, 109.50",
        "V09, EUR, //PmtInf/NbOfTxs, 2", "V09, EUR, //Cdtr/Nm, Jorg + Nm", "V09, EUR, //Ustrd, Withdrawal 7",
        "V09, EUR, //Dbtr/Nm, The Exchange", "V09, EUR, //SvcLvl/Cd, SEPA", "V09, CHF, count(//SvcLvl), 0",
        "V09, EUR, //Dbtr/PstlAdr/StrtNm, Grosse Strasse", "V03, EUR, //Dbtr/PstlAdr/BldgNb, 12/3",
        "V09, EUR, count(//PstCd), 0", "V09, EUR, //PstlAdr/TwnNm, Koln", "V03, EUR, //PstlAdr/*[last()], DE"})
    void shouldWriteWhatTheBankNeeds(
        final PaymentFile.Version version, final String asset, final String path, final String expected) throws Exception {
        final String xml = file(asset, "Jörg & </Nm>", OTHER, "99.5").xml(version, LocalDate.of(2030, 1, 7), Instant.EPOCH);
        final Document read =
            DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
        assertEquals(expected, XPathFactory.newDefaultInstance().newXPath().evaluate(path, read));
    }

    @ParameterizedTest
    @CsvSource({"EUR, " + OWN + ", , " + DUTCH + ", 1, NO_HOLDER", "EUR, " + OWN + ", ' ', " + DUTCH + ", 1, NO_HOLDER",
        "EUR, " + OWN + ", Ada, 12, 1, NO_IBAN", "EUR, " + OWN + ", Ada, DE5137040044053201, 1, NO_IBAN",
        "EUR, " + OWN + ", Ada, TR330006100519786457841326, 1, OUTSIDE_SEPA",
        "USD, " + OWN + ", Ada, TR330006100519786457841326, 1,", "EUR, " + OWN + ", Ada, " + DUTCH + ", 1.001, TOO_MANY_DECIMALS",
        "JPY, " + OWN + ", Ada, " + DUTCH + ", 1.5, TOO_MANY_DECIMALS",
        "EUR, " + OWN + ", Ada, de89 3704 0044 0532 0130 00, 1, OWN_ACCOUNT", "USD, 4711, Ada, 4711, 1, OWN_ACCOUNT",
        "USD, 4711, , 4712, 1,", "EUR, " + OWN + ", Ada, " + SWISS + ", 1, NO_PAYER_ADDRESS",
        "EUR, " + OWN + ", Ada, " + OTHER + ", 1, NO_PAYER_ADDRESS",
        "EUR, " + SWISS + ", Ada, " + DUTCH + ", 1, NO_PAYER_ADDRESS",
        "EUR, " + OWN + ", Ada, NO9386011117947, 1,", "CHF, " + OWN + ", Ada, " + SWISS + ", 1,"})
    void shouldKnowWhichPaymentsABankRefuses(
        final String asset, final String own, final String holder, final String account, final BigDecimal amount,
        final PaymentFile.Fault fault) {
        final Row.BankTerms terms = new Row.BankTerms(asset, "Bourse", own, "", "", 0, 1, 0);
        assertEquals(Optional.ofNullable(fault),
            new Payer(terms, null, List.of(terms)).fault(new PaymentFile.Payment("7", holder, account, amount)));
    }

    @ParameterizedTest
    @CsvSource({"USDC, Ada, " + OTHER + ", 1, ISO 4217", "EUR, Ada, " + OTHER + ", 1e17, digits"})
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
    @ValueSource(strings = {"   ", "\u00a0\u2003", "\u200b", "\u3164", "\u115f\uffa0", "\u2800", "\ud83d\ude00", "-.", "123"})
    void shouldNotTakeATextWithoutALetterForAName(final String holder) {
        assertFalse(Payees.isName(holder));
    }

    private static PaymentFile file(final String asset, final String holder, final String account, final String amount) {
        return new PaymentFile(new Payer(new Row.BankTerms(asset, "The\0Exchange", OWN, "coba de ff xxx", "", 0, 1, 0),
            new Row.PostalAddress(asset, "Große Straße", "12/3", "", "Köln", "DE"), List.of()), "a",
            List.of(new PaymentFile.Payment("7", holder, account, new BigDecimal(amount)),
                new PaymentFile.Payment("8", "Ben", OTHER, BigDecimal.TEN)));
    }
}
