package io.bourse.engine;

import static io.bourse.engine.RecordReader.require;

/** The first record of a snapshot, with its format, the counters and the number of the other records. */
final class HeaderRecord {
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

    HeaderRecord(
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

    void write(final long timestampNs, final StateVisitor visitor) {
        final Instrument[] listed = instruments.listed();
        write(timestampNs, assetCount(), listed.length, instrumentChangeCount(listed), visitor);
    }

    /** Leaves out the counts that need a search. */
    void sample(final long timestampNs, final StateVisitor visitor) {
        write(timestampNs, 0, 0, 0, visitor);
    }

    private void write(
        final long timestampNs, final int assetCount, final int instrumentCount, final int changeCount,
        final StateVisitor visitor) {
        visitor.record(RecordKind.ENGINE);
        visitor.field("formatVersion", rules.level.formatVersion);
        visitor.field("timestampNs", timestampNs);
        visitor.field("lastOrderId", matcher.lastOrderId);
        visitor.field("lastWithdrawalId", transfers.lastWithdrawalId);
        visitor.field("gatewayCount", gateways.count());
        visitor.field("assetCount", assetCount);
        visitor.field("instrumentCount", instrumentCount);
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
        visitor.field("instrumentChangeCount", changeCount);
        visitor.field("nonceCount", nonces.count());
        visitor.field("operatorNonceFloorMs", nonces.operators.floorMs);
        visitor.field("ruleLevel", rules.level.code());
        visitor.field("exchangeKind", transfers.exchangeKind.code());
        transfers.window().recentIds.write(visitor);
        visitor.field("lastAssetId", ledger.assetCount());
        visitor.field("lastInstrumentId", instruments.count());
        visitor.field("skippedTradeId", instruments.skippedTradeId());
        for (final Limit limit : Limit.ALL) {
            visitor.field("limit", limits.isSet(limit) ? limits.of(limit) : 0);
        }
    }

    void read(final RecordReader in) {
        require(ledger.assetCount() == 0 && ledger.accountCount() == 0 && gateways.count() == 0, "the engine is not new");
        final long formatVersion = in.next();
        require(RuleLevel.isFormat(formatVersion), "format version=", formatVersion, " is not that of a release");
        in.timestampNs = in.next();
        matcher.lastOrderId = in.next();
        transfers.lastWithdrawalId = in.next();
        in.readCounts(RecordKind.GATEWAY, RecordKind.ASSET, RecordKind.INSTRUMENT, RecordKind.ACCOUNT, RecordKind.ORDER,
            RecordKind.TRANSFER, RecordKind.WITHDRAWAL, RecordKind.BLOCKED_SESSION);
        in.usedTransferIdCount = in.next();
        require(storage.restore(in.next(), in.next()), "members with low storage are not possible");
        in.readCounts(RecordKind.CLIENT_SESSION, RecordKind.QUOTE_SET, RecordKind.INSTRUMENT_CHANGE, RecordKind.NONCE);
        nonces.operators.floorMs = in.next();
        final RuleLevel level = RuleLevel.of(in.nextInt());
        require(level != null && level.formatVersion == formatVersion, "the level of rules is not one of this format");
        rules.level = level;
        transfers.exchangeKind = ExchangeKind.of(in.nextInt());
        require(transfers.exchangeKind != null, "the kind of the exchange is not known");
        require(transfers.window().recentIds.restore(in.nextInt(), in.nextInt(), in.timestampNs),
            "the recent ids are not possible");
        readLastIdsAndLimits(in);
    }

    /** Applies what must wait until all other records are read. */
    void finish(final RecordReader in) {
        require(transfers.window().usedIdCount() == in.usedTransferIdCount,
            "used ids of transfers expected=" + in.usedTransferIdCount + " read=" + transfers.window().usedIdCount());
        ledger.skipAccountIds(instruments.skippedTradeId());
        ledger.skipAssetIds(in.lastAssetId);
        instruments.skipIds(in.lastInstrumentId);
        instruments.updateDeadline();
    }

    private void readLastIdsAndLimits(final RecordReader in) {
        in.lastAssetId = in.nextInt();
        in.lastInstrumentId = in.nextInt();
        instruments.skipTradeIds(in.next());
        for (final Limit limit : Limit.ALL) {
            final int value = in.nextInt();
            require(value == 0 || limits.set(limit, value), "limit code=", limit.code(), " is out of its range");
        }
        require(in.lastAssetId <= limits.of(Limit.ASSETS), "more assets than the limit");
        require(in.lastInstrumentId <= limits.of(Limit.INSTRUMENTS), "more instruments than the limit");
    }

    private int assetCount() {
        int count = 0;
        for (int i = 1; i <= ledger.assetCount(); i++) {
            count += ledger.asset(i) == null ? 0 : 1;
        }
        return count;
    }

    private static int instrumentChangeCount(final Instrument[] listed) {
        int count = 0;
        for (final Instrument instrument : listed) {
            count += instrument.announcedChange() == null ? 0 : 1;
        }
        return count;
    }
}
