package io.bourse.derivatives;

import io.bourse.engine.Engine;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Answers queries about perpetuals. It changes nothing. */
public class PerpetualViews {
    private static final int QUANTILES = 5;
    private static final int QUANTILE_SAMPLES = 50;

    private final Engine engine;
    private final Deficits deficits;
    private final Positions positions;
    private final Watch watch;

    PerpetualViews(final Engine engine, final Positions positions, final Watch watch, final Deficits deficits) {
        this.engine = engine;
        this.deficits = deficits;
        this.positions = positions;
        this.watch = watch;
    }

    /** The last observation of an index source. */
    public record Observation(long priceTicks, long timeNs) {
    }

    /** A margin that has had a margin call. The instrument is 0 for a cross wallet. */
    public record AtRisk(long accountId, int assetId, int instrumentId, long equity, long maintenance) {
    }

    /** The offer of a backstop maker. */
    public record Backstop(long accountId, long notionalMax) {
    }

    /** When a position had its last fill, and the signed value at which closing it would break even. */
    public record Course(long filledNs, long breakEvenValue) {
    }

    /** The course of an account's position. */
    public Course course(final long accountId, final int instrumentId) {
        final Position position = positions.peek(accountId, positions.market(instrumentId));
        return new Course(position.filledNs, position.breakEvenValue());
    }

    /** The backstop makers of a perpetual, in the order in which they are asked. */
    public List<Backstop> backstops(final int instrumentId) {
        return positions.market(instrumentId).backstops.stream()
            .map(it -> new Backstop(it.account().accountId(), it.backstopMax)).toList();
    }

    /** The account that holds the money of all futures wallets and owns the funds; 0 before the first perpetual. */
    public long clearingAccountId() {
        return positions.clearingAccount == null ? 0 : positions.clearingAccount.accountId();
    }

    /** A perpetual, or null. */
    public MarketView market(final int instrumentId) {
        final Market market = positions.market(instrumentId);
        return market == null ? null : market(market);
    }

    public List<MarketView> markets() {
        return positions.markets.stream().map(this::market).toList();
    }

    public Observation observation(final int instrumentId, final int source) {
        final MarkPrice prices = positions.market(instrumentId).prices;
        return new Observation(prices.sources.ticks[source], prices.sources.timesNs[source]);
    }

    /** The futures wallets of an account that hold money, a position or a setting. */
    public List<WalletView> wallets(final long accountId) {
        final Trader trader = positions.trader(accountId);
        return Stream.iterate(trader == null ? null : trader.firstWallet, Objects::nonNull, wallet -> wallet.next)
            .map(this::wallet).filter(it -> it.balance() != 0 || !it.positions().isEmpty()).toList();
    }

    /** The wallets of all accounts, including the clearing account. */
    public Stream<WalletView> allWallets() {
        return positions.sortedTraders().stream().flatMap(trader -> wallets(trader.account.accountId()).stream());
    }

    /** The number of margins below their maintenance margin. */
    public int unsafeCount() {
        return watch.queue.size() + watch.paused.size() + watch.retried.size();
    }

    /** The number of margins that have had a margin call and have not recovered, including the unsafe ones. */
    public int atRiskCount() {
        return unsafeCount() + watch.called.size();
    }

    /** Some of them, with the unsafe ones first. */
    public List<AtRisk> atRisk(final int countMax) {
        return Stream.of(watch.queue, watch.paused, watch.retried, watch.called)
            .flatMap(heap -> IntStream.range(0, Math.min(heap.size(), countMax)).mapToObj(heap::peek)).limit(countMax)
            .map(it -> new AtRisk(it.trader.account.accountId(), it.assetId,
                it.isolated == null ? 0 : it.isolated.market.instrumentId, it.equity(), it.maintenance())).toList();
    }

