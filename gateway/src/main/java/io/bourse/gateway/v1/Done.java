package io.bourse.gateway.v1;

/** An answer that only says what was done. */
record Done(String status) {
    /** The same with the user whom it concerns. */
    record ForUser(String status, String userId) {
    }

    /** The same with the number of the user's orders or keys that it concerns. */
    record Counted(String status, String userId, long count) {
    }
}
