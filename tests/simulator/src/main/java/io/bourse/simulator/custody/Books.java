package io.bourse.simulator.custody;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.schema.RowChangedDecoder;
import io.bourse.simulator.host.Trace;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.RowEvents;
import org.agrona.DirectBuffer;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The deposits, withdrawals and statements that the members have published. It also stands in for their history. */
final class Books {
    /** The decimals of every asset at the exchange. */
    static final int DECIMALS = 8;

    /** By network and number. */
    final Map<Long, Row.DepositAddress> addresses = new TreeMap<>();
    final Map<String, Row.Statement> statements = new TreeMap<>();
    final Map<Long, Row.Payout> bankPayouts = new TreeMap<>();
    private final Map<Long, Row.Payout> payouts = new TreeMap<>();
    private final Map<String, Row.Deposit> deposits = new TreeMap<>();
    private final Set<Long> forgotten = new HashSet<>();
    private final EventPacketReader packet = new EventPacketReader();
    private final RowEvents rows = new RowEvents();
    private final Trace trace;

    Books(final Trace trace) {
        this.trace = trace;
    }

    static String subject(final Object withdrawalId) {
        return "withdrawal " + withdrawalId;
    }

    static BigDecimal coins(final long amount) {
        return BigDecimal.valueOf(amount, DECIMALS);
    }

    static long amount(final BigDecimal coins) {
        return coins.movePointRight(DECIMALS).longValue();
    }

    Collection<Row.Payout> payouts() {
        return payouts.values();
    }

    Collection<Row.Deposit> deposits() {
        return deposits.values();
    }

    List<Row.Payout> openPayouts() {
        return payouts.values().stream().filter(payout -> !payout.status().hasEnded()).toList();
    }

    List<Row.Payout> historyOf(final String transactionId) {
        return payouts.values().stream().filter(payout -> transactionId.equals(payout.transactionId()))
            .filter(payout -> !forgotten.contains(payout.withdrawalId())).toList();
    }

    /** A history that is rebuilt from the members' state has no ended withdrawals. */
    void loseHistory() {
        payouts.values().stream().filter(payout -> payout.status().hasEnded())
            .forEach(payout -> forgotten.add(payout.withdrawalId()));
    }

    void onPacket(final DirectBuffer bytes) {
        packet.wrap(bytes, 0, bytes.capacity());
        while (packet.next()) {
            final boolean isRow = EventFrame.templateId(packet.frame(), 0) == RowChangedDecoder.TEMPLATE_ID;
            final byte[] row = isRow ? rows.onEvent(packet.frame(), 0) : null;
            if (row != null && !rows.isRemoved()) {
                onRow(Codec.decode(row, Row.class));
            }
        }
    }

    private void onRow(final Row row) {
        switch (row) {
            case final Row.Payout it when it.isByBank() -> bankPayouts.put(it.withdrawalId(), it);
            case final Row.Payout it -> {
                payouts.put(it.withdrawalId(), it);
                trace.count("payment " + it.status());
                trace.note(subject(it.withdrawalId()), () -> subject(it.withdrawalId()) + " of " + coins(it.amount()) + " " +
                    it.asset() + " to " + it.address() + " is " + it.status() + " " + Objects.toString(it.transactionId(), "") +
                    " " + Objects.toString(it.slot(), ""));
            }
            case final Row.Deposit it -> {
                final Row.Deposit before = deposits.put(it.reference(), it);
                if (before == null || before.status() != it.status()) {
                    trace.count("deposit " + it.status());
                    trace.note(it.address(), () -> "the deposit " + it.reference() + " of " + coins(it.amount()) + " " +
                        it.asset() + " is " + it.status());
                }
            }
            case final Row.DepositAddress it -> addresses.put(it.number(), it);
            case final Row.Statement it -> statements.put(it.asset(), it);
            default -> {
                // The other rows decide nothing here.
            }
        }
    }
}
