package io.bourse.simulator.market;

import io.bourse.engine.AccountBlock;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentRule;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.RuleLevel;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.simulator.loader.Run;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One exchange from its listing through a few overlapping faults. In a third of them the true price is constant, and the funds
 * must lose nothing. The operator's faults are done on purpose, and do not wait for anybody's consent.
 */
public final class MarketSimulation {
    static final String SUBJECT = "market";
    static final int FAULTS_OF_EXCHANGE = 10;
    /** The mark price has followed a move after this time. */
    private static final int CALMING_SECONDS = 20;
    private static final int QUIET_STEP_SECONDS = 5;
    private static final Runnable NOTHING = () -> { };

    private final List<TruePrice> prices = List.of(new TruePrice(), new TruePrice());
    private final List<Ending> endings = new ArrayList<>();
    private final Scheduler scheduler;
    private final Venue venue;
    private final Outcomes outcomes;
    private final Audit audit;
    private final Crowd crowd;
    private final Deadlines deadlines;
    private final Set<Integer> flickering = new TreeSet<>();
    private final boolean isConstant;
    private final boolean hasOutsiders;
    private final long fund;

    private record Ending(long timeNs, Runnable action) {
    }

    MarketSimulation(final Scheduler scheduler, final RuleLevel level, final BiConsumer<Finding, String> findings) {
        this.scheduler = scheduler;
        venue = new Venue(scheduler, level);
        outcomes = new Outcomes(venue, prices, scheduler.trace(), findings);
        audit = new Audit(venue, findings);
        crowd = new Crowd(scheduler, venue, audit);
        deadlines = new Deadlines(venue, outcomes, prices, findings);
        isConstant = scheduler.chance(1.0 / 3);
        hasOutsiders = !isConstant || scheduler.chance(0.3);
        fund = scheduler.pick(List.of(10_000L, 10_000_000L, 1_000_000_000L));
    }

    /** Runs one exchange after another, until they have had this many faults or one has broken a promise. */
    public static Run run(final Scheduler scheduler, final long seed, final int faultCount) {
        final Trace trace = scheduler.trace();
        final BiConsumer<Finding, String> findings = (finding, text) -> {
            if (!trace.hasViolations()) {
                trace.violation(SUBJECT, finding + ": " + text);
            }
        };
        int count = 0;
        try {
            do {
                count += new MarketSimulation(scheduler, RuleLevel.newest(), findings)
                    .run(Math.min(FAULTS_OF_EXCHANGE, faultCount - count));
            } while (count < faultCount && !trace.hasViolations());
        } catch (final RuntimeException failure) {
            trace.onFailure(failure);
        }
        return scheduler.result(seed, count, 0);
    }

    /** Returns the number of faults that it has injected. */
    int run(final int faultCount) {
        venue.open(outcomes, fund);
        if (!isConstant) {
            prices.getFirst().spread(scheduler.random());
        }
        stayQuiet(CALMING_SECONDS);
        prices.getFirst().move(scheduler.pick(List.of(-0.25, -0.05, 0.2)));
        stayQuiet(CALMING_SECONDS);
        if (scheduler.chance(0.5)) {
            Venue.MARKETS.forEach(this::offerBackstop);
        }
        live(15);
        final List<MarketFault> kinds = Stream.of(MarketFault.values()).filter(it -> !isConstant || !it.movesIndex).toList();
        int count = 0;
        for (; count < faultCount && !scheduler.trace().hasViolations(); count++) {
            final MarketFault kind = scheduler.pick(isConstant || scheduler.chance(0.7) ? kinds :
                List.of(MarketFault.CRASH, MarketFault.GAP, MarketFault.GAP_IN_HALT));
            final int market = kind.movesIndex ? 1 : scheduler.pick(Venue.MARKETS);
            scheduler.trace().count("fault " + kind);
            scheduler.trace().note(Trace.FAULT, kind + " in market " + market);
            final Runnable ending = begin(kind, market, prices.get(market - 1));
            endAfter(scheduler.random().nextInt(3, scheduler.chance(0.2) ? 200 : 50), ending);
            live(scheduler.random().nextInt(1, 25));
        }
        live(60);
        return count;
    }

