package io.bourse.gateway.business.bank;

import io.bourse.client.Asset;
import io.bourse.gateway.business.sheets.Source;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the statements of an upload. Those that continue each other in one file become one. All others are stored one by one,
 * so that a copy finds the bookings of its original.
 */
final class Statements {
    private static final int COUNT_MAX = 1_000;

    private final List<Statement> all = new ArrayList<>();
    private final Set<String> skippedCurrencies = new TreeSet<>();
    private final Asset asset;
    private boolean isFirstOfFile;
    private long entryCount;

    Statements(final Asset asset) {
        this.asset = asset;
    }

    void beginFile() {
        isFirstOfFile = true;
    }

    void add(final Statement next) {
        if (next.entries().isEmpty() && next.days().isEmpty()) {
            return;
        }
        entryCount += next.entries().size();
        Statement.requireCount(entryCount);
        if (!isFirstOfFile && all.getLast().isContinuedBy(next)) {
            all.getLast().append(next);
        } else if (all.size() < COUNT_MAX) {
            all.add(next);
        } else {
            throw new IllegalArgumentException("it has more than " + COUNT_MAX + " separate statements: export fewer days");
        }
        isFirstOfFile = false;
    }

    /** Returns whether a part of a file is in another currency, and notes that. */
    boolean skips(final String currency) {
        final boolean isOther = currency != null && !currency.isEmpty() && !asset.symbol().equals(currency);
        if (isOther) {
            skippedCurrencies.add(currency.replaceAll("\\p{C}", " "));
        }
        return isOther;
    }

    /** Returns the statements. It tells which currencies were left out, and refuses an upload that has only those. */
    List<Statement> finish(final Source source) {
        final String currencies = String.join(", ", skippedCurrencies);
        if (!currencies.isEmpty() && all.isEmpty()) {
            throw new IllegalArgumentException("the amount is in " + currencies + ", not in " + asset.symbol());
        }
        if (!currencies.isEmpty()) {
            source.print("The statements in " + currencies + " were skipped. Read the file again for that asset.");
        }
        return all;
    }
}
