package io.bourse.gateway;

import tools.jackson.databind.JsonNode;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A random history with what real banks have: value days, times in UTC, batches with charges, and statements of other accounts
 * and currencies. Each payment has a tag in its text, which stands for what an operator finds out by asking the bank.
 */
final class RealBankHistory {
    static final int DAYS = 6;

    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 12, 27);
    private static final Pattern TAG = Pattern.compile("\\b[pr]\\d+\\b");
    private static final String ACCOUNT = "DE89370400440532013000";
    private static final String OTHER_ACCOUNT = "DE07370400440999999900";
    private static final int OPENING = 10_000;
    private static final int CHARGE = 1;

    final List<Line> lines = new ArrayList<>();

    private final Map<String, Part> parts = new HashMap<>();
    private final List<String> references;
    private final String asset;

    enum Layout { CAMT, CAMT_IN_UTC, MT940, MT940_BY_VALUE_DAY, CSV, CSV_BY_VALUE_DAY }

    /** A payment, whose tag begins with p, or the recall of one. The amount is what the account has got or lost. */
    record Part(String tag, int customer, int amount) {
        String recalledTag() {
            return tag.replace('r', 'p');
        }
    }

    /** A line of the account. Only CAMT shows the parts of a batch, and not always their amounts. */
    record Line(int id, int day, int valueDay, List<Part> parts, boolean listsAmounts) {
        int amount() {
            return parts.stream().mapToInt(Part::amount).sum();
        }
    }

    RealBankHistory(final Random random, final String asset, final List<String> references) {
        this.asset = asset;
        this.references = references;
        for (int id = 0; id < 12; id++) {
            final int day = random.nextInt(DAYS);
            final List<Part> paid = new ArrayList<>();
            for (int left = random.nextInt(3) == 0 ? 2 : 1; left > 0; left--) {
                paid.add(part("p" + parts.size(), random.nextInt(references.size()), 10 * random.nextInt(1, 4)));
            }
            final Line line = new Line(id, day, day + random.nextInt(-3, 2), paid, true);
            lines.add(line);
            if (random.nextInt(3) == 0) {
                final int charge = paid.size() > 1 ? CHARGE : 0;
                // A recall gets the value day of its payment.
                lines.add(new Line(100 + id, random.nextInt(day, DAYS), line.valueDay, paid.stream()
                    .map(it -> part(it.tag.replace('p', 'r'), it.customer, -it.amount - charge)).toList(), random.nextBoolean()));
            }
        }
        lines.sort(Comparator.comparingInt(Line::day));
    }

    private Part part(final String tag, final int customer, final int amount) {
        parts.put(tag, new Part(tag, customer, amount));
        return parts.get(tag);
    }

    /** What a booking is: one part, or several if it is the sum of a batch. */
    List<Part> of(final JsonNode booking) {
        return TAG.matcher(booking.path("booking_text").asString()).results().map(tag -> parts.get(tag.group())).toList();
    }

    int stayed(final int customer) {
        return parts.values().stream().filter(it -> it.customer == customer && it.amount > 0)
            .filter(it -> !parts.containsKey(it.tag.replace('p', 'r'))).mapToInt(Part::amount).sum();
    }

    List<Line> between(final int from, final int to) {
        return lines.stream().filter(line -> line.day >= from && line.day <= to).toList();
    }

    /** The recalls that a statement shows with their customers. */
    static Stream<Part> namedRecalls(final Layout layout, final List<Line> shown) {
        final boolean showsParts = layout == Layout.CAMT || layout == Layout.CAMT_IN_UTC;
        return shown.stream().filter(line -> line.amount() < 0 && (showsParts || line.parts.size() == 1))
            .flatMap(line -> line.parts.stream());
    }

    /** A statement of some days. The standard formats have one in another currency beside it. */
    String statement(final Layout layout, final List<Line> shown) {
        final int opening = OPENING + between(0, shown.getFirst().day - 1).stream().mapToInt(Line::amount).sum();
        final int closing = opening + shown.stream().mapToInt(Line::amount).sum();
        final String body = shown.stream().map(line -> text(layout, line)).collect(Collectors.joining("\n"));
        final String balance = "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp><Amt Ccy='" + asset +
            "'>%d</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>" + date(shown.getLast().day) + "</Dt></Dt></Bal>";
        final String own = switch (layout) {
            case CSV -> "Booking date,Amount,Payer,Reference\n" + body;
            case CSV_BY_VALUE_DAY -> "Value date,Amount,Payer,Reference\n" + body;
            case CAMT, CAMT_IN_UTC -> "<Stmt><Acct><Id><IBAN>" + ACCOUNT + "</IBAN></Id><Ccy>" + asset + "</Ccy></Acct>" +
                balance.formatted("OPBD", opening) + balance.formatted("CLBD", closing) + body + "</Stmt>";
            case MT940, MT940_BY_VALUE_DAY -> String.format(Locale.ROOT,
                ":20:1\n:25:COBADEFFXXX/%s\n:60F:C%2$ty%2$tm%2$td%3$s%4$d,\n%5$s\n:62F:C%6$ty%6$tm%6$td%3$s%7$d,\n-\n", ACCOUNT,
                date(shown.getFirst().day - 1), asset, opening, body, date(shown.getLast().day), closing);
        };
        return switch (layout) {
            case CSV, CSV_BY_VALUE_DAY -> own;
            case CAMT, CAMT_IN_UTC ->
                "<Document><BkToCstmrStmt>" + own.replace(asset, "USD") + own + "</BkToCstmrStmt></Document>";
            case MT940, MT940_BY_VALUE_DAY -> own + own.replace(asset, "USD");
        };
    }

    /** The same lines on another account of the exchange. */
    String statementOfOtherAccount(final Layout layout, final List<Line> shown) {
        return statement(layout, shown).replace(ACCOUNT, OTHER_ACCOUNT);
    }

    private String text(final Layout layout, final Line line) {
        final Part first = line.parts.getFirst();
        final boolean isBatch = line.parts.size() > 1;
        final String payer = isBatch ? "" : "Payer" + first.customer;
        final String text =
            isBatch ? "Batch " + line.parts.stream().map(Part::tag).collect(Collectors.joining(" ")) : text(first);
        final String swift = (line.amount() > 0 ? "C" : "D") + Math.abs(line.amount()) + ",NTRFNONREF//B" + line.id +
            "\n:86:166?20" + text + "?32" + payer;
        return switch (layout) {
            case CSV -> date(line.day) + "," + line.amount() + "," + payer + "," + text;
            case CSV_BY_VALUE_DAY -> date(line.valueDay) + "," + line.amount() + "," + payer + "," + text;
            case MT940 -> String.format(":61:%1$ty%1$tm%1$td%2$tm%2$td", date(line.valueDay), date(line.day)) + swift;
            case MT940_BY_VALUE_DAY -> String.format(":61:%1$ty%1$tm%1$td", date(line.valueDay)) + swift;
            case CAMT -> entry(line, "<Dt>" + date(line.day) + "</Dt>");
            // The bank books shortly after its own midnight.
            case CAMT_IN_UTC -> entry(line, "<DtTm>" + date(line.day - 1) + "T23:30:00Z</DtTm>");
        };
    }

    private String entry(final Line line, final String day) {
        final StringBuilder details = new StringBuilder();
        for (final Part part : line.parts) {
            final int charge = line.parts.size() > 1 ? CHARGE : 0;
            final String amounts =
                amount(Math.abs(part.amount + charge)) + "<Chrgs><Rcrd>" + amount(charge) + "</Rcrd></Chrgs>";
            details.append("<TxDtls>%s<RltdPties><%2$s><Nm>Payer%3$d</Nm></%2$s></RltdPties><RmtInf><Ustrd>%4$s</Ustrd></RmtInf>"
                .formatted(line.listsAmounts ? amounts : "", part.amount > 0 ? "Dbtr" : "Cdtr", part.customer, text(part)))
                .append("</TxDtls>");
        }
        return "<Ntry>" + amount(Math.abs(line.amount())) + "<CdtDbtInd>" + (line.amount() > 0 ? "CRDT" : "DBIT") +
            "</CdtDbtInd><Sts>BOOK</Sts><BookgDt>" + day + "</BookgDt><AcctSvcrRef>B" + line.id + "</AcctSvcrRef><NtryDtls>" +
            details + "</NtryDtls></Ntry>";
    }

    private String text(final Part part) {
        return references.get(part.customer) + " " + part.tag;
    }

    private String amount(final int amount) {
        return "<Amt Ccy='" + asset + "'>" + amount + "</Amt>";
    }

    private static LocalDate date(final int day) {
        return FIRST_DAY.plusDays(day);
    }
}
