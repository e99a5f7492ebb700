package io.bourse.wallet.chain;

import java.util.regex.Pattern;

/** Why the wallet cannot go on with a network at present. The message is for the operator and has no secret. */
public class Problem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The message says what is wrong and, if waiting does not help, what to do. */
    public Problem(final String message) {
        super(message, null, false, false);
    }

    /** Whether the request itself was refused, and has not only met an outage or a limit of the rate. */
    public boolean isDenied() {
        return false;
    }

    /** The exchange may or may not have done what was asked. */
    public static final class Unanswered extends Problem {
        private static final long serialVersionUID = 1L;

        public Unanswered(final String message) {
            super(message);
        }
    }

    /** The node has given a block, but not its trace. */
    public static final class Untraced extends Problem {
        private static final long serialVersionUID = 1L;

        private final boolean isDenied;

        public Untraced(final Problem cause) {
            super(cause.getMessage());
            isDenied = cause.isDenied();
        }

        @Override
        public boolean isDenied() {
            return isDenied;
        }
    }

    /** A node or the exchange has answered, and has not done what was asked. */
    public static final class Refused extends Problem {
        private static final long serialVersionUID = 1L;
        private static final Pattern THROTTLED = Pattern.compile("(?i)^(-32005|429) |rate.limit|too many requests");
        private static final Pattern OUTBID =
            Pattern.compile("(?i)mempool-conflict|rejecting replacement|replacement.*underpriced");

        private final String code;

        /** With the code of the response. */
        public Refused(final String code, final String message) {
            super(message);
            this.code = code;
        }

        /** The code of the response. */
        public String code() {
            return code;
        }

        @Override
        public boolean isDenied() {
            return !isThrottled();
        }

        /** Whether the node keeps another transaction with the same nonce or coin instead. */
        public boolean isOutbid() {
            return OUTBID.matcher(getMessage()).find();
        }

        /** Whether the node has only limited the rate of requests, which says nothing about this one. */
        public boolean isThrottled() {
            return THROTTLED.matcher(code + " " + getMessage()).find();
        }
    }
}
