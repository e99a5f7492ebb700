package io.bourse.gateway.business.bank;

import java.io.Reader;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the statements of a CAMT.053 file (ISO 20022) of any version, one entry at a time. */
final class CamtStatement {
    static final int DEPTH_MAX = 32;
    private static final Pattern AMOUNT = Pattern.compile("[+]?(?=.*[0-9])[0-9]{0,18}([.][0-9]{0,18})?");
    private static final String[] PART_AMOUNT = {"Amt", "AmtDtls/TxAmt/Amt"};
    private static final int DATE_LENGTH = 10;

    private final List<XmlElement> balances = new ArrayList<>();
    private final BankAccount account;
    private final Statements statements;
    private Statement statement;
    private String firstAccount;
    private boolean hasStatement;

    CamtStatement(final BankAccount account, final Statements statements) {
        this.account = account;
        this.statements = statements;
    }

    void read(final Reader file) {
        final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty("jdk.xml.maxElementDepth", DEPTH_MAX);
        // Without a DTD these limits count only characters such as &amp;, of which a large statement has many.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        try {
            final XMLStreamReader xml = factory.createXMLStreamReader(file);
            while (xml.hasNext()) {
                xml.next();
                if (xml.getEventType() == XMLStreamConstants.DTD) {
                    throw new IllegalArgumentException("it has a DOCTYPE, which no statement of a bank has");
                }
                if (xml.isStartElement() && "Stmt".equals(xml.getLocalName())) {
                    readStatement(xml);
                } else if (xml.isStartElement() && "Ntry".equals(xml.getLocalName())) {
                    throw Statement.fault(xml.getLocation().getLineNumber(),
                        "this entry is of a report or a notification, and not of a statement: export the format CAMT.053");
                }
            }
        } catch (final XMLStreamException malformed) {
            throw new IllegalArgumentException("the XML is damaged: " + malformed.getMessage().replace('\n', ' '), malformed);
        }
        if (!hasStatement) {
            throw new IllegalArgumentException("the XML has no statement of an account: export the format CAMT.053");
        }
    }

    private void readStatement(final XMLStreamReader xml) throws XMLStreamException {
        statement = new Statement(account.asset(), "camt", Statement.BOOKING_DAY);
        balances.clear();
        boolean isSkipping = false;
        for (xml.nextTag(); xml.isStartElement(); xml.nextTag()) {
            final XmlElement part = XmlElement.read(xml);
            if ("Acct".equals(part.name())) {
                hasStatement = true;
                isSkipping = statements.skips(part.text("Ccy"));
            }
            if (!isSkipping) {
                take(part);
            }
        }
        addBalances();
        statements.add(statement);
    }

    private void take(final XmlElement part) {
        if ("Ntry".equals(part.name())) {
            addEntry(part);
        } else if ("Bal".equals(part.name())) {
            balances.add(part);
        } else if ("Acct".equals(part.name())) {
            requireAccount(part);
        }
    }

    private void requireAccount(final XmlElement element) {
        final String number = element.text("Id/IBAN", "Id/Othr/Id");
        firstAccount = Objects.requireNonNullElse(firstAccount, number);
        account.require(element.line(), number, firstAccount);
    }

    /** A page of a longer statement has an interim balance in place of its opening or closing one. */
    private void addBalances() {
        final List<XmlElement> booked = Stream.of("OPBD", "PRCD", "ITBD", "CLBD")
            .flatMap(type -> balances.stream().filter(balance -> type.equals(type(balance)))).toList();
        if (booked.isEmpty()) {
            return;
        }
        final XmlElement last = booked.getLast();
        final boolean hasOpening = booked.size() > 1;
        if ("CLBD".equals(type(last)) || hasOpening && "ITBD".equals(type(last))) {
            statement.addBalances(last.line(), statement.entries(), hasOpening ? (Long) amount(booked.getFirst()) : null,
                amount(last), day(last, "Dt"));
        }
    }

    private static String type(final XmlElement balance) {
        return balance.text("Tp/CdOrPrtry/Cd");
    }

    /**
     * A batch becomes its payments if they add up to it, with or without their charges. Otherwise a credit stays one booking,
     * which belongs to no one. The parts of a debit always count singly, because each may take a payment back.
     */
    private void addEntry(final XmlElement entry) {
        final long amount = amount(entry);
        final List<XmlElement> parts = entry.all("NtryDtls/TxDtls");
        final boolean isBatch = parts.size() > 1 || !List.of("", "1").contains(entry.text("NtryDtls/Btch/NbOfTxs"));
        if (!isBatch) {
            final XmlElement part = parts.isEmpty() ? entry : parts.getFirst();
            add(entry, part, amount, (text(part) + " " + entry.text("AddtlNtryInf")).strip(), "");
            if (amount > 0 && !isExplained(entry, part, amount)) {
                statement.markOtherAmount(statement.entries().getLast());
            }
            return;
        }
        final List<Long> gross = parts.stream().map(part -> partAmount(entry, part)).toList();
        final List<Long> net = IntStream.range(0, parts.size())
            .mapToObj(i -> gross.get(i) == 0 ? 0 : gross.get(i) - charges(parts.get(i))).toList();
        final List<Long> amounts = sum(gross) != amount && sum(net) == amount ? net : gross;
        final boolean isComplete = !amounts.contains(0L) && sum(amounts) == amount;
        final List<XmlElement> unplaced = new ArrayList<>();
        long rest = amount;
        for (int i = 0; i < parts.size(); i++) {
            if (isComplete || amount < 0 && amounts.get(i) < 0) {
                add(entry, parts.get(i), amounts.get(i), text(parts.get(i)), "/" + (i + 1));
                rest -= amounts.get(i);
            } else {
                unplaced.add(parts.get(i));
            }
        }
        if (rest < 0 && !unplaced.isEmpty() && -rest >= unplaced.size()) {
            addShares(entry, parts, unplaced, rest);
        } else if (rest != 0) {
            final String names = unplaced.stream().map(part -> part.text("RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm") + " " +
                text(part)).map(String::strip).filter(each -> !each.isEmpty()).map(": "::concat).collect(Collectors.joining());
            add(entry, entry, rest, "A batch of payments whose amounts are not all listed" + names, "");
            statement.markCollective(statement.entries().getLast());
        }
    }

    /** Whether the only detail of a credit accounts for all of it. Banks on the way may deduct from an instructed amount. */
    private boolean isExplained(final XmlElement entry, final XmlElement part, final long amount) {
        final long gross = partAmount(entry, part);
        final boolean isSame = gross == 0 || List.of(gross, gross - charges(part), gross - charges(entry)).contains(amount);
        return isSame && own(part.all("AmtDtls/InstdAmt/Amt")).allMatch(instructed -> units(instructed) >= amount) &&
            own(entry.all("NtryDtls/Btch/TtlAmt")).allMatch(total -> units(total) >= amount);
    }

    /** The amounts that are in the currency of the account. */
    private Stream<XmlElement> own(final List<XmlElement> amounts) {
        return amounts.stream().filter(each -> account.asset().symbol().equals(each.currency()));
    }

    /** Parts of a debit without amounts share what is left of it equally, so that each holds the payment that it names. */
    private void addShares(
        final XmlElement entry, final List<XmlElement> parts, final List<XmlElement> unplaced, final long rest) {
        final Set<XmlElement> sharing = Collections.newSetFromMap(new IdentityHashMap<>());
        sharing.addAll(unplaced);
        long remainder = rest % unplaced.size();
        for (int i = 0; i < parts.size(); i++) {
            if (sharing.contains(parts.get(i))) {
                add(entry, parts.get(i), rest / unplaced.size() + remainder, "An equal share of a batch: " + text(parts.get(i)),
                    "/" + (i + 1));
                remainder = 0;
            }
        }
    }

    private static long sum(final List<Long> amounts) {
        return amounts.stream().mapToLong(Long::longValue).sum();
    }

    /** Version 2 of the format has no records within the charges. */
    private long charges(final XmlElement part) {
        return own(part.all("Chrgs/Rcrd/Amt", "Chrgs/Amt")).mapToLong(this::units).sum();
    }

    private long partAmount(final XmlElement entry, final XmlElement part) {
        return own(part.all(PART_AMOUNT)).findFirst()
            .map(each -> sign(part.all("CdtDbtInd").isEmpty() ? entry : part) * units(each)).orElse(0L);
    }

    private void add(final XmlElement entry, final XmlElement part, final long amount, final String text, final String idEnd) {
        final boolean isBooked = "BOOK".equals(entry.text("Sts", "Sts/Cd"));
        final boolean isReversal = List.of("true", "1").contains(entry.text("RvslInd")) || !part.all("RtrInf").isEmpty();
        // A return keeps the parties of the payment that it takes back.
        final String party = amount > 0 == isReversal ? "RltdPties/Cdtr" : "RltdPties/Dbtr";
        final String id = entry.text("AcctSvcrRef");
        final Entry read = new Entry(part.line(), isBooked ? day(entry, "BookgDt") : null, amount,
            isBooked ? Entry.Status.BOOKED : Entry.Status.PENDING, part.text(party + "/Nm", party + "/Pty/Nm"), text,
            Statement.NO_IDS.contains(id) ? null : id + idEnd, isReversal);
        statement.add(read);
        if (entry.text("BookgDt/DtTm").matches(".*(Z|[+-]00:00)")) {
            statement.markDateKind(read, Statement.UTC_DAY);
        }
    }

    private static String text(final XmlElement part) {
        return part.text("RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf", "Refs/EndToEndId", "AddtlTxInf")
            .replace("NOTPROVIDED", "").strip();
    }

    private long amount(final XmlElement element) {
        final List<XmlElement> amounts = element.all("Amt");
        if (amounts.size() != 1) {
            throw Statement.fault(element.line(), element.name() + " must have one Amt");
        }
        return sign(element) * units(amounts.getFirst());
    }

    private long units(final XmlElement amount) {
        if (!AMOUNT.matcher(amount.value()).matches()) {
            throw Statement.fault(amount.line(), "'" + amount.value() + "' is no amount such as 1250.50");
        }
        return statement.units(amount.line(), new BigDecimal(amount.value()), Objects.toString(amount.currency(), "no currency"));
    }

    private static int sign(final XmlElement element) {
        return switch (element.text("CdtDbtInd")) {
            case "CRDT" -> 1;
            case "DBIT" -> -1;
            default -> throw Statement.fault(element.line(), "CdtDbtInd must be CRDT or DBIT");
        };
    }

    private static LocalDate day(final XmlElement element, final String name) {
        final String text = element.text(name + "/Dt", name + "/DtTm");
        try {
            return LocalDate.parse(text.substring(0, Math.min(DATE_LENGTH, text.length())));
        } catch (final DateTimeException wrong) {
            throw Statement.fault(element.line(), name + " must have a date such as 2025-03-04");
        }
    }
}
