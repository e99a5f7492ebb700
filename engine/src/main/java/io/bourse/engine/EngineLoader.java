package io.bourse.engine;

import io.bourse.engine.collection.Hashing;

import java.util.Arrays;

/**
 * Loads the records written by {@link EngineState} into an empty engine. Invalid records cause an IllegalStateException that
 * names the record.
 */
final class EngineLoader extends RecordReader {
    private final Ledger ledger;
    private final InstrumentTable instruments;
    private final OrderLoader orders;
    private final Matcher matcher;
    private final Transfers transfers;
    private final Gateways gateways;
    private final BlockedSessions blockedSessions;
    private final ClientSessions clientSessions;
    private final DeadManTimers deadManTimers;
    private final Hashing hashing;
    private final DiskSpaceReports storage;
    private final Nonces nonces;
    private final long[] seen = new long[RecordKind.FIRST_NAME.code() + 1];
    private final long[] expected = new long[seen.length];
    /** By asset: sum of the balances loaded so far. */
    private long[] held = new long[1];
    private long timestampNs;
    private long formatVersion;
    private RuleLevel ruleLevel = RuleLevel.V0_8;
    private long usedTransferIdCount;
    private Limits limits;
    /** Highest ids, including those that were removed; 0 in formats without gaps. */
    private int lastAssetId;
    private int lastInstrumentId;

    EngineLoader(
        final Ledger ledger, final InstrumentTable instruments, final OrderLoader orders, final Matcher matcher,
        final Transfers transfers, final Gateways gateways, final BlockedSessions blockedSessions,
        final ClientSessions clientSessions, final DeadManTimers deadManTimers, final Hashing hashing,
        final DiskSpaceReports storage,
        final Nonces nonces) {
        this.ledger = ledger;
        this.instruments = instruments;
        this.orders = orders;
        this.matcher = matcher;
        this.transfers = transfers;
        this.gateways = gateways;
        this.blockedSessions = blockedSessions;
        this.clientSessions = clientSessions;
        this.deadManTimers = deadManTimers;
        this.hashing = hashing;
        this.storage = storage;
        this.nonces = nonces;
    }

    /** Loads all records and returns the engine time. */
    long load(final StateSource records, final Limits limitsOfEngine) {
        limits = limitsOfEngine;
        require(ledger.assetCount() == 0 && ledger.accountCount() == 0 && gateways.count() == 0, "the engine is not new");
        begin(records);
        orders.begin(records);
        int lastKind = 0;
        int kindCode = records.nextRecord();
        require(kindCode == RecordKind.ENGINE.code(), "the first record is kind=" + kindCode + ", not ENGINE");
        while (kindCode != 0) {
            final RecordKind kind = RecordKind.of(kindCode);
            final boolean isSkipped = kindCode == RecordKind.REMEMBERED_ORDER && formatVersion <= EngineState.ANSWERS_UNTIL;
            require((kind != null || isSkipped) && kindCode >= lastKind,
                "record kind=", kindCode, " is not known, or out of order");
            if (isSkipped) {
                skip(remainingFields());
            } else {
                read(kind);
            }
            require(records.remainingFields() == 0, "fields left in record kind=", kindCode, "");
            seen[kindCode]++;
            lastKind = kindCode;
            kindCode = records.nextRecord();
        }
        for (int i = 1; i < expected.length; i++) {
            require(i == RecordKind.BALANCE.code() || i == RecordKind.USED_TRANSFER_IDS.code() ||
                i == RecordKind.FIRST_NAME.code() || seen[i] == expected[i],
                "records of kind=" + i + " expected=" + expected[i] + " read=" + seen[i]);
        }
        require(formatVersion <= EngineState.ANSWERS_UNTIL || transfers.window().usedIdCount() == usedTransferIdCount,
            "used ids of transfers expected=" + usedTransferIdCount + " read=" + transfers.window().usedIdCount());
        ledger.skipAccountIds(instruments.skippedTradeId());
        ledger.skipAssetIds(lastAssetId);
        instruments.skipIds(lastInstrumentId);
        instruments.updateDeadline();
        orders.link();
        orders.countExposures();
        checkMoney();
        return timestampNs;
    }

