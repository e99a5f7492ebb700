package io.bourse.engine;

import static io.bourse.engine.RecordReader.require;

/** The records of assets, accounts and balances. */
final class LedgerRecords implements StatePart {
    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final DeadManTimers deadManTimers;

    LedgerRecords(final Ledger ledger, final InstrumentTable instruments, final DeadManTimers deadManTimers) {
        this.ledger = ledger;
        this.instruments = instruments;
        this.deadManTimers = deadManTimers;
    }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        switch (kind) {
            case ASSET -> writeAssets(visitor);
            case ACCOUNT -> writeAccounts(visitor);
            case BALANCE -> writeBalances(visitor);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void read(final RecordKind kind, final RecordReader in) {
        switch (kind) {
            case ASSET -> readAsset(in);
            case ACCOUNT -> readAccount(in);
            case BALANCE -> readBalance(in);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void sample(final long round, final StateVisitor visitor) {
        final int count = ledger.assetCount();
        for (int i = Sampling.DEFINITIONS.first(round, count); i < count; i += Sampling.DEFINITIONS.stride(count)) {
            final Asset asset = ledger.asset(i + 1);
            if (asset != null) {
                writeAsset(asset, visitor);
            }
        }
    }

    @Override
    public void sampleAccount(final Account account, final StateVisitor visitor) {
        writeAccount(account, visitor);
        writeBalances(account, visitor);
    }

    @Override
    public long recordCount() {
        // Balances are not counted, so each account is taken to have two.
        return ledger.assetCount() + 3L * ledger.accountCount();
    }

    private void writeAssets(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.assetCount(); i++) {
            final Asset asset = ledger.asset(i);
            if (asset == null) {
                continue;
            }
            writeAsset(asset, visitor);
        }
    }

    private static void writeAsset(final Asset asset, final StateVisitor visitor) {
        visitor.record(RecordKind.ASSET);
        visitor.field("assetId", asset.assetId);
        visitor.field("symbol0", asset.symbol0);
        visitor.field("symbol1", asset.symbol1);
        visitor.field("decimals", asset.decimals);
        visitor.field("feesCollected", asset.feesCollected);
        visitor.field("depositsTotal", asset.depositsTotal);
        visitor.field("withdrawalsTotal", asset.withdrawalsTotal);
    }

    private void readAsset(final RecordReader in) {
        require(!ledger.isFullOfAssets(), "more assets than the limit");
        final int assetId = in.nextInt();
        ledger.skipAssetIds(Math.max(1, Math.min(assetId, in.lastAssetId)) - 1);
        final Asset asset = ledger.addAsset(in.next(), in.next(), in.nextInt());
        require(asset.assetId == assetId, "assetId=" + assetId + " follows " + (asset.assetId - 1));
        asset.feesCollected = in.next();
        asset.depositsTotal = in.next();
        asset.withdrawalsTotal = in.next();
    }

    private void writeAccounts(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            final Account account = ledger.accountAt(i);
            writeAccount(account, visitor);
        }
    }

    private void writeAccount(final Account account, final StateVisitor visitor) {
        visitor.record(RecordKind.ACCOUNT);
        visitor.field("accountId", account.accountId);
        visitor.field("externalIdHigh", account.externalIdHigh);
        visitor.field("externalIdLow", account.externalIdLow);
        visitor.field("blocked", account.block.code());
        visitor.field("tradeGroup", account.tradeGroup);
        visitor.field("feeTier", account.feeTier);
        visitor.field("maxOpenOrders", account.maxOpenOrders);
        visitor.field("maxOpenNotional", account.maxOpenNotional);
        visitor.field("deadManDeadlineNs", account.deadManDeadlineNs);
        visitor.field("reportCount", account.reportCount);
        visitor.field("masterAccountId", account.masterAccountId());
        visitor.field("paysFeesInQuote", account.paysFeesInQuote ? 1 : 0);
        visitor.field("nonceFloorMs", account.nonces == null ? 0 : account.nonces.floorMs);
        account.recentIds.write(visitor);
        visitor.field("selfTradePrevention", account.selfTradePrevention.code());
    }

    private void readAccount(final RecordReader in) {
        require(!ledger.isFullOfAccounts(), "more accounts than the limit");
        final long accountId = in.next();
        // Only a restore leaves a gap.
        require(accountId > ledger.lastAccountId() &&
            accountId <= Math.max(ledger.lastAccountId(), instruments.skippedTradeId()) + 1,
            "accountId=", accountId, " is out of order, or its settings are not possible");
        final Account account = ledger.addAccount(accountId, in.next(), in.next());
        account.block = AccountBlock.of(in.nextInt());
        account.tradeGroup = in.next();
        account.feeTier = in.nextInt();
        account.maxOpenOrders = in.nextInt();
        account.maxOpenNotional = in.next();
        final long deadlineNs = in.next();
        account.reportCount = in.next();
        require(Fees.isTier(account.feeTier) && account.tradeGroup >= 0 &&
            account.maxOpenOrders >= 0 && account.maxOpenNotional >= 0 && deadlineNs >= 0 &&
            account.reportCount >= 0 && account.block != null,
            "accountId=", accountId, " is out of order, or its settings are not possible");
        deadManTimers.set(account, deadlineNs);
        final long masterAccountId = in.next();
        if (masterAccountId != 0) {
            final Account master = ledger.account(masterAccountId);
            require(master != null && master != account && master.master == master,
                "the master of accountId=", accountId, " is not possible");
            account.join(master);
        }
        account.paysFeesInQuote = in.next() != 0;
        final long nonceFloorMs = in.next();
        if (nonceFloorMs != 0) {
            Nonces.windowOf(account).floorMs = nonceFloorMs;
        }
        require(account.recentIds.restore(in.nextInt(), in.nextInt(), in.timestampNs),
            "the recent ids of accountId=", accountId, " are not possible");
        account.selfTradePrevention = SelfTradePrevention.of(in.nextInt());
        require(account.selfTradePrevention != null, "the self-trade prevention of accountId=", accountId, " is unknown");
    }

    private void writeBalances(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            final Account account = ledger.accountAt(i);
            writeBalances(account, visitor);
        }
    }

