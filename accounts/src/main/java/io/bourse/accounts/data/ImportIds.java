package io.bourse.accounts.data;

import java.util.UUID;

/** The idempotency ids of the imports of one balance. An attempt is counted from 0, and the next one follows its undoing. */
public final class ImportIds {
    private ImportIds() {
    }

    /** The id of the deposit. */
    public static UUID ofCredit(final UUID firstId, final int attempt) {
        return new UUID(firstId.getMostSignificantBits(), firstId.getLeastSignificantBits() + 2L * attempt);
    }

    /** The id of the debit that takes it back. */
    public static UUID ofUndo(final UUID firstId, final int attempt) {
        return new UUID(firstId.getMostSignificantBits(), firstId.getLeastSignificantBits() + 2L * attempt + 1);
    }
}
