package io.bourse.engine;

/** An asset in which balances are held. Ids are 1, 2, 3 ... */
public final class Asset {
    long symbol0;
    long symbol1;
    /** The sum of the available and locked balances of all accounts. It is derived, so that a query need not visit them. */
    long accountsTotal;
    long feesCollected;
    long depositsTotal;
    long withdrawalsTotal;
    int assetId;
    int decimals;

    Asset() {
    }

    /** First word of the packed symbol. */
    public long symbol0() {
        return symbol0;
    }

    /** Second word of the packed symbol. */
    public long symbol1() {
        return symbol1;
    }

    /** Id of the asset: 1, 2, 3 ... */
    public int assetId() {
        return assetId;
    }

    /** Number of decimals, 0 to 18: a minor unit is 10^-decimals. */
    public int decimals() {
        return decimals;
    }

    /** The symbol as text. It allocates. */
    public String symbol() {
        return PackedText.unpack(symbol0, symbol1);
    }
}
