package io.bourse.gateway.transport.request;

import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.ClusterUnavailableException;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.RequestDeadline;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.WrongMasterKeyException;
import io.bourse.marketdata.MarketDataException;
import io.bourse.schema.ResultCode;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Converts exceptions and result codes of the engine to the errors that clients receive. */
public final class RequestErrors {
    /** Detail of OUTCOME_UNKNOWN: the exchange's time in ms after which the request is no longer executed. */
    public static final String DEADLINE = "deadline";
    /** Detail of UNKNOWN_ORDER: the exchange's time in ms at which the order was looked up. */
    public static final String AS_OF = "as_of";

    private RequestErrors() {
    }

    /** Converts an exception; an unexpected one becomes INTERNAL without details. */
    public static RequestError of(final Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return switch (cause) {
            case final RequestError error -> error;
            case final ClusterUnavailableException unavailable -> of(unavailable);
            case final RefusedException refused -> refused.refusal() == null ? of(refused.code())
                : Refusals.of(refused.refusal());
            case final WrongMasterKeyException wrong -> ServerCode.NOT_READY.error(wrong.getMessage());
            case final TimeoutException ignored -> ServerCode.OUTCOME_UNKNOWN.error(
                "There was no response in time; the request may have been carried out.");
            case final MarketDataException ignored -> ServerCode.MARKET_DATA_UNAVAILABLE.error(
                "The public data cannot be read at this moment.");
            default -> unexpected(cause);
        };
    }

    /** Converts a reject of the engine. */
    public static RequestError of(final ResultCode code) {
        return switch (code) {
            case STORAGE_LOW ->
                ServerCode.STORAGE_LOW.error("The exchange is short of storage and takes no new orders now; cancels go on.");
            case OK, NULL_VAL -> TradingCode.SBE_UNKNOWN.error("The engine rejected the request: " + code + ".");
            default -> TradingCode.valueOf(code.name()).ofEngine();
        };
    }

    private static RequestError unexpected(final Throwable cause) {
        return isOfDatabase(cause) ?
            ServerCode.DATABASE_UNAVAILABLE.error("PostgreSQL cannot be read at this moment.") :
            ServerCode.INTERNAL.error("Internal error; see the gateway log.");
    }

    private static boolean isOfDatabase(final Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException) {
                return true;
            }
        }
        return false;
    }

    /**
     * Checks that the cluster has executed a command.
     *
     * @throws RequestError if the command was rejected
     */
    public static void requireOk(final ResultCode code) {
        if (code != ResultCode.OK) {
            throw of(code);
        }
    }

    /**
     * Waits for the outcome of a command, at most until its deadline.
     *
     * @throws RequestError if the command was rejected
     * @throws CompletionException if there is no outcome
     */
    public static Outcome awaitOk(final CompletableFuture<Outcome> command) {
        final Outcome outcome = command.join();
        requireOk(outcome.code());
        return outcome;
    }

    private static RequestError of(final ClusterUnavailableException unavailable) {
        return switch (unavailable.reason()) {
            case BUSY -> ServerCode.BUSY.error("The gateway is busy; nothing was sent.");
            case NO_LEADER -> ServerCode.NO_LEADER.error(
                "The cluster has no leader that can take this request now; nothing was done.");
            case OUTCOME_UNKNOWN -> outcomeUnknown(unavailable.deadlineNs());
        };
    }

    /** Converts the failure of a request. If it has timed out, the error names the deadline of the commands that it has sent. */
    public static RequestError of(final Throwable thrown, final RequestDeadline deadline) {
        return thrown instanceof TimeoutException ? outcomeUnknown(deadline.sentNs()) : of(thrown);
    }

    private static RequestError outcomeUnknown(final long deadlineNs) {
        final String reason = "The outcome did not arrive in time; the request may have been carried out.";
        if (deadlineNs == RequestDeadline.NONE) {
            return ServerCode.OUTCOME_UNKNOWN.error(reason);
        }
        final long deadlineMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs);
        return ServerCode.OUTCOME_UNKNOWN.error(reason + " It is not executed after the deadline " + deadlineMs + ".")
            .with(Map.of(DEADLINE, deadlineMs));
    }

    /** The error of a lookup that has found no order. It is final for requests whose deadline lies before its time. */
    public static RequestError asOf(final RequestError unknownOrder, final OrderPage lookup) {
        return unknownOrder.with(Map.of(AS_OF, TimeUnit.NANOSECONDS.toMillis(lookup.timestampNs())));
    }
}
