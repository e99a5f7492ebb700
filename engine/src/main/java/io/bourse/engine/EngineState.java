package io.bourse.engine;

/** Writes the state, record by record in the order of {@link RecordKind}. {@link EngineLoader} reads the same records. */
final class EngineState {
    static final long FORMAT_VERSION = 12;
    /** The oldest format that is still read. */
    static final long OLDEST_FORMAT_VERSION = 2;
    /** First format with disk space reports. */
    static final long STORAGE_SINCE = 3;
    /** First format with order lists. */
    static final long LISTS_SINCE = 5;
    /** First format with quote sets. */
    static final long QUOTES_SINCE = 6;
    /** First format with auctions, reference prices, changes of instruments, sub-accounts and fees in the quote asset. */
    static final long AUCTIONS_SINCE = 7;
    /** First format with nonces. */
    static final long NONCES_SINCE = 8;
    /** First format with the level of rules, the kind of the exchange, ids by period and the last use of quote sets. */
    static final long RULES_SINCE = 9;
    /** First format with limits, with assets and instruments that were removed, and with skipped trade ids. */
    static final long LIMITS_SINCE = 10;
    /** First format with the labels of orders and the time of their last event. */
    static final long LABELS_SINCE = 11;
    /** First format with the default self-trade prevention of accounts. */
    static final long PREVENTION_SINCE = 12;
    /** Last format with answers to orders and with ended orders. */
    static final long ANSWERS_UNTIL = 3;

    private static final int IDS_OF_RECORD = 50;
    private static final long[] NO_IDS = {};

    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final Matcher matcher;
    private final Transfers transfers;
    private final Gateways gateways;
    private final BlockedSessions blockedSessions;
    private final ClientSessions clientSessions;
    private final DiskSpaceReports storage;
    private final Nonces nonces;
    private final Rules rules;
    private final Limits limits;

    EngineState(
        final Ledger ledger, final InstrumentTable instruments,
        final OpenOrders orders, final Matcher matcher, final Transfers transfers,
        final Gateways gateways, final BlockedSessions blockedSessions,
        final ClientSessions clientSessions, final DiskSpaceReports storage,
        final Nonces nonces, final Rules rules, final Limits limits) {
        this.limits = limits;
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.matcher = matcher;
        this.transfers = transfers;
        this.gateways = gateways;
        this.blockedSessions = blockedSessions;
        this.clientSessions = clientSessions;
        this.storage = storage;
        this.nonces = nonces;
        this.rules = rules;
    }

    /**
     * The format that is written. By the rules of an earlier release it is that of the release, so that members of both
     * releases have the same snapshots and hashes during an upgrade.
     */
    long formatVersion() {
        return switch (rules.level) {
            case V0_8 -> NONCES_SINCE;
            case V0_9 -> LABELS_SINCE;
            case V0_10 -> FORMAT_VERSION;
        };
    }

    void accept(final long timestampNs, final StateVisitor visitor) {
        final Instrument[] listed = instruments.listed();
        visitor.record(RecordKind.ENGINE);
        visitor.field("formatVersion", formatVersion());
        visitor.field("timestampNs", timestampNs);
        visitor.field("lastOrderId", matcher.lastOrderId);
        visitor.field("lastWithdrawalId", transfers.lastWithdrawalId);
        visitor.field("gatewayCount", gateways.count());
        visitor.field("assetCount", assetCount());
        visitor.field("instrumentCount", listed.length);
        visitor.field("accountCount", ledger.accountCount());
        visitor.field("openOrderCount", orders.count());
        visitor.field("transferCount", transfers.window().count());
        visitor.field("withdrawalCount", transfers.pendingCount());
        visitor.field("blockedSessionCount", blockedSessions.count());
        visitor.field("usedTransferIdCount", transfers.window().usedIdCount());
        visitor.field("lowStorageMembers", storage.lowMembers());
        visitor.field("storageMemberCount", storage.memberCount());
        visitor.field("clientSessionCount", clientSessions.count());
        visitor.field("quoteSetCount", matcher.quoteSets.count());
        visitor.field("instrumentChangeCount", instrumentChangeCount(listed));
        visitor.field("nonceCount", nonces.count());
        visitor.field("operatorNonceFloorMs", nonces.operators.floorMs);
        if (rules.since(RuleLevel.V0_9)) {
            visitor.field("ruleLevel", rules.level.code());
            visitor.field("exchangeKind", transfers.exchangeKind.code());
            recentIds(transfers.window().recentIds, visitor);
            visitor.field("lastAssetId", ledger.assetCount());
            visitor.field("lastInstrumentId", instruments.count());
            visitor.field("skippedTradeId", instruments.skippedTradeId());
            for (final Limit limit : Limit.ALL) {
                visitor.field("limit", limits.isSet(limit) ? limits.of(limit) : 0);
            }
        }
        gateways(visitor);
        assets(visitor);
        for (final Instrument instrument : listed) {
            instrument(instrument, visitor);
        }
        accounts(visitor);
        final OrderRecords orderRecords = new OrderRecords(orders, visitor, formatVersion());
        for (final Instrument instrument : listed) {
            orderRecords.accept(instrument);
        }
        transfers(visitor);
        withdrawals(visitor);
        blockedSessions(visitor);
        usedTransferIds(visitor);
        clientSessions(visitor);
        quoteSets(visitor);
        instrumentChanges(listed, visitor);
        nonces(visitor);
        orders.firstNames.accept(visitor);
    }

