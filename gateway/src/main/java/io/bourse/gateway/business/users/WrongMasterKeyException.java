package io.bourse.gateway.business.users;

/** The key file lacks a master key with which the exchange's secrets are encrypted. The message may be shown to anybody. */
public final class WrongMasterKeyException extends IllegalStateException {
    /** The beginning of every message. */
    public static final String CAUSE = "The secrets of the exchange are encrypted with another master key.";

    WrongMasterKeyException(final String detail) {
        super(CAUSE + " " + detail + " Put the present key in place of --master-key-file. After a restore, append the files " +
            "that rotations have retired to it.");
    }
}
