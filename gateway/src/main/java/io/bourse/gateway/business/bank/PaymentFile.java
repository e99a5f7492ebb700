package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.transport.request.AccountCode;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.List;
import java.util.UUID;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** A batch of withdrawals as a credit transfer initiation of ISO 20022 (pain.001). */
public final class PaymentFile {
    private static final int AMOUNT_DIGITS_MAX = 18;
    private static final String BIC = "[A-Z]{6}[A-Z2-9][A-NP-Z0-9]([A-Z0-9]{3})?";

    private final Row.BankTerms payer;
    private final Row.PostalAddress address;
    private final List<Payment> payments;
    private final Currency currency;
    private final BigDecimal sum;
    private final String messageId;

    /** The editions of 2009 and 2019. */
    public enum Version {
        V03("pain.001.001.03", "BIC", "ReqdExctnDt"),
        V09("pain.001.001.09", "BICFI", "ReqdExctnDt/Dt");

        private final String title;
        private final String bicPath;
        private final String datePath;

        Version(final String title, final String bicPath, final String datePath) {
            this.title = title;
            this.bicPath = bicPath;
            this.datePath = datePath;
        }

        /** The name by which banks know it. */
        public String title() {
            return title;
        }
    }

    /** Why a bank would refuse a payment. The names are part of the API. */
    public enum Fault {
        NO_HOLDER("it has no account holder"),
        NO_IBAN("it has no IBAN"),
        OUTSIDE_SEPA("it has an IBAN outside the SEPA area"),
        OWN_ACCOUNT("it goes to an account of the exchange"),
        TOO_MANY_DECIMALS("it has more decimals than the currency, which a transfer_step prevents"),
        NO_PAYER_ADDRESS("a SEPA payment outside the EEA needs the payer's address: enter the street, town and country of " +
            "the exchange's bank account");

        private final String text;

        Fault(final String text) {
            this.text = text;
        }

        /** A clause that can follow "because". */
        public String text() {
            return text;
        }
    }

    /** @param holder null if the customer has given none */
    public record Payment(String withdrawalId, String holder, String accountNumber, BigDecimal amount) {
    }

    private interface Content {
        void write() throws XMLStreamException;
    }

    /** @param payments those in which the payer finds no fault */
    public PaymentFile(final Payer account, final String batch, final List<Payment> payments) {
        this.payments = payments;
        payer = account.terms();
        address = account.address();
        currency = account.currency()
            .orElseThrow(() -> AccountCode.NOT_EXPORTABLE.error(payer.asset() + " is no currency of ISO 4217: use CSV."));
        require(!payments.isEmpty(), "This batch has no withdrawal to pay.");
        require(Iban.isValid(payer.accountNumber()), "The paying account has no IBAN: use CSV.");
        require(Payees.isName(payer.accountHolder()), "The paying account has no holder: enter one.");
        sum = payments.stream().map(Payment::amount).reduce(BigDecimal.ZERO, BigDecimal::add)
            .setScale(currency.getDefaultFractionDigits());
        require(sum.precision() <= AMOUNT_DIGITS_MAX, "The sum has too many digits for pain.001: use CSV.");
        // The same payments get the same id, by which a bank can recognise a second upload.
        final String identity = payer.asset() + " " + batch + payments.stream().map(Payment::withdrawalId).toList();
        messageId = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString().replace("-", "");
    }

    /** The document, which must be saved as UTF-8. */
    public String xml(final Version version, final LocalDate executionDate, final Instant now) {
        final StringWriter text = new StringWriter();
        try {
            final XMLStreamWriter out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            out.writeStartDocument("UTF-8", "1.0");
            out.writeStartElement("Document");
            out.writeDefaultNamespace("urn:iso:std:iso:20022:tech:xsd:" + version.title);
            out.writeStartElement("CstmrCdtTrfInitn");
            element(out, "GrpHdr", () -> writeHeader(out, now));
            element(out, "PmtInf", () -> writeInstruction(out, version, executionDate));
            out.writeEndDocument();
            out.close();
        } catch (final XMLStreamException impossible) {
            throw new IllegalStateException("cannot write XML into memory", impossible);
        }
        return text.toString();
    }

