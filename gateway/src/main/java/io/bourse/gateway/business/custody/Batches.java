package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Clearance;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.bank.Payer;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.ResultCode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The batches in which withdrawals go to a bank. All methods ask the cluster. */
public final class Batches {
    private static final int EXPLAINED_MAX = 20;

    private final Registry registry;
    private final Custody custody;

    /** An open bank withdrawal. The fault is null if a bank would accept it. */
    public record Item(Row.Payout payout, PaymentFile.Payment payment, Clearance clearance, PaymentFile.Fault fault) {
        public Verdict verdict() {
            return fault == null ? Verdict.of(clearance) : Verdict.of(clearance).with(fault);
        }

        public boolean mayPay() {
            return verdict().mayPay();
        }

        /** A sentence for one that may not be paid. */
        private String explanation() {
            return "Withdrawal " + payout.withdrawalId() + " is held, because " +
                (clearance.holds().isEmpty() ? fault.text() : clearance.holds().getFirst().text()) + ".";
        }
    }

    public Batches(final Registry registry, final Custody custody) {
        this.registry = registry;
        this.custody = custody;
    }

    public Payer payer(final Asset asset) {
        return Payer.of(registry, asset);
    }

    /** The open withdrawals of a batch, or of {@link Row.Payout#NO_BATCH}. */
    public List<Item> items(final Asset asset, final String batch) {
        return items(asset, registry.list(Row.Payout.class, Index.BANK_PAYOUT.path(asset.symbol(), batch)));
    }

    /** Those of the bank withdrawals of an asset that are still open. */
    public List<Item> items(final Asset asset, final List<Row.Payout> payouts) {
        if (payouts.isEmpty()) {
            return List.of();
        }
        final Payer payer = payer(asset);
        final Map<Long, Clearance> clearances =
            Verdict.clearances(registry, payouts.stream().map(Row.Payout::withdrawalId).toList());
        return payouts.stream().filter(it -> clearances.containsKey(it.withdrawalId())).map(it -> {
            final PaymentFile.Payment payment = new PaymentFile.Payment(Long.toString(it.withdrawalId()), it.memo(), it.address(),
                new BigDecimal(asset.amountText(it.amount() - it.fee())));
            return new Item(it, payment, clearances.get(it.withdrawalId()), payer.fault(payment).orElse(null));
        }).toList();
    }

    /**
     * Moves the withdrawals that a bank can pay into a batch, unless the batch is open already.
     *
     * @param check is given the waiting withdrawals before anything changes, and may throw
     * @return those of the waiting withdrawals that are held
     */
    public List<Item> export(final Asset asset, final String batch, final Consumer<List<Item>> check) {
        final List<Item> waiting = items(asset, Row.Payout.NO_BATCH);
        final List<Item> due = waiting.stream().filter(Item::mayPay).limit(Row.Payout.PER_BATCH_MAX).toList();
        final List<Item> held = waiting.stream().filter(it -> !it.mayPay()).limit(Row.Payout.PER_BATCH_MAX).toList();
        if (registry.list(Row.Payout.class, Index.BANK_PAYOUT.path(asset.symbol(), batch), null, 1).isEmpty()) {
            check.accept(Stream.concat(due.stream(), held.stream()).toList());
        }
        final List<Long> ids = due.stream().map(it -> it.payout.withdrawalId()).toList();
        Refusals.explain(Refusal.NOT_DUE,
            () -> TradingCode.INVALID_STATE.error("Withdrawals are paused after a restore. Compare them with the bank."),
            () -> registry.execute(new Command.ExportBatch(asset.assetId(), batch, ids)));
        return held;
    }

    /**
     * The payments that a file may have. If there is none, the error says why. A batch of an earlier release can have a payment
     * that no bank accepts. That is an error too, because nothing would keep it from being settled with the others.
     */
    public static List<PaymentFile.Payment> payable(final List<Item> items) {
        final List<Item> unfit = items.stream().filter(it -> it.payout.slot() != null && it.clearance.mayPay() && !it.mayPay())
            .toList();
        if (!unfit.isEmpty()) {
            throw AccountCode.NOT_EXPORTABLE.error(
                sentences("Mend or reject these withdrawals, and save the batch again.", unfit.stream().map(Item::explanation)));
        }
        if (items.stream().noneMatch(Item::mayPay)) {
            throw AccountCode.NOT_EXPORTABLE.error(
                sentences("There is no withdrawal to pay.", items.stream().map(Item::explanation)));
        }
        return items.stream().filter(Item::mayPay).map(Item::payment).toList();
    }

    /** Settles all these withdrawals or none. A repeat changes nothing, and succeeds. */
    public void settle(final Asset asset, final String batch, final List<Long> ids, final String transactionId) {
        try {
            registry.execute(new Command.SettleBatch(asset.assetId(), batch, ids, transactionId));
        } catch (final RefusedException refused) {
            if (refused.refusal() == null && refused.code() != ResultCode.UNKNOWN_WITHDRAWAL) {
                throw refused;
            }
            final Map<Long, Row.Payout> stored = custody.history().payoutsById(ids);
            final List<Row.Payout> ofBatch = stored.values().stream()
                .filter(it -> it.isByBank() && it.asset().equals(asset.symbol()) && batch.equals(it.slot())).toList();
            if (ofBatch.stream().filter(it -> it.status() == PaymentState.SETTLED).count() < ids.size()) {
                throw changed(ids, ofBatch.stream().collect(Collectors.toMap(Row.Payout::withdrawalId, Row.Payout::status)));
            }
        }
    }

    private RequestError changed(final List<Long> ids, final Map<Long, PaymentState> states) {
        final Map<Long, Clearance> clearances = Verdict.clearances(registry, ids);
        return AccountCode.BATCH_CHANGED.error(sentences("This request has settled nothing.", ids.stream().flatMap(id ->
            obstacle(states.get(id), clearances.get(id)).map(text -> "Withdrawal " + id + " " + text + ".").stream())));
    }

    private static Optional<String> obstacle(final PaymentState state, final Clearance clearance) {
        if (state == null) {
            return Optional.of("is not in this batch");
        }
        if (clearance == null) {
            return Optional.of(state == PaymentState.SETTLED ? "was settled before" : "has ended");
        }
        return clearance.holds().stream().filter(_ -> !clearance.maySettle()).findFirst().map(Hold::text)
            .map(text -> "is held, because " + text);
    }

    private static String sentences(final String first, final Stream<String> others) {
        return Stream.concat(Stream.of(first), others.limit(EXPLAINED_MAX)).collect(Collectors.joining(" "));
    }
}