    /** How early a position would be deleveraged, from 0 to 4 for the first fifth. It is estimated from a sample of holders. */
    public int deleveragingQuantile(final long accountId, final int instrumentId) {
        final Position position = positions.peek(accountId, positions.market(instrumentId));
        if (position.lots == 0) {
            return 0;
        }
        final List<Position> holders = position.market.holders;
        final long score = Ranking.score(position);
        int count = 1;
        int aheadCount = 0;
        for (int i = 0; i < holders.size(); i += Math.ceilDiv(holders.size(), QUANTILE_SAMPLES) | 1) {
            final Position other = holders.get(i);
            if (other != position && other.closingSide() == position.closingSide()) {
                count++;
                aheadCount += Ranking.score(other) > score ? 1 : 0;
            }
        }
        return QUANTILES - 1 - QUANTILES * aheadCount / count;
    }

    MarketView market(final Market it) {
        final Funding funding = it.funding;
        final MarketView.Rates rates = new MarketView.Rates(funding.premium / (Funding.PREMIUM_SCALE / Funding.RATE_SCALE),
            funding.rate, funding.nextRate(it, engine.timestampNs()), funding.nextRoundNs, funding.pool);
        final MarketView.Fund fund = new MarketView.Fund(it.fund.margin.balance, it.fund.lots, it.fund.margin.equity());
        final MarketView.Controls controls = new MarketView.Controls(it.safeguards, it.announced, it.isReduceOnly, it.reopenedNs,
            it.delistingNs, it.expectedTicks, it.sharesDeficit);
        return new MarketView(it.instrumentId, it.terms, it.markTicks(), it.prices.indexTicks, it.prices.isStale, rates,
            it.openInterestLots, it.holders.size(), fund, it.isInDeficit(), unsafeCount(), controls, sourcesTicks(it));
    }

    List<Long> sourcesTicks(final Market market) {
        final IndexSources sources = market.prices.sources;
        final List<Long> prices = new ArrayList<>(Terms.SOURCES_MAX);
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            prices.add(sources.isFresh(market.terms, source, engine.timestampNs()) ? sources.ticks[source] : 0);
        }
        return prices;
    }

    private WalletView wallet(final Margin wallet) {
        final List<WalletView.Holding> holdings = Stream.iterate(wallet.trader.firstPosition, Objects::nonNull, it -> it.next)
            .filter(it -> it.wallet == wallet).map(PerpetualViews::holding).toList();
        return new WalletView(wallet.trader.account.accountId(), wallet.assetId, wallet.balance, wallet.equity(),
            wallet.available(), deficits.withdrawable(wallet), holdings);
    }

    private static WalletView.Holding holding(final Position it) {
        return new WalletView.Holding(it.market.instrumentId, it.lots, it.cost, it.market.markTicks(), it.leverage,
            it.isIsolated(), it.isIsolated() ? it.margin.balance : 0, it.isIsolated() ? it.margin.equity() : 0,
            new WalletView.Needs(it.bids, it.asks, it.positionMargin(), it.orderMargin(), it.maintenance()),
            it.lots == 0 ? 0 : liquidationMicroTicks(it));
    }

    static long liquidationMicroTicks(final Position it) {
        final Terms terms = it.market.terms;
        final int sign = Long.signum(it.lots);
        final long others = it.margin.equity() - it.profit() - (it.margin.maintenance() - it.maintenance());
        int index = terms.bracketCount() - 1;
        // The surplus moves in one direction with the price, so its sign at a floor tells on which side the result lies.
        for (; index > 0; index--) {
            final long floor = terms.bracket(index).floor();
            if (sign * (others + sign * floor - it.cost - terms.maintenance(floor)) <= 0) {
                break;
            }
        }
        final BigInteger slope = BigInteger.valueOf(Math.abs(it.lots) * it.market.unit)
            .multiply(BigInteger.valueOf(sign * Wide.PPM - terms.bracket(index).maintenancePpm()));
        final BigInteger price = BigInteger.valueOf(it.cost - others - terms.deduction(index))
            .multiply(BigInteger.valueOf(Wide.PPM * Wide.PPM)).divide(slope);
        final boolean isTooHigh = price.compareTo(BigInteger.valueOf(it.market.instrument.maxPriceTicks() * Wide.PPM)) > 0;
        return isTooHigh ? 0 : price.max(BigInteger.ZERO).longValueExact();
    }
}
