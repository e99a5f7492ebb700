package io.bourse.engine;

import static io.bourse.engine.RecordReader.require;

/** The records of deposits, withdrawals and transfers. */
final class TransferRecords implements StatePart {
    private static final int IDS_OF_RECORD = 50;
    private static final long[] NO_IDS = {};

    private final Transfers transfers;
    private final Ledger ledger;

    TransferRecords(final Transfers transfers, final Ledger ledger) {
        this.transfers = transfers;
        this.ledger = ledger;
    }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        switch (kind) {
            case TRANSFER -> writeTransfers(visitor);
            case WITHDRAWAL -> writeWithdrawals(visitor);
            case USED_TRANSFER_IDS -> writeUsedTransferIds(visitor);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void read(final RecordKind kind, final RecordReader in) {
        switch (kind) {
            case TRANSFER -> readTransfer(in);
            case WITHDRAWAL -> readWithdrawal(in);
            case USED_TRANSFER_IDS -> readUsedTransferIds(in);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void sampleAccount(final Account account, final StateVisitor visitor) {
        visitor.field("transferCount", account.transferCount);
        visitor.field("usedIdCount", account.usedTransferIds == null ? 0 : account.usedTransferIds.count());
        visitor.field("pendingWithdrawalCount", account.pendingWithdrawalCount);
        if (account.youngestTransfer != null) {
            writeTransfer(account.youngestTransfer, visitor);
        }
    }

    @Override
    public long recordCount() {
        final long idCount = transfers.window().usedIdCount();
        final long idRecordCount = Math.max(idCount / IDS_OF_RECORD, Math.min(idCount, ledger.accountCount()));
        return transfers.window().count() + transfers.pendingCount() + idRecordCount;
    }

    private void writeTransfers(final StateVisitor visitor) {
        for (Transfer transfer = transfers.window().oldest(); transfer != null; transfer = transfer.link.next()) {
            writeTransfer(transfer, visitor);
        }
    }

    private static void writeTransfer(final Transfer transfer, final StateVisitor visitor) {
        visitor.record(RecordKind.TRANSFER);
        visitor.field("accountId", transfer.account.accountId);
        visitor.field("idempotencyHigh", transfer.idempotencyHigh);
        visitor.field("idempotencyLow", transfer.idempotencyLow);
        visitor.field("assetId", transfer.assetId);
        visitor.field("amount", transfer.amount);
        visitor.field("withdrawalId", transfer.withdrawalId);
        visitor.field("toAccountId", transfer.toAccountId);
        visitor.field("settledAtOnce", transfer.settledAtOnce ? 1 : 0);
        visitor.field("available", transfer.available);
        visitor.field("locked", transfer.locked);
    }

    private void readTransfer(final RecordReader in) {
        final Transfer transfer = transfers.window().add(in.nextAccount(), in.next(), in.next());
        transfer.assetId = in.nextInt();
        transfer.amount = in.next();
        transfer.withdrawalId = in.next();
        transfer.toAccountId = in.next();
        transfer.settledAtOnce = in.next() != 0;
        transfer.available = in.next();
        transfer.locked = in.next();
    }

    private void writeWithdrawals(final StateVisitor visitor) {
        for (Withdrawal withdrawal = transfers.firstPending(); withdrawal != null; withdrawal = withdrawal.link.next()) {
            visitor.record(RecordKind.WITHDRAWAL);
            visitor.field("withdrawalId", withdrawal.withdrawalId);
            visitor.field("accountId", withdrawal.account.accountId);
            visitor.field("assetId", withdrawal.assetId);
            visitor.field("amount", withdrawal.amount);
        }
    }

    private void readWithdrawal(final RecordReader in) {
        final long withdrawalId = in.next();
        transfers.addPending(withdrawalId, in.nextAccount(), in.nextInt(), in.next());
    }

    private void writeUsedTransferIds(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            final UsedIds used = ledger.accountAt(i).usedTransferIds;
            final long[] ids = used == null ? NO_IDS : used.sorted();
            for (int k = 0; k < ids.length; k++) {
                if (k % IDS_OF_RECORD == 0) {
                    visitor.record(RecordKind.USED_TRANSFER_IDS);
                    visitor.field("accountId", ledger.accountAt(i).accountId);
                }
                visitor.field("id", ids[k]);
            }
        }
    }

    private void readUsedTransferIds(final RecordReader in) {
        final Account account = in.nextAccount();
        while (in.remainingFields() > 0) {
            require(transfers.window().addUsedId(account, in.next()),
                "an id of a transfer is 0 or there twice: accountId=", account.accountId, "");
        }
    }
}
