package io.bourse.index;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;

/** Finds the faults of a source that only its earlier responses reveal. Not thread-safe. */
final class SourceHistory {
    private static final Logger LOGGER = LoggerFactory.getLogger(SourceHistory.class);

    private final PriceSource source;
    private String firstSymbol;
    /** The present price, with the time at which it first appeared. */
    private PriceSource.Quotation lastChange;

    SourceHistory(final PriceSource source) {
        this.source = source;
    }

    /** @throws IOException if the quotation must not be reported */
    void add(final String symbol, final PriceSource.Quotation quotation) throws IOException {
        firstSymbol = firstSymbol == null ? symbol : firstSymbol;
        if (!symbol.equals(firstSymbol)) {
            throw PriceSource.anotherPair();
        }
        if (lastChange == null || lastChange.price().compareTo(quotation.price()) != 0) {
            warnOfJump(quotation.price());
            lastChange = quotation;
        }
        final Instant frozen = lastChange.time().plusSeconds(source.frozenAfterSeconds());
        if (quotation.time().isAfter(frozen)) {
            throw new IOException("its price has not changed for " + source.frozenAfterSeconds() + " s, as if the pair were " +
                "delisted; for a quiet pair, read a bid or an ask, or raise frozen_after_seconds");
        }
    }

    /** The price is sent anyway, because only the members see whether the other sources confirm it. */
    private void warnOfJump(final BigDecimal price) {
        final BigDecimal last = lastChange == null ? price : lastChange.price();
        if (price.subtract(last).abs().compareTo(last.movePointLeft(1)) > 0) {
            LOGGER.warn("{} has jumped by more than 10 %, from {} to {}", source, last.toPlainString(), price.toPlainString());
        }
    }
}
