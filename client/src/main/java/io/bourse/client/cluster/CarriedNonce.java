package io.bourse.client.cluster;

import io.bourse.client.cluster.ClusterUnavailableException.Reason;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.WithNonceEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The nonce of a request that travels with the request's first command, and so needs no trip through the log of its own. Later
 * commands of the request wait for the outcome of the first, and are sent only if the nonce was new. Used by one thread.
 */
public final class CarriedNonce {
    private static final ScopedValue<CarriedNonce> CURRENT = ScopedValue.newInstance();
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int COMMAND = HEADER + WithNonceEncoder.BLOCK_LENGTH;

    private long accountId;
    private long value;
    private long timestampMs;
    private boolean isSet;
    private CompletableFuture<Outcome> first;

    /** The nonce of the request that this thread handles; null outside of {@link #during}. */
    public static CarriedNonce current() {
        return CURRENT.isBound() ? CURRENT.get() : null;
    }

    /** Handles a request. The commands that it sends on this thread depend on the nonce, once that is set. */
    public <T> T during(final Supplier<T> handling) {
        return ScopedValue.where(CURRENT, this).call(handling::get);
    }

    /** Sets the nonce, see {@link ClusterRequests#useNonce}. It replaces an earlier one, and must precede the first command. */
    public void set(final long newAccountId, final long newValue, final long newTimestampMs) {
        if (first != null) {
            throw new IllegalStateException("the request has sent a command already");
        }
        accountId = newAccountId;
        value = newValue;
        timestampMs = newTimestampMs;
        isSet = true;
    }

    /** Whether there is a nonce that has not been sent yet. */
    public boolean isWaiting() {
        return isSet && first == null;
    }

    /** Waits for the first command, and returns whether the engine has refused it because the nonce was used before. */
    public boolean isRefused() {
        return first != null && first.handle((outcome, failure) -> isRefusal(outcome)).join();
    }

    /** Sends the waiting nonce without a command. The caller must not send one before it has the outcome. */
    public CompletableFuture<Outcome> sendAlone(final ClusterRequests requests) {
        isSet = false;
        return requests.useNonce(accountId, value, timestampMs);
    }

    boolean isSet() {
        return isSet;
    }

    CompletableFuture<Outcome> send(
        final RequestQueue queue, final RequestKind kind, final int length, final RequestQueue.Encoder command) {
        if (first == null) {
            first = queue.submit(Outcome.class, kind, COMMAND + length, (buffer, correlationId) -> {
                command.encode(new UnsafeBuffer(buffer, COMMAND, length), correlationId);
                new WithNonceEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .nonceAccountId(accountId).nonce(value).timestampMs(timestampMs);
                buffer.putBytes(HEADER, buffer, COMMAND + HEADER, CommandHeaderEncoder.ENCODED_LENGTH);
            });
            return first;
        }
        final Outcome outcome = first.exceptionally(failure -> null).join();
        if (outcome == null) {
            return CompletableFuture.failedFuture(new ClusterUnavailableException(Reason.NO_LEADER));
        }
        if (outcome.code() == ResultCode.DEADLINE_EXCEEDED) {
            // A late command has not used the nonce, so nothing protects the later ones from a replay.
            return first;
        }
        return isRefusal(outcome) ? first : queue.submit(Outcome.class, kind, length, command);
    }

    private static boolean isRefusal(final Outcome outcome) {
        return outcome != null && outcome.code() == ResultCode.ALREADY_EXECUTED;
    }
}
