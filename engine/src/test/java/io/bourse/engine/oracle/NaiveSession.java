package io.bourse.engine.oracle;

/** A client session of the oracle. */
final class NaiveSession {
    long accountId;
    long id;
    long lastRequest;
    long usedNs;
    /** The gateway id, or 0 if the client is disconnected. */
    int gateway;
    long epoch;
}
