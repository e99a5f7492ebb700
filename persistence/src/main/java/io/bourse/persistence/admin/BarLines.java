package io.bourse.persistence.admin;

import io.bourse.client.Instrument;
import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.query.History.KlineRow;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;

/** Reads and validates the lines of one-minute bars that {@link Export} writes. */
final class BarLines {
    /** The header line of an export of bars. */
    static final String HEADER = "symbol,bar_interval,start,open,high,low,close,volume,quote_volume,trade_count";

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
        .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME).appendOffset("+HH:mm", "Z").toFormatter();

    private final Instrument market;
    private final BufferedReader lines;
    private String symbol;
    private long lineNumber;
    private long lastMs = Long.MIN_VALUE;

    /** @param market converts prices and quantities; the lines may have another symbol */
    BarLines(final Instrument market, final BufferedReader lines) throws IOException {
        this.market = market;
        this.lines = lines;
        lineNumber = 1;
        if (!HEADER.equals(lines.readLine())) {
            throw wrong("expected the header of ./bourse export bars: " + HEADER);
        }
    }

    /**
     * Returns the next bar, or null after the last one.
     *
     * @throws IllegalArgumentException if the line is wrong
     */
    KlineRow next() throws IOException {
        final String line = lines.readLine();
        if (line == null) {
            if (lineNumber == 1) {
                throw wrong("there is no bar after the header");
            }
            return null;
        }
        lineNumber++;
        final String[] fields = line.split(",", -1);
        if (fields.length != HEADER.split(",").length) {
            throw wrong("expected " + HEADER.split(",").length + " fields, found " + fields.length);
        }
        symbol = symbol == null ? fields[0] : symbol;
        if (!symbol.equals(fields[0])) {
            throw wrong("a bar of " + fields[0] + " after those of " + symbol + "; export one market with --market");
        }
        if (!KlineInterval.MINUTE_1.text().equals(fields[1])) {
            throw wrong("a bar of " + fields[1] + "; only bars of 1m can be imported, from which all longer ones are made");
        }
        try {
            final long startMs = startMs(fields[2]);
            return checked(new KlineRow(startMs, KlineInterval.MINUTE_1.plusMs(startMs, 1), market.parsePrice(fields[3]),
                market.parsePrice(fields[4]), market.parsePrice(fields[5]), market.parsePrice(fields[6]),
                market.parseQuantity(fields[7]), market.quote().parseAmount(fields[8]), Long.parseLong(fields[9])));
        } catch (final NumberFormatException | DateTimeException unreadable) {
            throw wrong(unreadable.getMessage());
        }
    }

    /** Number of bars so far. */
    long count() {
        return lineNumber - 1;
    }

    /** An exception for the current line. */
    IllegalArgumentException wrong(final String reason) {
        return new IllegalArgumentException("line " + lineNumber + ": " + reason);
    }

    private KlineRow checked(final KlineRow bar) {
        if (KlineInterval.MINUTE_1.startMs(bar.startMs()) != bar.startMs() || bar.startMs() <= 0) {
            throw wrong("a bar of 1m must start at a full minute after 1970");
        }
        if (bar.startMs() <= lastMs) {
            throw wrong("the bar does not start after the one before it");
        }
        if (bar.lowTicks() <= 0 || bar.lowTicks() > Math.min(bar.openTicks(), bar.closeTicks()) ||
            bar.highTicks() < Math.max(bar.openTicks(), bar.closeTicks())) {
            throw wrong("open and close must be from low to high, and all prices above 0");
        }
        if (bar.volumeLots() <= 0 || bar.quoteVolume() <= 0 || bar.tradeCount() <= 0) {
            throw wrong("volume, quote_volume and trade_count must be above 0; omit bars without trades");
        }
        lastMs = bar.startMs();
        return bar;
    }

    /** Parses a time as PostgreSQL or ISO 8601 writes it. */
    private static long startMs(final String text) {
        return OffsetDateTime.parse(text.replace(' ', 'T'), TIME).toInstant().toEpochMilli();
    }
}
