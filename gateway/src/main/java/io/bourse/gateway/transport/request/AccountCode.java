package io.bourse.gateway.transport.request;

import static io.bourse.gateway.transport.request.WireCodes.http;

/** A request breaks a rule of users, credentials or payments. */
public enum AccountCode implements ErrorCode {
    ACCOUNT_BLOCKED(http(409).binance(-2010, WireCodes.DISABLED)),
    ADDRESS_TOO_NEW(http(409).binance(-4035)),
    APPROVAL_NEEDED(http(409)),
    BAD_ADDRESS(http(400).binance(-4007)),
    BAD_DIRECTION(http(400)),
    BAD_FILE(http(400)),
    BAD_IDEMPOTENCY_KEY(http(400)),
    BAD_MAIL_ADDRESS(http(400)),
    BAD_MEMO(http(400)),
    BAD_NAME(http(400)),
    BAD_PASSWORD(http(400)),
    BAD_PUBLIC_KEY(http(400)),
    BAD_REASON(http(400)),
    BAD_USERNAME(http(400)),
    BATCH_CHANGED(http(409)),
    CODE_NEEDED(http(400)),
    COMMON_PASSWORD(http(400)),
    DAILY_LIMIT(http(422)),
    FEE_CHANGED(http(409)),
    INVALID_OUTCOME(http(400)),
    MAIL_OFF(http(409)),
    BOOKING_CLOSED(http(409)),
    BOOKING_HELD(http(409)),
    STALE_STATEMENT(http(409)),
    UNKNOWN_BOOKING(http(404)),
    NOT_CANCELLABLE(http(409)),
    NOT_ERASABLE(http(409)),
    NOT_EXPORTABLE(http(409)),
    NO_ADDRESS(http(409)),
    NO_APPROVAL_NEEDED(http(409)),
    NO_BANK(http(404)),
    NO_MAIL_ADDRESS(http(404)),
    NO_RESERVES(http(404)),
    NO_USERNAME(http(409)),
    OTHER_TRANSACTION(http(409)),
    REJECTION_WAITS(http(409)),
    PASSKEY_KNOWN(http(409)),
    PASSWORD_NEEDED(http(400)),
    TOO_MANY_ADDRESSES(http(409)),
    TOO_MANY_KEYS(http(409)),
    TOO_MANY_PASSKEYS(http(409)),
    UNKNOWN_ADDRESS(http(404).binance(-4035)),
    UNKNOWN_KEY(http(404)),
    UNKNOWN_LEVEL(http(404)),
    UNKNOWN_NETWORK(http(404).binance(-4018)),
    UNKNOWN_PASSKEY(http(404)),
    UNKNOWN_PROPOSAL(http(404)),
    UNKNOWN_SCOPE(http(400)),
    UNKNOWN_SESSION(http(404)),
    UNKNOWN_SUB_ACCOUNT(http(404)),
    UNKNOWN_USER(http(404)),
    USERNAME_TAKEN(http(409)),
    WRONG_CODE(http(400));

    private final WireCodes wireCodes;

    AccountCode(final WireCodes wireCodes) {
        this.wireCodes = wireCodes;
    }

    @Override
    public WireCodes wireCodes() {
        return wireCodes;
    }
}
