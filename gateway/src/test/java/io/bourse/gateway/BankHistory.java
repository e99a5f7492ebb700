package io.bourse.gateway;

import tools.jackson.databind.JsonNode;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Pattern;

/** A random history of a bank account, with many equal payments, and its statements in several layouts. */
final class BankHistory {
    static final int DAYS = 5;
    static final int OPENING = 1_000;
    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 12, 29);
    private static final Pattern HINT = Pattern.compile("k\\d(of\\d)?");

    final List<Move> moves = new ArrayList<>();
    private final String asset;

    enum Layout { WITH_IDS, GERMAN, WITHOUT_PAYERS, WITHOUT_REFERENCES, CAMT, MT940 }

    /** The hint in its text stands for what an operator finds out by asking: its customer, and the day of what it returns. */
    record Move(int id, int day, int amount, int customer, String hint, String payer, String reference, Move returned) {
        String kind() {
            return FIRST_DAY.plusDays(day) + " " + amount + " " + hint;
        }
    }

    BankHistory(final Random random, final String asset, final List<String> references) {
        this.asset = asset;
        for (int id = 0; id < 24; id++) {
            final int customer = random.nextInt(references.size());
            final Move paid = new Move(id, random.nextInt(DAYS), 10 * random.nextInt(1, 3), customer, "k" + customer,
                "Jörg Payer" + customer, random.nextInt(3) > 0 ? references.get(customer) : "", null);
            moves.add(paid);
            if (random.nextInt(5) == 0) {
                moves.add(new Move(100 + id, random.nextInt(paid.day, DAYS), -paid.amount, customer, paid.hint + "of" + paid.day,
                    random.nextBoolean() ? paid.payer : "", random.nextBoolean() ? paid.reference : "", paid));
            }
        }
        moves.add(new Move(200, random.nextInt(DAYS), -10, -1, "k9", "Landlord", "", null));
        moves.sort(Comparator.comparingInt(Move::day));
    }

    /** The moves that a booking may be, which differ in nothing that matters. */
    List<Move> of(final JsonNode booking) {
        return moves.stream().filter(move -> move.kind().equals(kind(booking))).toList();
    }

    static String kind(final JsonNode booking) {
        return booking.path("booking_day").asString() + " " + booking.path("quantity").asString() + " " +
            HINT.matcher(booking.path("booking_text").asString()).results().findFirst().orElseThrow().group();
    }

    List<Move> between(final int from, final int to) {
        return moves.stream().filter(move -> move.day >= from && move.day <= to).toList();
    }

    String statement(final Layout layout, final List<Move> shown) {
        final int opening = OPENING + between(0, shown.getFirst().day - 1).stream().mapToInt(Move::amount).sum();
        final List<String> lines = new ArrayList<>();
        int balance = opening;
        for (final Move move : shown) {
            balance += move.amount;
            lines.add(line(layout, move, balance));
        }
        final String body = String.join("\n", layout == Layout.GERMAN ? lines.reversed() : lines);
        final String bal = "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp><Amt Ccy='" + asset +
            "'>%d</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2025-01-02</Dt></Dt></Bal>";
        return switch (layout) {
            case WITH_IDS -> "ID,Date,Amount,Payer,Reference,Balance\n" + body;
            case GERMAN -> "Buchungstag;Betrag;Soll/Haben;Auftraggeber;Verwendungszweck;Kundenreferenz\n" + body;
            case WITHOUT_PAYERS -> "Booking date,Amount,Text\n" + body;
            case WITHOUT_REFERENCES -> "Booking date,Amount,Name,Message\n" + body;
            case CAMT -> "<Document><BkToCstmrStmt><Stmt><Acct/>" + bal.formatted("OPBD", opening) +
                bal.formatted("CLBD", balance) + body + "</Stmt></BkToCstmrStmt></Document>";
            case MT940 -> ":20:1\n:25:1\n:60F:C241228%s%d,\n%s\n:62F:C250102%s%d,\n-"
                .formatted(asset, opening, body, asset, balance);
        };
    }

    private String line(final Layout layout, final Move it, final int balance) {
        final String form = switch (layout) {
            case WITH_IDS -> "T-%1$d,%2$tF,%3$d.00,%5$s,%6$s %7$s,%8$d";
            case GERMAN -> "%2$td.%2$tm.%2$tY;%4$d,00;" + (it.amount > 0 ? "H" : "S") + ";%5$S;SVWZ+%6$s;%7$s";
            case WITHOUT_PAYERS -> "%2$tF,%3$d,Transfer %7$s %6$s";
            case WITHOUT_REFERENCES -> "%2$tF,%3$d,%5$s,%6$s";
            case CAMT -> ("<Ntry><Amt Ccy='" + asset + "'>%4$d</Amt><CdtDbtInd>" + (it.amount > 0 ? "CRDT" : "DBIT") +
                "</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>%2$tF</Dt></BookgDt><AcctSvcrRef>C%1$d</AcctSvcrRef><NtryDtls><TxDtls>" +
                "<RltdPties><WHO><Nm>%5$s</Nm></WHO></RltdPties><RmtInf><Ustrd>%7$s %6$s</Ustrd></RmtInf></TxDtls></NtryDtls>" +
                "</Ntry>").replace("WHO", it.amount > 0 ? "Dbtr" : "Cdtr");
            case MT940 ->
                ":61:241231%2$tm%2$td" + (it.amount > 0 ? "C" : "D") + "%4$d,NTRFNONREF\n:86:166?20%6$s \n?21%7$s?32%5$s";
        };
        return String.format(Locale.ROOT, form, it.id, FIRST_DAY.plusDays(it.day), it.amount, Math.abs(it.amount),
            layout == Layout.MT940 ? it.payer.replace("ö", "oe") : it.payer, it.hint, it.reference, balance);
    }
}