    /** Format version of the loaded records. */
    long formatVersion() {
        return formatVersion;
    }

    /** Rules of the loaded state. */
    RuleLevel ruleLevel() {
        return ruleLevel;
    }

    private void read(final RecordKind kind) {
        switch (kind) {
            case ENGINE -> engine();
            case GATEWAY -> gateway();
            case ASSET -> asset();
            case INSTRUMENT -> instrument();
            case ACCOUNT -> account();
            case BALANCE -> balance();
            case ORDER -> orders.order();
            case TRANSFER -> transfer();
            case WITHDRAWAL -> withdrawal();
            case BLOCKED_SESSION -> blockedSession();
            case USED_TRANSFER_IDS -> usedTransferIds();
            case CLIENT_SESSION -> clientSession();
            case QUOTE_SET -> quoteSet();
            case INSTRUMENT_CHANGE -> instrumentChange();
            case NONCE -> require(nonces.restore(next(), next(), next()), "a nonce is not possible, or there twice");
            case FIRST_NAME -> orders.firstName();
            default -> throw new IllegalStateException("snapshot: record kind=" + kind + " is not known");
        }
    }

    private void engine() {
        formatVersion = next();
        require(formatVersion >= EngineState.OLDEST_FORMAT_VERSION && formatVersion <= EngineState.FORMAT_VERSION,
            "format version=" + formatVersion + " is not " + EngineState.OLDEST_FORMAT_VERSION + " to " +
                EngineState.FORMAT_VERSION);
        timestampNs = next();
        hashing.salt(timestampNs);
        matcher.lastOrderId = next();
        transfers.lastWithdrawalId = next();
        expected[RecordKind.ENGINE.code()] = 1;
        expected[RecordKind.GATEWAY.code()] = next();
        expected[RecordKind.ASSET.code()] = next();
        expected[RecordKind.INSTRUMENT.code()] = next();
        expected[RecordKind.ACCOUNT.code()] = next();
        expected[RecordKind.ORDER.code()] = next();
        orders.expect(expected[RecordKind.ORDER.code()], formatVersion);
        expected[RecordKind.TRANSFER.code()] = next();
        expected[RecordKind.WITHDRAWAL.code()] = next();
        if (formatVersion <= EngineState.ANSWERS_UNTIL) {
            expected[RecordKind.REMEMBERED_ORDER] = next();
            expected[RecordKind.BLOCKED_SESSION.code()] = next();
        } else {
            expected[RecordKind.BLOCKED_SESSION.code()] = next();
            usedTransferIdCount = next();
        }
        if (formatVersion >= EngineState.STORAGE_SINCE) {
            require(storage.restore(next(), next()), "members with low storage are not possible");
        }
        if (formatVersion > EngineState.ANSWERS_UNTIL) {
            expected[RecordKind.CLIENT_SESSION.code()] = next();
        }
        if (formatVersion >= EngineState.QUOTES_SINCE) {
            expected[RecordKind.QUOTE_SET.code()] = next();
        }
        if (formatVersion >= EngineState.AUCTIONS_SINCE) {
            expected[RecordKind.INSTRUMENT_CHANGE.code()] = next();
        }
        if (formatVersion >= EngineState.NONCES_SINCE) {
            expected[RecordKind.NONCE.code()] = next();
            nonces.operators.floorMs = next();
        }
        if (formatVersion >= EngineState.RULES_SINCE) {
            ruleLevel = RuleLevel.of(nextInt());
            require(ruleLevel != null && ruleLevel != RuleLevel.V0_8, "the level of rules is not one of this format");
            transfers.exchangeKind = ExchangeKind.of(nextInt());
            require(transfers.exchangeKind != null, "the kind of the exchange is not known");
            require(transfers.window().recentIds.restore(nextInt(), nextInt(), timestampNs), "the recent ids are not possible");
        }
        if (formatVersion >= EngineState.LIMITS_SINCE) {
            lastIdsAndLimits();
        }
    }

