package io.bourse.embedded;

import java.math.BigDecimal;
import java.util.List;

/** The best price levels of a book, beginning with the best on each side. */
public record Depth(List<Level> bids, List<Level> asks) {
    /** The quantity of all orders at a price. */
    public record Level(BigDecimal price, BigDecimal quantity) {
    }
}