    private static void recentIds(final IdCount ids, final StateVisitor visitor) {
        visitor.field("idPeriod", ids.period);
        visitor.field("idCountOfPeriod", ids.count);
    }

    private void nonces(final StateVisitor visitor) {
        for (Nonces.Nonce nonce = nonces.oldest(); nonce != null; nonce = nonce.link.next()) {
            visitor.record(RecordKind.NONCE);
            visitor.field("accountId", nonce.window.accountId);
            visitor.field("nonce", nonce.value);
            visitor.field("timestampMs", nonce.timestampMs);
        }
    }

    private void gateways(final StateVisitor visitor) {
        for (int i = 0; i < gateways.count(); i++) {
            visitor.record(RecordKind.GATEWAY);
            visitor.field("gatewayId", gateways.gatewayId(i));
            visitor.field("gatewayEpoch", gateways.epoch(i));
            visitor.field("lastInSequence", gateways.lastInSequence(i));
            visitor.field("isClosed", gateways.isClosed(i) ? 1 : 0);
            visitor.field("orphansDueNs", gateways.orphansDueNs(i));
        }
    }

    private int assetCount() {
        int count = 0;
        for (int i = 1; i <= ledger.assetCount(); i++) {
            count += ledger.asset(i) == null ? 0 : 1;
        }
        return count;
    }