    /** Returns what ends the fault. */
    private Runnable begin(final MarketFault kind, final int market, final TruePrice price) {
        final long account = scheduler.pick(Venue.TRADERS);
        return switch (kind) {
            case CRASH -> during(it -> price.driftPerSecond = it, scheduler.random().nextDouble(-0.015, 0.008), 0.0);
            case GAP -> during(price::move, scheduler.random().nextDouble(-0.3, 0.2), 0.0);
            case GAP_BESIDE_OUTAGE -> {
                endAfter(12, () -> price.move(-0.2));
                yield during(it -> prices.getLast().workingSources = it, 0, Venue.SOURCES);
            }
            case GAP_IN_OUTAGE -> {
                crowd.actOnTip(market, price.ticks);
                endAfter(12, () -> price.move(scheduler.pick(List.of(-0.4, -0.2, 0.3))));
                yield during(it -> price.workingSources = it, 0, Venue.SOURCES);
            }
            case GAP_IN_HALT -> {
                crowd.actOnTip(market, price.ticks);
                price.move(scheduler.pick(List.of(-0.2, 0.2)));
                yield during(it -> venue.setState(market, it), InstrumentState.HALT, InstrumentState.TRADING);
            }
            case NONSENSE -> {
                // Several such moments in a row would be a price that lasts.
                price.nonsenseSeconds = price.honestSeconds > 2 * CALMING_SECONDS ? scheduler.random().nextInt(1, 4) : 0;
                yield NOTHING;
            }
            case FLICKER -> {
                flickering.add(market);
                yield () -> flickering.remove(market);
            }
            case WRONG_SOURCE, STOLEN_KEY -> {
                price.isKeyStolen = kind == MarketFault.STOLEN_KEY;
                yield during(it -> price.falsehood = it, scheduler.pick(List.of(0.0006, 0.91, 0.96, 0.992, 1.04, 3.0)), 1.0);
            }
            case SOURCE_DOWN -> during(it -> price.workingSources = it, Venue.SOURCES - 1, Venue.SOURCES);
            case FEED_DOWN -> during(it -> price.workingSources = it, scheduler.random().nextInt(2), Venue.SOURCES);
            case THIN_BOOK -> during(it -> crowd.spread = it, scheduler.pick(List.of(0.004, 0.022, 0.06)), Crowd.USUAL_SPREAD);
            case MAKERS_GONE -> during(it -> crowd.depthLots = it, scheduler.pick(List.of(0L, 20L)), Crowd.USUAL_DEPTH_LOTS);
            case HALT -> during(it -> venue.setState(market, it), InstrumentState.HALT, InstrumentState.TRADING);
            case AUCTION -> during(it -> venue.setState(market, it), InstrumentState.AUCTION, InstrumentState.TRADING);
            case RESTORE -> backUp();
            case ACCOUNT_BLOCKED -> during(block ->
                venue.run(0, it -> venue.engine.accounts().blockAccount(it, account, block.code())),
                scheduler.pick(List.of(AccountBlock.TRADING, AccountBlock.FROZEN)), AccountBlock.NONE);
            case STORAGE_LOW -> during(isLow -> venue.engine.storage(0, 1, isLow), true, false);
            case NARROW_RANGE -> during(it -> setRange(market, it), 1, 500);
            case REDUCE_ONLY -> during(isOn -> venue.run(0, it -> venue.perpetuals.setReduceOnly(it, market, isOn)), true, false);
            case CUSTOMER_LIMITED -> during(cap -> venue.run(0, it -> venue.perpetuals.limitCustomer(it, market, account, cap)),
                1_000_000L, 0L);
            case BACKSTOP_OFFERED -> offerBackstop(market);
            case DELISTING -> delist(market);
            case QUIET_HOUR -> passHour();
        };
    }

    private static <V> Runnable during(final Consumer<V> setting, final V value, final V afterwards) {
        setting.accept(value);
        return () -> setting.accept(afterwards);
    }

    private void endAfter(final int seconds, final Runnable action) {
        endings.add(new Ending(venue.nowNs() + seconds * Venue.SECOND_NS, action));
    }

    private Runnable offerBackstop(final int market) {
        final long account = scheduler.pick(scheduler.pick(List.of(List.of(Venue.MAKER), Venue.TRADERS, Venue.GROUP)));
        return during(cap -> venue.run(account, it -> venue.perpetuals.offerBackstop(it, market, cap)),
            Venue.NOTIONAL_MAX / scheduler.pick(List.of(1, 100)), 0L);
    }

    private void setRange(final int market, final int basisPoints) {
        final InstrumentChange change = new InstrumentChange();
        change.instrumentId = market;
        change.set(InstrumentRule.PRICE_RANGE_BASIS_POINTS, basisPoints);
        venue.run(0, it -> venue.engine.markets().changeInstrument(it, change));
    }

    /** A restore takes a while, and the operator then opens the markets. */
    private Runnable backUp() {
        final StoredState backup = new StoredState();
        venue.engine.accept(backup);
        final long settledFunds = audit.settledFunds;
        return () -> {
            scheduler.trace().note(Trace.FAULT, "the backup is restored");
            venue.pass(15);
            venue.restore(backup);
            audit.settledFunds = settledFunds;
            endAfter(10, () -> Venue.MARKETS.forEach(market -> venue.setState(market, InstrumentState.TRADING)));
        };
    }

    private Runnable delist(final int market) {
        crowd.actOnTip(market, prices.get(market - 1).ticks);
        if (scheduler.chance(0.5)) {
            venue.setState(market, InstrumentState.DELISTED);
        } else {
            venue.run(0, it -> venue.perpetuals.scheduleDelisting(it, market, it.timestampNs + 20 * Venue.SECOND_NS, 0));
        }
        return () -> venue.run(0, it -> venue.perpetuals.shareDeficit(it, market));
    }

    /** The book stays as it is through a funding round. */
    private Runnable passHour() {
        prices.getFirst().driftPerSecond = 0;
        stayQuiet(3_600);
        return NOTHING;
    }

    private void stayQuiet(final int seconds) {
        for (int i = 0; i < seconds; i += QUIET_STEP_SECONDS) {
            pass(QUIET_STEP_SECONDS);
        }
    }

    private void live(final int seconds) {
        for (int i = 0; i < seconds && !scheduler.trace().hasViolations(); i++) {
            final List<Ending> due = endings.stream().filter(it -> it.timeNs <= venue.nowNs()).toList();
            endings.removeAll(due);
            due.forEach(it -> it.action.run());
            flickering.stream().filter(venue::isOpen).forEach(market -> {
                venue.setState(market, InstrumentState.HALT);
                venue.setState(market, InstrumentState.TRADING);
            });
            pass(1);
            for (final int market : Venue.MARKETS) {
                final long trueTicks = prices.get(market - 1).ticks;
                if (hasOutsiders) {
                    crowd.quote(market, trueTicks);
                    crowd.trade(market, trueTicks);
                    crowd.welcome(market, trueTicks);
                }
                crowd.collude(market, trueTicks);
            }
            deadlines.check();
            if (isConstant) {
                audit.checkFunds(prices);
            }
        }
    }

    private void pass(final int seconds) {
        Venue.MARKETS.forEach(market -> prices.get(market - 1).feed(venue, market));
        venue.pass(seconds);
    }
}
