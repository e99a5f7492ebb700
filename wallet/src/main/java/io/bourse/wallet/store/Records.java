package io.bourse.wallet.store;

/** The SQLite file of a network, and the views of it. */
public record Records(Sql sql, Holdings holdings, Payments payments) implements AutoCloseable {
    /** @param confirmations the depth at which a block is final */
    public Records(final Sql sql, final int confirmations) {
        this(sql, new Holdings(sql, confirmations), new Payments(sql));
    }

    @Override
    public void close() {
        sql.close();
    }
}
