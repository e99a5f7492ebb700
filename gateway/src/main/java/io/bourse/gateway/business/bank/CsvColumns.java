package io.bourse.gateway.business.bank;

import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Column.Use;
import io.bourse.gateway.business.sheets.Heading;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;

import java.util.List;
import java.util.Optional;

/** The columns of a CSV statement, by the headings that banks give them. */
final class CsvColumns implements Sheet.Form {
    static final String BOOKING_DAYS = "bookingdate bookeddate postingdate postdate completeddate datecompleted buchungstag " +
        "buchungsdatum buchung boekdatum 记账日期";
    static final Column DATE = Column.of(Use.REQUIRED, "date " + BOOKING_DAYS + " datum transactiondate transactiedatum 交易日期");
    static final Column AMOUNT = Column.of(Use.REQUIRED,
        "amount betrag umsatz bedrag montant credit creditamount paidin moneyin haben gutschrift 金额 交易金额 收入");
    static final Column DEBIT = Column.of(Use.OPTIONAL, "debit debitamount paidout moneyout soll belastung 支出");
    static final Column DIRECTION = Column.of(Use.OPTIONAL, "direction creditdebit debitcredit creditdebitindicator " +
        "debitcreditindicator cdtdbtind cd dc drcr crdr sollhaben sh creditdebet debetcredit afbij");
    static final Column CURRENCY =
        Column.of(Use.EVERY, "currency ccy paymentcurrency accountcurrency wahrung waehrung valutacode munt devise 币种");
    static final Column STATE = Column.of(Use.OPTIONAL, "status state");
    static final Column TEXT = Column.of(Use.EVERY, "reference paymentreference remittanceinformation purpose message " +
        "description transactiondescription details memo narrative text verwendungszweck buchungstext mitteilung omschrijving " +
        "mededelingen libelle 附言 摘要");
    /** A file may have several, of which each row fills one. */
    static final Column PAYER = Column.of(Use.EVERY, "payer payername sender sendername counterparty counterpartyname name " +
        "partnername senderreceivername auftraggeber auftraggeberempfanger begunstigterauftraggeber zahlungspflichtiger " +
        "auftraggeberbegunstigter beguenstigterzahlungspflichtiger namezahlungsbeteiligter tegenrekeninghouder " +
        "naamtegenpartij naamomschrijving 对方户名");
    static final Column PAYEE = Column.of(Use.OPTIONAL, "payee payeename recipientname zahlungsempfangerin empfanger");
    static final Column ID = Column.of(Use.OPTIONAL,
        "id transactionid transferwiseid accountservicerreference archivingcode archiveid bankreference transaktionsid 流水号");
    static final Column BALANCE =
        Column.of(Use.OPTIONAL, "balance runningbalance runningbal saldo saldonachbuchung saldonamutatie kontostand solde 余额");
    static final Column ACCOUNT =
        Column.of(Use.OPTIONAL, "own_account auftragskonto ibanauftragskonto rekeningnummer customeraccountno");

    @Override
    public List<Column> columns() {
        return List.of(DATE, AMOUNT, DEBIT, DIRECTION, CURRENCY, STATE, TEXT, PAYER, PAYEE, ID, BALANCE, ACCOUNT);
    }

    /** {@link CsvDoubts} looks at the unused columns once the directions of all rows are known. */
    @Override
    public Optional<String> doubt(final Heading heading, final Line line) {
        return Optional.empty();
    }
}
