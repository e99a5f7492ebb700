package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Message.Clearance;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.schema.ResultCode;

import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** What the members allow for a withdrawal, as every list shows it. */
public record Verdict(@OrNull String holdReason, boolean mayApprove, boolean mayPay, boolean maySettle, boolean mayRecord) {
    private static final Verdict ENDED = new Verdict(null, false, false, false, false);

    /** Asks the cluster. */
    public static Verdict of(final Registry registry, final long withdrawalId) {
        return ofAll(registry, List.of(withdrawalId)).apply(withdrawalId);
    }

    /** Asks the cluster. Nothing may be done with a withdrawal that has ended meanwhile. */
    public static LongFunction<Verdict> ofAll(final Registry registry, final List<Long> withdrawalIds) {
        final Map<Long, Clearance> clearances = clearances(registry, withdrawalIds);
        return id -> clearances.containsKey(id) ? of(clearances.get(id)) : ENDED;
    }

    /** What may be done with those of the withdrawals that are pending, by their ids. */
    public static Map<Long, Clearance> clearances(final Registry registry, final List<Long> withdrawalIds) {
        try {
            return registry.clearances(withdrawalIds);
        } catch (final RefusedException refused) {
            throw refused.code() != ResultCode.MALFORMED ? refused
                : ServerCode.NOT_READY.error("The leader cannot say which withdrawals may be paid. Upgrade the members first.");
        }
    }

    /** Two operators are asked only for what one may not do. */
    static Verdict of(final Clearance it) {
        return new Verdict(it.holds().isEmpty() ? null : it.holds().getFirst().name(), it.mayApprove(), it.mayPay(),
            it.maySettle(), it.mayRecord() && !it.maySettle());
    }

    /** The same for a withdrawal that no bank would pay. */
    Verdict with(final PaymentFile.Fault fault) {
        return new Verdict(holdReason == null ? fault.name() : holdReason, mayApprove, false, maySettle, mayRecord);
    }
}
