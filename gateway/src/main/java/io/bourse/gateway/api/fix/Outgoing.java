package io.bourse.gateway.api.fix;

/** A message for a client. Its fields are those of the body, and the {@link Outbox} adds the header. */
final class Outgoing extends Fields {
    /** Those of a fill. */
    private static final int USUAL_FIELD_COUNT = 24;

    /** PossResend. */
    boolean mayBeResent;
    /** PossDupFlag. */
    boolean mayBeDuplicate;
    private final String type;

    Outgoing(final String type) {
        super(USUAL_FIELD_COUNT);
        this.type = type;
    }

    /** MsgType. */
    String type() {
        return type;
    }
}
