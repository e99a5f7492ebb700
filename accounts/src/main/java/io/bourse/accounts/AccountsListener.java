package io.bourse.accounts;

/** Receives the changes of rows, before the engine's listener receives the result of their command. */
@FunctionalInterface
public interface AccountsListener {
    /**
     * A row was added, replaced or removed.
     *
     * @param row encoded, see {@link io.bourse.accounts.data.Codec}; it must not be changed
     */
    void onRow(byte[] row, boolean isRemoved);
}
