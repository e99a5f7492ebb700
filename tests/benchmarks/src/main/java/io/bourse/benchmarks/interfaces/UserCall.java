package io.bourse.benchmarks.interfaces;

import java.util.Locale;

/** What {@code ./bourse bench interfaces} times. */
enum UserCall {
    BINARY(Kind.ORDERS), FIX(Kind.ORDERS), REST(Kind.ORDERS), BINANCE(Kind.ORDERS), WEBSOCKET(Kind.ORDERS),
    DEPTH(Kind.READS), TRADES(Kind.READS), TICKERS(Kind.READS), CANDLES(Kind.READS), BALANCES(Kind.READS), HISTORY(Kind.READS),
    FANOUT(Kind.BROADCAST), FEED(Kind.EVENTS), EXPORT(Kind.ROWS), STATUS(Kind.COMMANDS);

    /** What a rate counts, and what it is compared with. */
    enum Kind {
        ORDERS("orders and cancels until stored", "the binary protocol"),
        READS("responses", "bare Netty"),
        BROADCAST("messages to " + Fanout.READERS + " readers", "bare Netty"),
        EVENTS("events", "bare Netty"),
        ROWS("rows", "COPY"),
        COMMANDS("commands", "status --help");

        final String unit;
        final String reference;

        Kind(final String unit, final String reference) {
            this.unit = unit;
            this.reference = reference;
        }
    }

    final Kind kind;

    UserCall(final Kind kind) {
        this.kind = kind;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