    private void writeHeader(final XMLStreamWriter out, final Instant now) throws XMLStreamException {
        leaf(out, "MsgId", messageId);
        leaf(out, "CreDtTm", now.truncatedTo(ChronoUnit.SECONDS).toString());
        writeTotals(out);
        leaf(out, "InitgPty/Nm", Payees.name(payer.accountHolder()));
    }

    private void writeInstruction(final XMLStreamWriter out, final Version version, final LocalDate executionDate)
        throws XMLStreamException {
        final boolean isSepa = Payees.isSepa(currency.getCurrencyCode());
        final String bankCode = Iban.plain(payer.bankCode());
        leaf(out, "PmtInfId", messageId);
        leaf(out, "PmtMtd", "TRF");
        // Single bookings carry the remittance text, by which a statement's debit is recognised as a withdrawal.
        leaf(out, "BtchBookg", "false");
        writeTotals(out);
        if (isSepa) {
            leaf(out, "PmtTpInf/SvcLvl/Cd", "SEPA");
        }
        leaf(out, version.datePath, executionDate.toString());
        element(out, "Dbtr", () -> {
            leaf(out, "Nm", Payees.name(payer.accountHolder()));
            if (address != null) {
                element(out, "PstlAdr", () -> writeAddress(out));
            }
        });
        leaf(out, "DbtrAcct/Id/IBAN", Iban.plain(payer.accountNumber()));
        if (bankCode.matches(BIC)) {
            leaf(out, "DbtrAgt/FinInstnId/" + version.bicPath, bankCode);
        } else {
            leaf(out, "DbtrAgt/FinInstnId/Othr/Id", "NOTPROVIDED");
        }
        leaf(out, "ChrgBr", isSepa ? "SLEV" : "SHAR");
        for (final Payment payment : payments) {
            element(out, "CdtTrfTxInf", () -> writePayment(out, payment));
        }
    }

    private void writeAddress(final XMLStreamWriter out) throws XMLStreamException {
        writePart(out, "StrtNm", address.street());
        writePart(out, "BldgNb", address.buildingNumber());
        writePart(out, "PstCd", address.postCode());
        writePart(out, "TwnNm", address.town());
        writePart(out, "Ctry", address.country());
    }

    private static void writePart(final XMLStreamWriter out, final String name, final String text) throws XMLStreamException {
        if (!text.isEmpty()) {
            leaf(out, name, Payees.addressPart(text));
        }
    }

    private void writeTotals(final XMLStreamWriter out) throws XMLStreamException {
        leaf(out, "NbOfTxs", Integer.toString(payments.size()));
        leaf(out, "CtrlSum", sum.toPlainString());
    }

    private void writePayment(final XMLStreamWriter out, final Payment payment) throws XMLStreamException {
        leaf(out, "PmtId/EndToEndId", "W" + payment.withdrawalId());
        element(out, "Amt/InstdAmt", () -> {
            out.writeAttribute("Ccy", currency.getCurrencyCode());
            out.writeCharacters(payment.amount().setScale(currency.getDefaultFractionDigits()).toPlainString());
        });
        leaf(out, "Cdtr/Nm", Payees.name(payment.holder()));
        leaf(out, "CdtrAcct/Id/IBAN", Iban.plain(payment.accountNumber()));
        leaf(out, "RmtInf/Ustrd", "Withdrawal " + payment.withdrawalId());
    }

    private static void leaf(final XMLStreamWriter out, final String path, final String text) throws XMLStreamException {
        element(out, path, () -> out.writeCharacters(text));
    }

    /** @param path the names of nested elements, with slashes between them */
    private static void element(final XMLStreamWriter out, final String path, final Content content) throws XMLStreamException {
        final String[] names = path.split("/");
        for (final String name : names) {
            out.writeStartElement(name);
        }
        content.write();
        for (int i = 0; i < names.length; i++) {
            out.writeEndElement();
        }
        out.writeCharacters("\n");
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw AccountCode.NOT_EXPORTABLE.error(otherwise);
        }
    }
}
