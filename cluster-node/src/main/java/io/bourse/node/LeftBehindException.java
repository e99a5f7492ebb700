package io.bourse.node;

/** The members have removed the log that follows the end of a backup. Only a new folder can copy them now. */
public final class LeftBehindException extends RuntimeException {
    LeftBehindException() {
        super("the members have removed the log since the previous backup (--log-history): choose a new folder");
    }
}
