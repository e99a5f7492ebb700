package io.bourse.persistence.write;

import io.bourse.persistence.jooq.enums.TransferKind;
import io.bourse.persistence.jooq.enums.TransferStatus;
import io.bourse.schema.DepositAppliedDecoder;
import io.bourse.schema.Id128Decoder;
import io.bourse.schema.TransferAppliedDecoder;
import io.bourse.schema.WithdrawalFinishedDecoder;
import io.bourse.schema.WithdrawalOutcome;
import io.bourse.schema.WithdrawalRequestedDecoder;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import static io.bourse.persistence.jooq.Tables.TRANSFERS;

/** The deposits, withdrawals and transfers of a batch. */
final class TransferChanges {
    /** The cast keeps the planner from reading all pending withdrawals through their index. */
    private static final ArrayStatement FINISH = new ArrayStatement("""
        update transfers stored set status = given.status, finished_ns = given.finished_ns
        from %s where stored.withdrawal_id = given.withdrawal_id and stored.status::text = 'PENDING'""",
        List.of(TRANSFERS.WITHDRAWAL_ID, TRANSFERS.STATUS, TRANSFERS.FINISHED_NS));

    private final CopyRows rows = new CopyRows(
        TRANSFERS.KIND, TRANSFERS.EVENT_SEQUENCE, TRANSFERS.IDEMPOTENCY_ID, TRANSFERS.REQUESTED_NS, TRANSFERS.STATUS,
        TRANSFERS.FINISHED_NS, TRANSFERS.ACCOUNT_ID, TRANSFERS.ASSET_ID, TRANSFERS.AMOUNT, TRANSFERS.TO_ACCOUNT_ID,
        TRANSFERS.WITHDRAWAL_ID);
    private final List<Object[]> outcomes = new ArrayList<>();

    void clear() {
        rows.clear();
        outcomes.clear();
    }

    void onTransfer(final TransferAppliedDecoder event, final long eventSequence, final long timestampNs) {
        begin(TransferKind.TRANSFER, eventSequence, event.idempotencyId(), timestampNs);
        rows.putLong(event.accountId()).putInt(event.assetId()).putLong(event.amount()).putLong(event.toAccountId()).putNull();
    }

    void onDeposit(final DepositAppliedDecoder event, final long eventSequence, final long timestampNs) {
        begin(TransferKind.DEPOSIT, eventSequence, event.idempotencyId(), timestampNs);
        rows.putLong(event.accountId()).putInt(event.assetId()).putLong(event.amount()).putNull().putNull();
    }

    void onWithdrawal(final WithdrawalRequestedDecoder event, final long eventSequence, final long timestampNs) {
        begin(TransferKind.WITHDRAWAL, eventSequence, event.idempotencyId(), timestampNs);
        rows.putLong(event.accountId()).putInt(event.assetId()).putLong(event.amount()).putNull().putLong(event.withdrawalId());
    }

    void onWithdrawalFinished(final WithdrawalFinishedDecoder event, final long timestampNs) {
        final TransferStatus status = switch (event.outcome()) {
            case WithdrawalOutcome.SETTLED -> TransferStatus.SETTLED;
            case WithdrawalOutcome.REJECTED -> TransferStatus.REJECTED;
            default -> throw new InconsistentEventsException("unknown outcome of a withdrawal: " + event.outcome());
        };
        outcomes.add(new Object[] {event.withdrawalId(), status, timestampNs});
    }

    void write(final Connection connection) throws SQLException {
        rows.write(connection);
        FINISH.changeAll(connection, outcomes);
    }

    private void begin(final TransferKind kind, final long eventSequence, final Id128Decoder id, final long timestampNs) {
        rows.row().putAscii(kind.getLiteral()).putLong(eventSequence).putUuid(id.high(), id.low()).putLong(timestampNs);
        if (kind == TransferKind.WITHDRAWAL) {
            rows.putAscii(TransferStatus.PENDING.getLiteral()).putNull();
        } else {
            rows.putAscii(TransferStatus.SETTLED.getLiteral()).putLong(timestampNs);
        }
    }
}
