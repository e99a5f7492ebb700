package io.bourse.gateway.transport.identity;

/** Who may send a request. */
public enum Access {
    /** Everybody. */
    PUBLIC,
    /** A user, to read own data. */
    READ,
    /** A user, to trade. */
    TRADE,
    /** A user, to move money. */
    WITHDRAW,
    /** A user who has recently logged in. API keys are refused. */
    LOGIN,
    /** An operator of any role, to read. */
    INSPECT,
    /** An operator, or a custodian with a key that an operator has made. */
    CUSTODY,
    /** An operator, or a provider of identity checks with a key that an operator has made. */
    VERIFY,
    /** An operator. */
    OPERATE,
    /** A feeder of index prices. */
    INDEX
}
