package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Refusal;
import io.bourse.schema.ResultCode;

/** The cluster has refused a command about users or custody. Nothing was changed. */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ResultCode code;
    private final Refusal refusal;

    RefusedException(final ResultCode code, final Refusal refusal) {
        super(refusal == Refusal.NOT_OPEN ? "the members have no users yet: start persistence and a gateway of this release"
            : "refused: " + (refusal == null ? code : refusal));
        this.code = code;
        this.refusal = refusal;
    }

    /** The reject of the engine, if {@link #refusal} is null. */
    public ResultCode code() {
        return code;
    }

    /** The reason of the rules of accounts; null if the engine has rejected it. */
    public Refusal refusal() {
        return refusal;
    }
}
