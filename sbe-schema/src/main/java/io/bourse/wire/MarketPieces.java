package io.bourse.wire;

/** The values on which the senders of QueryMarketPiece and the members agree. */
public final class MarketPieces {
    /** The key with which each part begins. */
    public static final long FIRST_KEY = Long.MIN_VALUE;
    /** Marks a RequestMarketSnapshot that is meant only for rules without pieces. It is "NOPIECES" in ASCII. */
    public static final long ONLY_WITHOUT_PIECES = 0x4E4F_5049_4543_4553L;

    private MarketPieces() {
    }
}
