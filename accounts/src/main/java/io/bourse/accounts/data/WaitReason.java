package io.bourse.accounts.data;

/** Why a wallet has not ended a withdrawal yet. The names are part of the API and the log. */
public enum WaitReason {
    APPROVAL("It needs the approval of two operators."),
    PAUSED("The network is paused, or withdrawals are paused after a restore."),
    NETWORK_CLOSED("The network is closed."),
    ASSET_CLOSED("Its asset is closed on this network."),
    FROZEN("The user is blocked."),
    DAILY_LIMIT("It would exceed the wallet's limit per_day."),
    FUNDS("The hot wallet is short of the asset or of coins for fees."),
    MOVING_COINS("The wallet has the coins, but they are being swept, consolidated or confirmed."),
    QUEUE("Too many earlier payments are not mined yet."),
    NODE("The node has rejected it."),
    EXCHANGE("The exchange has rejected the wallet's request for it."),
    MINING("Its transaction is not mined yet."),
    FEE_LIMIT("Its transaction is not mined, and its fee cannot be raised."),
    CONFIRMATIONS("Its transaction needs more confirmations."),
    EVIDENCE("The chain does not show yet whether it was paid.");

    private final String text;

    WaitReason(final String text) {
        this.text = text;
    }

    /** A sentence for the operator. */
    public String text() {
        return text;
    }
}
