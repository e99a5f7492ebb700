package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.RecordKind;
import io.bourse.engine.RecordReader;
import io.bourse.engine.StatePart;
import io.bourse.engine.StateVisitor;
import io.bourse.engine.collection.IndexedHeap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The snapshot records of perpetuals. There are none until the first one is listed. Each begins with the ordinal of its type,
 * and one method both writes and reads its fields, so the two cannot disagree.
 */
class PerpetualRecords implements StatePart {
    private static final long ABSENT = Long.MIN_VALUE;
    private static final Type[] TYPES = Type.values();
    private static final Term[] TERMS = Term.values();
    private static final Safeguard[] SAFEGUARDS = Safeguard.values();

    /** Exactly one of the two is set while a record is written or read. */
    private StateVisitor out;
    private RecordReader in;
    private final Engine engine;
    private final Positions positions;
    private final MarketCommands markets;
    private final Watch watch;
    private final PerpetualWork work;

    PerpetualRecords(
        final Engine engine, final Positions positions, final MarketCommands markets, final Watch watch,
        final PerpetualWork work) {
        this.engine = engine;
        this.positions = positions;
        this.markets = markets;
        this.watch = watch;
        this.work = work;
    }

    private enum Type { CLEARING, TERMS, MARKET, WALLET, POSITION, STOP }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        if (positions.clearingAccount == null) {
            return;
        }
        out = visitor;
        begin(Type.CLEARING, "accountId", positions.clearingAccount.accountId());
        work();
        for (final Market market : positions.markets) {
            writeMarket(market);
        }
        for (final Trader trader : positions.sortedTraders()) {
            writeTrader(trader);
        }
        for (final RestingStops.Stop stop : work.stops.sorted()) {
            begin(Type.STOP, "orderId", stop.orderId);
            out.field("priceTicks", stop.priceTicks);
            out.field("dueNs", stop.entry.key());
            field("step", stop.step);
        }
        out = null;
    }

    private void writeTrader(final Trader trader) {
        for (Margin wallet = trader.firstWallet; wallet != null; wallet = wallet.next) {
            begin(Type.WALLET, "accountId", trader.account.accountId());
            out.field("assetId", wallet.assetId);
            margin(wallet);
        }
        for (Position position = trader.firstPosition; position != null; position = position.next) {
            begin(Type.POSITION, "accountId", trader.account.accountId());
            out.field("instrumentId", position.market.instrumentId);
            position(position);
        }
    }

    private void writeMarket(final Market market) {
        begin(Type.TERMS, "instrumentId", market.instrumentId);
        writeTerms(market.terms);
        writeSafeguards(market.safeguards);
        if (market.announced != null) {
            writeTerms(market.announced.terms());
            writeSafeguards(market.announced.safeguards());
            out.field("effectiveNs", market.announced.effectiveNs());
        }
        begin(Type.MARKET, "instrumentId", market.instrumentId);
        market(market);
    }

    @Override
    public void read(final RecordKind kind, final RecordReader reader) {
        in = reader;
        final Type type = TYPES[in.nextInt()];
        require(type == Type.CLEARING == (positions.clearingAccount == null), "the clearing account is not the first record");
        switch (type) {
            case CLEARING -> {
                positions.clearingAccount = in.nextAccount();
                work();
            }
            case TERMS -> readMarket();
            case STOP -> work.stops.add(in.next(), in.next(), in.next(), (int) field("step", 0));
            case MARKET -> market(nextMarket());
            case WALLET -> margin(positions.openWallet(in.nextAccount(), in.nextInt()));
            default -> position(positions.open(in.nextAccount(), nextMarket()));
        }
        in = null;
    }

    @Override
    public void sample(final long round, final StateVisitor visitor) {
        if (!positions.markets.isEmpty()) {
            out = visitor;
            work();
            writeMarket(positions.markets.get(Math.floorMod(round, positions.markets.size())));
            out = null;
        }
    }

    @Override
    public void sampleAccount(final Account account, final StateVisitor visitor) {
        final Trader trader = positions.trader(account.accountId());
        if (trader != null) {
            out = visitor;
            writeTrader(trader);
            out = null;
        }
    }

    @Override
    public long recordCount() {
        return 2L * positions.markets.size() + positions.size() + work.stops.size();
    }

    @Override
    public void onLoaded() {
        for (final Market market : positions.markets) {
            market.holders.sort(Comparator.comparingInt(position -> position.holderIndex));
            long lots = market.fund.lots;
            for (int i = 0; i < market.holders.size(); i++) {
                final Position holder = market.holders.get(i);
                require(holder.holderIndex == i, "a holder is missing");
                lots += holder.lots;
                if (holder.margin.isCalled && holder.margin.entry == null) {
                    watch.add(holder.margin, watch.called);
                }
            }
            require(lots == 0, "the longs and shorts of a market differ");
        }
        engine.extensions().onDeadline(work.nextDeadlineNs());
    }

    private void work() {
        work.nextTickNs = field("nextTickNs", work.nextTickNs);
        work.isPending = flag("isPending", work.isPending);
        watch.isRetryDue = flag("isRetryDue", watch.isRetryDue);
    }

    private void writeTerms(final Terms terms) {
        out.field("bracketCount", terms.bracketCount());
        for (int i = 0; i < terms.bracketCount(); i++) {
            out.field("floor", terms.bracket(i).floor());
            out.field("leverageMax", terms.bracket(i).leverageMax());
            out.field("maintenancePpm", terms.bracket(i).maintenancePpm());
        }
        for (final Term term : TERMS) {
            out.field("term", terms.get(term));
        }
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            out.field("weight", terms.weight(source));
        }
    }

    private void writeSafeguards(final Safeguards safeguards) {
        for (final Safeguard safeguard : SAFEGUARDS) {
            field("safeguard", safeguards.get(safeguard));
        }
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            field("keyId", safeguards.keyId(source));
        }
    }

    private void readMarket() {
        final Instrument instrument = engine.instrument(in.nextInt());
        require(instrument != null, "an instrument is not known");
        final Terms terms = readTerms();
        final Market market = markets.add(instrument, terms, Safeguards.standard(terms));
        market.safeguards = readSafeguards(market.safeguards);
        if (in.remainingFields() > 0) {
            market.announced = new Announcement(readTerms(), readSafeguards(market.safeguards), in.next());
        }
    }

    private Safeguards readSafeguards(final Safeguards first) {
        final Safeguards safeguards =
            new Safeguards(safeguard -> field("safeguard", first.get(safeguard)), source -> field("keyId", first.keyId(source)));
        require(safeguards.areValid(), "the safeguards of a market are not possible");
        return safeguards;
    }

    private Terms readTerms() {
        final List<Terms.Bracket> brackets = new ArrayList<>();
        for (int left = in.nextInt(); left > 0; left--) {
            brackets.add(new Terms.Bracket(in.next(), in.nextInt(), in.nextInt()));
        }
        final Terms terms = new Terms(term -> in.next(), source -> in.nextInt(), brackets);
        require(terms.check() == null, "the terms of a market are not possible");
        return terms;
    }

    private void market(final Market it) {
        it.openInterestLots = field("openInterestLots", it.openInterestLots);
        it.sweepCount = (int) field("sweepCount", it.sweepCount);
        it.isSaleDue = flag("isSaleDue", it.isSaleDue);
        it.awaitsOperator = flag("awaitsOperator", it.awaitsOperator);
        ranking(it.longs);
        ranking(it.shorts);
        funding(it.funding);
        prices(it.prices);
        controls(it);
        recent(it.prices.recent);
        it.reopeningNs = field("reopeningNs", it.reopeningNs);
        it.tradedNs = field("tradedNs", it.tradedNs);
        it.fundIndexTicks = field("fundIndexTicks", it.fundIndexTicks);
        it.prices.formerIndexNs = field("formerIndexNs", it.prices.formerIndexNs);
        it.prices.agreedTicks = field("agreedTicks", it.prices.agreedTicks);
        it.prices.isDisputed = flag("isDisputed", it.prices.isDisputed);
    }

    private void controls(final Market it) {
        it.sharesDeficit = flag("sharesDeficit", it.sharesDeficit);
        it.reopenedNs = field("reopenedNs", it.reopenedNs);
        it.isReduceOnly = flag("isReduceOnly", it.isReduceOnly);
        it.isRestricted = flag("isRestricted", it.isRestricted);
        it.delistingNs = field("delistingNs", it.delistingNs);
        it.approvedTicks = field("approvedTicks", it.approvedTicks);
        it.expectedTicks = field("expectedTicks", it.expectedTicks);
        it.funding.unpaidRate = field("unpaidRate", it.funding.unpaidRate);
        it.prices.indexNs = field("indexNs", it.prices.indexNs);
        it.prices.formerMarkTicks = field("formerMarkTicks", it.prices.formerMarkTicks);
    }

    private void recent(final RecentIndex it) {
        it.period = field("period", it.period);
        it.highTicks = field("highTicks", it.highTicks);
        it.lowTicks = field("lowTicks", it.lowTicks);
        it.formerHighTicks = field("formerHighTicks", it.formerHighTicks);
        it.formerLowTicks = field("formerLowTicks", it.formerLowTicks);
    }

    private void ranking(final Ranking ranking) {
        ranking.unvisitedCount = (int) field("unvisitedCount", ranking.unvisitedCount);
        ranking.builtFor = field("builtFor", ranking.builtFor);
    }

    private void funding(final Funding it) {
        it.round = (int) field("round", it.round);
        it.rate = field("rate", it.rate);
        it.markTicks = field("roundMarkTicks", it.markTicks);
        it.pool = field("pool", it.pool);
        it.nextRoundNs = field("nextRoundNs", it.nextRoundNs);
        it.nextSampleNs = field("nextSampleNs", it.nextSampleNs);
        it.sampleCount = field("sampleCount", it.sampleCount);
        it.weightedSum = field("weightedSum", it.weightedSum);
        it.premium = field("premium", it.premium);
    }

    private void prices(final MarkPrice it) {
        it.indexTicks = field("indexTicks", it.indexTicks);
        it.markTicks = field("markTicks", it.markTicks);
        it.isStale = flag("isStale", it.isStale);
        it.freshSinceNs = field("freshSinceNs", it.freshSinceNs);
        it.basisCount = field("basisCount", it.basisCount);
        fields("sourceTicks", it.sources.ticks);
        fields("sourceTimeNs", it.sources.timesNs);
        fields("doubledBasis", it.doubledBases);
        fields("minute", it.minutes);
        fields("minuteSum", it.minuteSums);
        fields("minuteCount", it.minuteCounts);
    }

    private void margin(final Margin it) {
        it.balance = field("balance", it.balance);
        it.isCalled = flag("isCalled", it.isCalled);
        place("isQueued", it, watch.queue);
        place("isPaused", it, watch.paused);
        place("isRetried", it, watch.retried);
        distress(it);
    }

    private void distress(final Margin margin) {
        final boolean isDistressed = flag("isDistressed", margin.isDistressed());
        if (isDistressed) {
            margin.beginDistress();
            final Distress it = margin.distress;
            it.isBankrupt = flag("isBankrupt", it.isBankrupt);
            it.firstStepNs = field("firstStepNs", it.firstStepNs);
            it.secondEndNs = field("secondEndNs", it.secondEndNs);
            it.closedAmount = field("closedAmount", it.closedAmount);
            it.isWaiting = flag("isWaiting", it.isWaiting);
            it.reprieveEquity = field("reprieveEquity", it.reprieveEquity);
        }
    }

    private void place(final String name, final Margin margin, final IndexedHeap<Margin> heap) {
        final boolean isThere = flag(name, heap.contains(margin.entry));
        if (isThere && in != null) {
            watch.add(margin, heap);
        }
    }

    private void position(final Position it) {
        it.lots = field("lots", it.lots);
        it.cost = field("cost", it.cost);
        it.bids = field("bids", it.bids);
        it.asks = field("asks", it.asks);
        it.leverage = (int) field("leverage", it.leverage);
        it.orderCount = (int) field("orderCount", it.orderCount);
        it.fundedRound = (int) field("fundedRound", it.fundedRound);
        final boolean isIsolated = flag("isIsolated", it.isIsolated());
        if (isIsolated != it.isIsolated()) {
            it.isolate(isIsolated);
        }
        if (isIsolated) {
            margin(it.margin);
        }
        it.setSafe(field("safeTicks", it.safeTicks()), it.safeNs());
        it.notionalMax = field("notionalMax", it.notionalMax);
        final long backstopMax = field("backstopMax", it.backstopMax);
        it.filledNs = field("filledNs", it.filledNs);
        it.spent = field("spent", it.spent);
        it.realised = field("realised", it.realised);
        final long countdownNs = field("countdownNs", it.countdownNs);
        if (in != null) {
            it.market.setBackstop(it, backstopMax);
            work.countdowns.set(it, countdownNs);
        }
        it.setSafe(it.safeTicks(), field("safeNs", it.safeNs()));
        it.owe(field("owedAmount", it.owedAmount()));
        if (it.lots != 0 && !it.isFund()) {
            holder(it);
        }
        if (in == null) {
            for (int i = 0; i < it.reducingOrderCount(); i++) {
                out.field("reducingOrderId", it.reducingOrderIds.getLong(i));
            }
        } else {
            while (in.remainingFields() > 0) {
                it.addReducingOrder(in.next());
            }
        }
    }

    private void holder(final Position it) {
        final Ranking ranking = it.lots > 0 ? it.market.longs : it.market.shorts;
        it.holderIndex = (int) field("holderIndex", it.holderIndex);
        final long lossKey = key("lossKey", Watch.heap(it, false), it.lossEntry);
        final long gainKey = key("gainKey", Watch.heap(it, true), it.gainEntry);
        final long rankKey = key("rankKey", ranking.candidates, it.rankEntry);
        if (in != null) {
            it.market.holders.add(it);
            if (lossKey != ABSENT) {
                Watch.watch(it, false, lossKey);
            }
            if (gainKey != ABSENT) {
                Watch.watch(it, true, gainKey);
            }
            if (rankKey != ABSENT) {
                ranking.add(it, -rankKey);
            }
        }
    }

    private long key(final String name, final IndexedHeap<Position> heap, final IndexedHeap.Entry<Position> entry) {
        final boolean isThere = flag("hasKey", heap.contains(entry));
        return isThere ? field(name, in == null ? entry.key() : 0) : ABSENT;
    }

    private void begin(final Type type, final String name, final long id) {
        out.record(RecordKind.EXTENSION);
        out.field("type", type.ordinal());
        out.field(name, id);
    }

    /** Writes a value and returns it, or returns the one that is read in its place. */
    long field(final String name, final long value) {
        if (in != null) {
            return in.next();
        }
        out.field(name, value);
        return value;
    }

    private boolean flag(final String name, final boolean value) {
        return field(name, value ? 1 : 0) != 0;
    }

    private void fields(final String name, final long[] values) {
        for (int i = 0; i < values.length; i++) {
            values[i] = field(name, values[i]);
        }
    }

    private Market nextMarket() {
        final Market market = positions.market(in.nextInt());
        require(market != null, "a market is not known");
        return market;
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw new IllegalStateException("snapshot of perpetuals: " + otherwise);
        }
    }
}
