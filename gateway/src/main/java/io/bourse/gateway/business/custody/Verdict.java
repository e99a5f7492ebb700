package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Message.Clearance;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.OrNull;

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
        final Map<Long, Clearance> clearances = registry.clearances(withdrawalIds);
        return id -> clearances.containsKey(id) ? of(clearances.get(id)) : ENDED;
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