    private void assets(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.assetCount(); i++) {
            final Asset asset = ledger.asset(i);
            if (asset == null) {
                continue;
            }
            visitor.record(RecordKind.ASSET);
            visitor.field("assetId", i);
            visitor.field("symbol0", asset.symbol0);
            visitor.field("symbol1", asset.symbol1);
            visitor.field("decimals", asset.decimals);
            visitor.field("feesCollected", asset.feesCollected);
            visitor.field("depositsTotal", asset.depositsTotal);
            visitor.field("withdrawalsTotal", asset.withdrawalsTotal);
        }
    }

    private void instrument(final Instrument instrument, final StateVisitor visitor) {
        visitor.record(RecordKind.INSTRUMENT);
        visitor.field("instrumentId", instrument.instrumentId);
        visitor.field("symbol0", instrument.symbol0);
        visitor.field("symbol1", instrument.symbol1);
        visitor.field("baseAssetId", instrument.baseAssetId);
        visitor.field("quoteAssetId", instrument.quoteAssetId);
        visitor.field("tickQuoteUnits", instrument.tickQuoteUnits);
        visitor.field("lotBaseUnits", instrument.lotBaseUnits);
        visitor.field("quoteUnitsPerTickLot", instrument.quoteUnitsPerTickLot);
        visitor.field("minQuantityLots", instrument.minQuantityLots);
        visitor.field("maxQuantityLots", instrument.maxQuantityLots);
        visitor.field("maxPriceTicks", instrument.maxPriceTicks);
        visitor.field("minNotional", instrument.minNotional);
        visitor.field("maxNotional", instrument.maxNotional);
        for (int tier = 0; tier < Fees.TIERS; tier++) {
            visitor.field("makerFeePpm", instrument.makerFeesPpm[tier]);
            visitor.field("takerFeePpm", instrument.takerFeesPpm[tier]);
        }
        visitor.field("priceRangeBasisPoints", instrument.priceRangeBasisPoints);
        visitor.field("priceBandBasisPoints", instrument.priceBandBasisPoints);
        visitor.field("priceBandMode", instrument.priceBandMode);
        visitor.field("referencePriceTicks", instrument.referencePriceTicks);
        visitor.field("state", instrument.state.code());
        visitor.field("lastTradePriceTicks", instrument.lastTradePriceTicks);
        visitor.field("lastTradeId", instrument.lastTradeId);
        visitor.field("lastUpdateId", instrument.lastUpdateId);
        visitor.field("lastPreventedMatchId", instrument.lastPreventedMatchId);
        visitor.field("priceStepTicks", instrument.priceStepTicks);
        visitor.field("quantityStepLots", instrument.quantityStepLots);
        visitor.field("interruptionMs", instrument.interruptionMs);
        visitor.field("auctionEndNs", instrument.auctionEndNs);
        visitor.field("indicationNs", instrument.indicationNs);
        visitor.field("referenceWindowMs", instrument.reference.windowMs);
        visitor.field("referenceLastTicks", instrument.reference.lastTicks);
        visitor.field("referenceWindowTicks", instrument.reference.windowTicks);
        visitor.field("referenceStartMs", instrument.reference.startMs);
        visitor.field("referenceSummedMs", instrument.reference.summedMs);
        visitor.field("referenceSumQuotient", instrument.reference.sumQuotient);
        visitor.field("referenceSumRemainder", instrument.reference.sumRemainder);
        if (rules.since(RuleLevel.V0_9)) {
            visitor.field("isUnused", instrument.isUnused ? 1 : 0);
            visitor.field("tradeCount", instrument.tradeCount);
        }
    }

    private static int instrumentChangeCount(final Instrument[] listed) {
        int count = 0;
        for (final Instrument instrument : listed) {
            count += instrument.announcedChange() == null ? 0 : 1;
        }
        return count;
    }

    private static void instrumentChanges(final Instrument[] listed, final StateVisitor visitor) {
        for (final Instrument instrument : listed) {
            final InstrumentChange change = instrument.announcedChange();
            if (change != null) {
                visitor.record(RecordKind.INSTRUMENT_CHANGE);
                visitor.field("instrumentId", instrument.instrumentId);
                visitor.field("effectiveNs", change.effectiveNs);
                for (final InstrumentRule rule : InstrumentRule.ALL) {
                    visitor.field("value", change.get(rule));
                }
            }
        }
    }

    private void accounts(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            final Account account = ledger.accountAt(i);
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
            if (rules.since(RuleLevel.V0_9)) {
                recentIds(account.recentIds, visitor);
            }
            if (rules.since(RuleLevel.V0_10)) {
                visitor.field("selfTradePrevention", account.selfTradePrevention.code());
            }
        }
        for (int i = 1; i <= ledger.accountCount(); i++) {
            final Account account = ledger.accountAt(i);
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
    }

    private void transfers(final StateVisitor visitor) {
        for (Transfer transfer = transfers.window().oldest(); transfer != null; transfer = transfer.link.next()) {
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
    }

    private void withdrawals(final StateVisitor visitor) {
        for (Withdrawal withdrawal = transfers.firstPending(); withdrawal != null; withdrawal = withdrawal.link.next()) {
            visitor.record(RecordKind.WITHDRAWAL);
            visitor.field("withdrawalId", withdrawal.withdrawalId);
            visitor.field("accountId", withdrawal.account.accountId);
            visitor.field("assetId", withdrawal.assetId);
            visitor.field("amount", withdrawal.amount);
        }
    }

    private void blockedSessions(final StateVisitor visitor) {
        for (BlockedSession session = blockedSessions.oldest(); session != null; session = session.link.next()) {
            visitor.record(RecordKind.BLOCKED_SESSION);
            visitor.field("accountId", session.accountId);
            visitor.field("sessionId", session.sessionId);
        }
    }

    private void clientSessions(final StateVisitor visitor) {
        for (ClientSession session = clientSessions.oldest(); session != null; session = session.link.next()) {
            visitor.record(RecordKind.CLIENT_SESSION);
            visitor.field("accountId", session.account.accountId);
            visitor.field("sessionId", session.sessionId);
            visitor.field("lastRequest", session.lastRequest);
            visitor.field("usedNs", session.usedNs);
            visitor.field("gatewayId", session.gatewayId);
            visitor.field("gatewayEpoch", session.gatewayEpoch);
        }
    }

    private void quoteSets(final StateVisitor visitor) {
        for (int i = 1; i <= ledger.accountCount(); i++) {
            for (QuoteSet set = ledger.accountAt(i).firstQuoteSet; set != null; set = set.nextOfAccount) {
                visitor.record(RecordKind.QUOTE_SET);
                visitor.field("accountId", ledger.accountAt(i).accountId);
                visitor.field("quoteSetId", set.quoteSetId);
                visitor.field("windowNs", set.windowNs);
                visitor.field("maxLots", set.maxLots);
                visitor.field("maxFills", set.maxFills);
                visitor.field("startNs", set.startNs);
                visitor.field("lots", set.lots);
                visitor.field("fills", set.fills);
                visitor.field("isEnabled", set.isEnabled ? 1 : 0);
                if (rules.since(RuleLevel.V0_9)) {
                    visitor.field("usedNs", set.usedNs);
                }
            }
        }
    }

    private void usedTransferIds(final StateVisitor visitor) {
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
}