    private void lastIdsAndLimits() {
        lastAssetId = nextInt();
        lastInstrumentId = nextInt();
        instruments.skipTradeIds(next());
        for (final Limit limit : Limit.ALL) {
            final int value = nextInt();
            require(value == 0 || limits.set(limit, value), "limit code=", limit.code(), " is out of its range");
        }
        require(lastAssetId <= limits.of(Limit.ASSETS), "more assets than the limit");
        require(lastInstrumentId <= limits.of(Limit.INSTRUMENTS), "more instruments than the limit");
    }

    private void gateway() {
        final int gatewayId = nextInt();
        require(gateways.indexOf(gatewayId) < 0 && gateways.insert(gatewayId, next(), next()),
            "gatewayId=" + gatewayId + " is there twice, or there are more gateways than the limit");
        if (formatVersion > EngineState.ANSWERS_UNTIL) {
            final int index = gateways.indexOf(gatewayId);
            gateways.closed(index, next() != 0);
            gateways.orphansDueNs(index, next());
            require(gateways.orphansDueNs(index) >= 0, "gatewayId=" + gatewayId + " has a negative time");
        }
    }

    private void asset() {
        require(!ledger.isFullOfAssets(), "more assets than the limit");
        final int assetId = nextInt();
        ledger.skipAssetIds(Math.max(1, Math.min(assetId, lastAssetId)) - 1);
        final Asset asset = ledger.addAsset(next(), next(), nextInt());
        require(asset.assetId == assetId, "assetId=" + assetId + " follows " + (asset.assetId - 1));
        asset.feesCollected = next();
        asset.depositsTotal = next();
        asset.withdrawalsTotal = next();
        held = Arrays.copyOf(held, assetId + 1);
    }

    private void instrument() {
        require(!instruments.isFull(), "more instruments than the limit");
        final int instrumentId = nextInt();
        instruments.skipIds(Math.max(1, Math.min(instrumentId, lastInstrumentId)) - 1);
        final Instrument instrument = new Instrument();
        instrument.symbol0 = next();
        instrument.symbol1 = next();
        instrument.baseAssetId = nextInt();
        instrument.quoteAssetId = nextInt();
        instrument.tickQuoteUnits = next();
        instrument.lotBaseUnits = next();
        instrument.quoteUnitsPerTickLot = next();
        instrument.minQuantityLots = next();
        instrument.maxQuantityLots = next();
        instrument.maxPriceTicks = next();
        instrument.minNotional = next();
        instrument.maxNotional = next();
        for (int tier = 0; tier < Fees.TIERS; tier++) {
            instrument.makerFeesPpm[tier] = nextInt();
            instrument.takerFeesPpm[tier] = nextInt();
            require(Fees.isMakerRate(instrument.makerFeesPpm[tier]) && Fees.isTakerRate(instrument.takerFeesPpm[tier]),
                "fees of instrumentId=" + instrumentId + " tier=" + tier + " are not possible");
        }
        instrument.priceRangeBasisPoints = nextInt();
        instrument.priceBandBasisPoints = nextInt();
        instrument.priceBandMode = nextInt();
        instrument.referencePriceTicks = next();
        instrument.state = InstrumentState.of(nextInt());
        instrument.lastTradePriceTicks = next();
        instrument.lastTradeId = next();
        instrument.lastUpdateId = next();
        instrument.lastPreventedMatchId = next();
        instruments.add(instrument);
        require(instrument.instrumentId == instrumentId && instrument.state != null &&
            ledger.asset(instrument.baseAssetId) != null && ledger.asset(instrument.quoteAssetId) != null,
            "instrumentId=" + instrumentId + " is out of order, or its state or assets are not known");
        if (formatVersion >= EngineState.AUCTIONS_SINCE) {
            stepsAndProtection(instrument);
        } else {
            instrument.reference.lastTicks = instrument.lastTradePriceTicks;
        }
        instrument.isUnused = formatVersion >= EngineState.LIMITS_SINCE && next() != 0;
        instrument.tradeCount = formatVersion >= EngineState.LIMITS_SINCE ? next() : instrument.lastTradeId;
    }