    private void writeBalances(final Account account, final StateVisitor visitor) {
        for (int assetId = 1; assetId <= ledger.assetCount(); assetId++) {
            if ((account.available(assetId) | account.locked(assetId)) != 0) {
                visitor.record(RecordKind.BALANCE);
                visitor.field("accountId", account.accountId);
                visitor.field("assetId", assetId);
                visitor.field("available", account.available(assetId));
                visitor.field("locked", account.locked(assetId));
            }
        }
    }

    private void readBalance(final RecordReader in) {
        final Account account = in.nextAccount();
        final int assetId = in.nextInt();
        final long available = in.next();
        final long locked = in.next();
        require(ledger.asset(assetId) != null && available >= 0 && locked >= 0,
            "balance of accountId=", account.accountId, " is negative, or of an unknown asset");
        final Asset asset = ledger.asset(assetId);
        final long room = Ledger.SUPPLY_MAX - asset.accountsTotal;
        require(locked <= room && available <= room - locked,
            "more than can be of an asset up to accountId=", account.accountId, "");
        asset.accountsTotal += available + locked;
        account.balance(assetId, available, locked);
    }

    @Override
    public void onLoaded() {
        for (int assetId = 1; assetId <= ledger.assetCount(); assetId++) {
            final Asset asset = ledger.asset(assetId);
            if (asset == null) {
                continue;
            }
            require(asset.accountsTotal + asset.feesCollected == asset.depositsTotal - asset.withdrawalsTotal,
                "assetId=" + assetId + " does not add up: held=" + asset.accountsTotal + " fees=" + asset.feesCollected +
                " deposits=" + asset.depositsTotal + " withdrawals=" + asset.withdrawalsTotal);
        }
    }
}
