package io.bourse.gateway.api.rest;

/** A response that only says what was done. */
public record Done(String status) {
    /** The same with the user whom it concerns. */
    public record ForUser(String status, String userId) {
    }

    /** The same with the number of the user's orders or keys that it concerns. */
    record Counted(String status, String userId, long count) {
    }
}