    private void stepsAndProtection(final Instrument instrument) {
        final ReferencePrice reference = instrument.reference;
        instrument.priceStepTicks = next();
        instrument.quantityStepLots = next();
        instrument.interruptionMs = nextInt();
        instrument.auctionEndNs = next();
        instrument.indicationNs = next();
        reference.windowMs = nextInt();
        reference.lastTicks = next();
        reference.windowTicks = next();
        reference.startMs = next();
        reference.summedMs = next();
        reference.sumQuotient = next();
        reference.sumRemainder = next();
        // The empty change is valid if the current rules are.
        require(instrument.announced.isValid(instrument) && reference.startMs <= timestampNs / ReferencePrice.NS_PER_MS,
            "rules of instrumentId=", instrument.instrumentId, " are not possible");
    }

    private void instrumentChange() {
        final int instrumentId = nextInt();
        final Instrument instrument = instruments.get(instrumentId);
        require(instrument != null, "a change is of the unknown instrumentId=", instrumentId, "");
        instrument.announced.effectiveNs = next();
        for (final InstrumentRule rule : InstrumentRule.ALL) {
            instrument.announced.set(rule, next());
        }
        require(instrument.announced.isValid(instrument), "the change of instrumentId=", instrumentId, " is not possible");
    }

    private void account() {
        require(!ledger.isFullOfAccounts(), "more accounts than the limit");
        final long accountId = next();
        // Only a restore leaves a gap.
        require(accountId > ledger.lastAccountId() &&
            accountId <= Math.max(ledger.lastAccountId(), instruments.skippedTradeId()) + 1,
            "accountId=", accountId, " is out of order, or its settings are not possible");
        final Account account = ledger.addAccount(accountId, next(), next());
        account.block = AccountBlock.of(nextInt());
        account.tradeGroup = next();
        account.feeTier = nextInt();
        account.maxOpenOrders = nextInt();
        account.maxOpenNotional = next();
        final long deadlineNs = next();
        account.reportCount = formatVersion > EngineState.ANSWERS_UNTIL ? next() : 0;
        require(Fees.isTier(account.feeTier) && account.tradeGroup >= 0 &&
            account.maxOpenOrders >= 0 && account.maxOpenNotional >= 0 && deadlineNs >= 0 &&
            account.reportCount >= 0 && account.block != null,
            "accountId=", accountId, " is out of order, or its settings are not possible");
        deadManTimers.set(account, deadlineNs);
        if (formatVersion >= EngineState.AUCTIONS_SINCE) {
            final long masterAccountId = next();
            if (masterAccountId != 0) {
                final Account master = ledger.account(masterAccountId);
                require(master != null && master != account && master.master == master,
                    "the master of accountId=", accountId, " is not possible");
                account.join(master);
            }
            account.paysFeesInQuote = next() != 0;
        }
        final long nonceFloorMs = formatVersion >= EngineState.NONCES_SINCE ? next() : 0;
        if (nonceFloorMs != 0) {
            Nonces.windowOf(account).floorMs = nonceFloorMs;
        }
        require(formatVersion < EngineState.RULES_SINCE || account.recentIds.restore(nextInt(), nextInt(), timestampNs),
            "the recent ids of accountId=", accountId, " are not possible");
        if (formatVersion >= EngineState.PREVENTION_SINCE) {
            account.selfTradePrevention = SelfTradePrevention.of(nextInt());
            require(account.selfTradePrevention != null, "the self-trade prevention of accountId=", accountId, " is unknown");
        }
    }

    private void balance() {
        final Account account = nextAccount();
        final int assetId = nextInt();
        final long available = next();
        final long locked = next();
        require(ledger.asset(assetId) != null && available >= 0 && locked >= 0,
            "balance of accountId=", account.accountId, " is negative, or of an unknown asset");
        require(locked <= Ledger.SUPPLY_MAX - held[assetId] && available <= Ledger.SUPPLY_MAX - held[assetId] - locked,
            "more than can be of an asset up to accountId=", account.accountId, "");
        held[assetId] += available + locked;
        account.balance(assetId, available, locked);
    }

    private void transfer() {
        final Transfer transfer = transfers.window().add(nextAccount(), next(), next());
        transfer.assetId = nextInt();
        transfer.amount = next();
        transfer.withdrawalId = next();
        transfer.toAccountId = next();
        transfer.settledAtOnce = next() != 0;
        transfer.available = next();
        transfer.locked = next();
    }

    private void withdrawal() {
        final long withdrawalId = next();
        transfers.addPending(withdrawalId, nextAccount(), nextInt(), next());
    }

    private void blockedSession() {
        final long accountId = nextAccount().accountId;
        final long sessionId = next();
        require(!blockedSessions.isFull() && !blockedSessions.contains(accountId, sessionId),
            "session of accountId=" + accountId + " is blocked twice, or there are more than the limit");
        blockedSessions.add(accountId, sessionId);
    }

    private void clientSession() {
        final Account account = nextAccount();
        final int sessionId = nextInt();
        final ClientSession session = sessionId < 1 ? null : clientSessions.restore(account, sessionId);
        require(session != null,
            "a client session of accountId=", account.accountId, " is not possible, there twice, or there are too many");
        session.lastRequest = next();
        session.usedNs = next();
        session.gatewayId = nextInt();
        session.gatewayEpoch = next();
        require(session.lastRequest >= 0 && (session.gatewayId == 0 || gateways.indexOf(session.gatewayId) >= 0),
            "a client session of accountId=", account.accountId, " has a negative number or an unknown gateway");
    }

    private void quoteSet() {
        final Account account = nextAccount();
        final int quoteSetId = nextInt();
        final QuoteSet set = QuoteSets.find(account, quoteSetId) == null ? matcher.quoteSets.add(account, quoteSetId) : null;
        require(set != null, "a quote set of accountId=", account.accountId, " is there twice, or there are too many");
        set.windowNs = next();
        set.maxLots = next();
        set.maxFills = nextInt();
        set.startNs = next();
        set.lots = next();
        set.fills = next();
        set.isEnabled = next() != 0;
        set.usedNs = formatVersion >= EngineState.RULES_SINCE ? next() : 0;
        require(quoteSetId >= 1 && set.windowNs >= 1 && set.windowNs <= QuoteSets.WINDOW_MAX_NS && set.maxLots >= 0 &&
            set.maxFills >= 0 && set.startNs >= 0 && set.startNs <= timestampNs && set.lots >= 0 && set.fills >= 0 &&
            set.usedNs >= 0 && set.usedNs <= timestampNs,
            "a quote set of accountId=", account.accountId, " has limits or sums that are not possible");
    }

    private void usedTransferIds() {
        final Account account = nextAccount();
        while (remainingFields() > 0) {
            require(transfers.window().addUsedId(account, next()),
                "an id of a transfer is 0 or there twice: accountId=", account.accountId, "");
        }
    }

    private void checkMoney() {
        for (int assetId = 1; assetId <= ledger.assetCount(); assetId++) {
            final Asset asset = ledger.asset(assetId);
            if (asset == null) {
                continue;
            }
            require(held[assetId] + asset.feesCollected == asset.depositsTotal - asset.withdrawalsTotal,
                "assetId=" + assetId + " does not add up: held=" + held[assetId] + " fees=" + asset.feesCollected +
                " deposits=" + asset.depositsTotal + " withdrawals=" + asset.withdrawalsTotal);
        }
    }

    private Account nextAccount() {
        final long accountId = next();
        final Account account = ledger.account(accountId);
        require(account != null, "accountId=", accountId, " is not known");
        return account;
    }
}
