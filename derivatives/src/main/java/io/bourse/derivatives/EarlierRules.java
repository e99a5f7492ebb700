package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.CloseReason;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.MarginOperations;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderIntent;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;
import io.bourse.engine.Rules;
import io.bourse.engine.Trade;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.engine.RuleLevel.V0_11;
import static io.bourse.engine.RuleLevel.V0_12;
import static io.bourse.engine.RuleLevel.V0_13;

/**
 * Creates the parts of perpetuals that behaved differently in an earlier release (docs/reference/earlier-rules.md). Each
 * overrides today's rule while such a log is replayed. {@link EarlierMarket} does the same for a market.
 */
final class EarlierRules {
    private static final Set<String> FIELDS_SINCE_0_11 = Set.of("safeguard", "keyId", "sharesDeficit", "reopenedNs",
        "isReduceOnly", "isRestricted", "delistingNs", "approvedTicks", "expectedTicks", "unpaidRate", "indexNs",
        "formerMarkTicks", "period", "highTicks", "lowTicks", "formerHighTicks", "formerLowTicks", "isDistressed", "safeTicks",
        "notionalMax", "backstopMax", "filledNs", "spent", "realised", "countdownNs");
    private static final Set<String> FIELDS_SINCE_0_12 = Set.of("step", "reopeningNs", "tradedNs", "fundIndexTicks",
        "formerIndexNs", "agreedTicks", "isDisputed", "safeNs", "owedAmount");
    private static final int FLAGS_OF_0_10 = OrderFlags.REDUCE_ONLY | OrderFlags.CLOSE_POSITION | OrderFlags.TRIGGER_ON_MARK;

    private final Engine engine;
    private final Rules rules;
    private final MarginOperations orders;
    private final Positions positions;

    EarlierRules(final Engine engine, final Positions positions) {
        this.engine = engine;
        this.positions = positions;
        rules = engine.rules();
        orders = engine.extensions().margins();
    }

    /** A field that the snapshots of the rules in force lack is not written, and keeps its first value when they are read. */
    PerpetualRecords records(final MarketCommands markets, final Watch watch, final PerpetualWork work) {
        return new PerpetualRecords(engine, positions, markets, watch, work) {
            @Override
            long field(final String name, final long value) {
                final boolean isLater = !rules.since(V0_12) && FIELDS_SINCE_0_12.contains(name) ||
                    !rules.since(V0_11) && FIELDS_SINCE_0_11.contains(name);
                return isLater ? value : super.field(name, value);
            }
        };
    }

    /** The rules of 0.10 do not keep the course of a position. Every change of it is reported, so it is erased here. */
    Journal journal(final PerpetualListener listener) {
        return new Journal(listener) {
            @Override
            void publish(final Position position) {
                if (!rules.since(V0_11)) {
                    position.filledNs = 0;
                    position.spent = 0;
                    position.realised = 0;
                }
                super.publish(position);
            }
        };
    }

    PerpetualViews views(final Watch watch, final Deficits deficits) {
        return new PerpetualViews(engine, positions, watch, deficits) {
            @Override
            List<Long> sourcesTicks(final Market market) {
                return rules.since(V0_11) ? super.sourcesTicks(market) : List.of();
            }
        };
    }

    OrderChecks orderChecks(final Watch watch, final ReducingOrders reducing) {
        return new OrderChecks(positions, reducing) {
            @Override
            boolean onlyReduces(final Position position, final OrderIntent it) {
                return rules.since(V0_11) && super.onlyReduces(position, it);
            }

            @Override
            boolean isInLiquidation(final Position position, final OrderIntent it) {
                return rules.since(V0_11) ? super.isInLiquidation(position, it) :
                    watch.queue.contains(position.margin.entry) || watch.queue.contains(position.wallet.entry);
            }

            @Override
            long expectedTicks(final Market market, final OrderIntent it) {
                return rules.since(V0_11) ? super.expectedTicks(market, it) : it.priceTicks;
            }

            @Override
            boolean opensAtLoss(final Position position, final OrderIntent it, final long openLoss) {
                return rules.since(V0_11) && super.opensAtLoss(position, it, openLoss);
            }

            @Override
            boolean isWithinCaps(final Account account, final Position position, final long exposure) {
                return rules.since(V0_11) ? super.isWithinCaps(account, position, exposure) :
                    position.market.terms.allows(exposure, position.leverage);
            }
        };
    }

    ReducingOrders reducingOrders() {
        return new ReducingOrders(orders) {
            @Override
            int placeCount(final OrderIntent it) {
                return rules.since(V0_11) ? super.placeCount(it) : Position.REDUCING_ORDERS_MAX;
            }

            @Override
            boolean goesBefore(final Position position, final Order order, final long priceTicks) {
                return !rules.since(V0_11) || super.goesBefore(position, order, priceTicks);
            }
        };
    }

    /** The stops of 0.11 begin with the last step. */
    RestingStops restingStops() {
        return new RestingStops(orders, positions) {
            @Override
            void add(final long orderId, final long priceTicks, final long dueNs, final int step) {
                super.add(orderId, priceTicks, dueNs, rules.since(V0_12) ? step : STEPS);
            }

            @Override
            void retreat(final Position position, final Order order, final long limitTicks) {
                if (rules.since(V0_12)) {
                    super.retreat(position, order, limitTicks);
                }
            }
        };
    }

    FillTrials fillTrials(final Fills fills) {
        return new FillTrials(positions, fills) {
            @Override
            long rounding(final Position position) {
                return rules.since(V0_12) ? super.rounding(position) : 0;
            }

            @Override
            boolean drainsStaleWallet(final Position position) {
                return rules.since(V0_12) && super.drainsStaleWallet(position);
            }

            @Override
            CloseReason checkEnlarged(final Position position) {
                return rules.since(V0_11) ? super.checkEnlarged(position) : null;
            }
        };
    }

    PerpetualClearing clearing(
        final OrderChecks checks, final Fills fills, final Watch watch, final FillTrials trials, final ForcedFills forced,
        final PerpetualWork work, final ReducingOrders reducing) {
        return new PerpetualClearing(engine, positions, checks, fills, watch, trials, forced, work, reducing) {
            @Override
            public RejectReason checkTerms(final OrderRequest request) {
                final int known = request.trailingDeltaBasisPoints == 0 ? FLAGS_OF_0_10 : OrderFlags.REDUCE_ONLY;
                final boolean isKnown = rules.since(V0_11) || (request.flags & ~known) == 0;
                return isKnown ? super.checkTerms(request) : RejectReason.INVALID_ORDER_FLAGS;
            }

            @Override
            public RejectReason checkList() {
                return rules.since(V0_12) ? super.checkList() : RejectReason.NOT_ALLOWED_ON_PERPETUAL;
            }

            @Override
            public void reserve(final Order order, final long amount) {
                if (rules.since(V0_11) || !OrderFlags.onlyReduces(order.flags())) {
                    super.reserve(order, amount);
                }
            }

            @Override
            boolean isOwn(final Position maker, final Position taker) {
                return rules.since(V0_11) && super.isOwn(maker, taker);
            }

            @Override
            public void settle(final Trade trade) {
                super.settle(trade);
                if (!rules.since(V0_12)) {
                    positions.market(trade.taker.instrumentId()).tradedNs = 0;
                }
            }

            @Override
            public boolean hasRecentTrade(final Instrument instrument) {
                return !rules.since(V0_12) || super.hasRecentTrade(instrument);
            }
        };
    }

    ImpactPrices impactPrices(final FillTrials trials) {
        return new ImpactPrices(orders, positions, trials) {
            @Override
            long rehearseLevel(final Market market, final int level, final long wantedLots) {
                return rules.since(V0_11) ? super.rehearseLevel(market, level, wantedLots) : market.book().totalLots(level);
            }
        };
    }

    MarginCommands marginCommands(final Fills fills, final Watch watch, final Journal journal, final Deficits deficits) {
        return new MarginCommands(engine, positions, fills, watch, journal, deficits) {
            @Override
            long addition(final Position position, final int leverage) {
                return rules.since(V0_12) ? super.addition(position, leverage) : 0;
            }

            @Override
            RejectReason checkAddition(final Position position, final long amount) {
                if (rules.since(V0_12)) {
                    return super.checkAddition(position, amount);
                }
                return rules.since(V0_11) ? checkFree(position.wallet, amount) : checkRemoval(position.wallet, amount);
            }
        };
    }

    /**
     * Under the rules of 0.10, a stale position shields its wallet. The upgrade must not liquidate such a wallet, so it gets a
     * reprieve until its prices are fresh or it has lost half of its equity.
     */
    Watch watch(final ReducingOrders reducing, final Journal journal) {
        return new Watch(engine, positions, reducing, journal) {
            @Override
            void review(final Margin margin) {
                final boolean isPaused = paused.contains(margin.entry) || retried.contains(margin.entry);
                if (isPaused && !margin.isDistressed() && margin.isUnsafe() && rules.since(V0_11)) {
                    margin.beginDistress();
                    margin.distress.reprieveEquity = margin.equity() - Math.abs(margin.equity()) / 2;
                }
                super.review(margin);
            }

            @Override
            void noteDistress(final Margin margin) {
                if (rules.since(V0_11)) {
                    super.noteDistress(margin);
                    if (margin.equity() < margin.distress.reprieveEquity || !margin.hasStalePrices()) {
                        margin.distress.reprieveEquity = Distress.NO_REPRIEVE;
                    }
                }
            }

            @Override
            boolean mustWait(final Margin margin) {
                return margin.isDistressed() && margin.distress.reprieveEquity != Distress.NO_REPRIEVE || super.mustWait(margin);
            }

            @Override
            void countDeficit(final Margin margin) {
                if (rules.since(V0_12)) {
                    super.countDeficit(margin);
                }
            }

            @Override
            void onUncovered(final Market market) {
                if (rules.since(V0_13)) {
                    super.onUncovered(market);
                }
            }
        };
    }

    /** Under the rules of 0.11, any negative equity holds transfers. */
    Deficits deficits(final Watch watch) {
        return new Deficits(engine, positions, watch) {
            @Override
            boolean awaitsLiquidation(final int assetId) {
                return rules.since(V0_11) && (super.awaitsLiquidation(assetId) || !rules.since(V0_12) && hasBankrupt(assetId));
            }

            private boolean hasBankrupt(final int assetId) {
                return Stream.of(watch.queue, watch.paused, watch.retried)
                    .flatMap(heap -> IntStream.range(0, heap.size()).mapToObj(heap::peek))
                    .anyMatch(margin -> margin.assetId == assetId && margin.isDistressed() && margin.distress.isBankrupt);
            }
        };
    }

    ForcedFills forcedFills(final Fills fills) {
        return new ForcedFills(engine, fills) {
            @Override
            long offer(final Position position, final long limitTicks, final long lots) {
                return rules.since(V0_11) ? super.offer(position, limitTicks, lots) :
                    orders.force(position.account(), position.market.instrument, position.closingSide(), limitTicks, lots);
            }

            @Override
            void insureDeficit(final Position position) {
                if (rules.since(V0_11)) {
                    super.insureDeficit(position);
                }
            }

            @Override
            long report(final PositionChange.Cause cause, final Position position, final long lots, final long priceTicks) {
                return rules.since(V0_11) ? super.report(cause, position, lots, priceTicks) : 0;
            }
        };
    }

    Backstops backstops(final FillTrials trials, final ForcedFills forced, final Journal journal, final Watch watch) {
        return new Backstops(positions, trials, forced, journal, watch) {
            @Override
            boolean isToken(final Market market, final long fundedAmount) {
                return !rules.since(V0_12) || super.isToken(market, fundedAmount);
            }
        };
    }

    Liquidations liquidations(final ForcedFills forced, final Backstops backstops) {
        final Deleveraging deleveraging = new Deleveraging(orders, forced) {
            @Override
            long withinGain(final Position holder, final Position debtor, final long wantedTicks) {
                return rules.since(V0_12) ? super.withinGain(holder, debtor, wantedTicks) : wantedTicks;
            }

            @Override
            boolean needsOperator(final Market market) {
                return !rules.since(V0_11) || super.needsOperator(market);
            }
        };
        return new Liquidations(forced, backstops, deleveraging) {
            @Override
            void liquidate(final Position position, final int budget, final long nowNs) {
                if (rules.since(V0_11)) {
                    super.liquidate(position, budget, nowNs);
                } else {
                    liquidateAtOnce(position, budget, forced, deleveraging);
                }
            }

            @Override
            long firstOfferTicks(final Position position) {
                return rules.since(V0_12) ? super.firstOfferTicks(position) : position.guaranteedTicks();
            }

            @Override
            long lastOfferTicks(final Position position, final long saleTicks) {
                return rules.since(V0_12) ? super.lastOfferTicks(position, saleTicks) : saleTicks;
            }
        };
    }

    /** The rules of 0.10 try the book once, and hand the rest to the fund or to other holders at the bankruptcy price. */
    private void liquidateAtOnce(
        final Position position, final int budget, final ForcedFills forced, final Deleveraging deleveraging) {
        final long bankruptcyTicks = position.bankruptcyTicks();
        final long lots = position.excessLots();
        final long rangeEndTicks = orders.rangeEnd(position.market.instrument, position.closingSide());
        forced.prepare(bankruptcyTicks, bankruptcyTicks);
        final long tradedLots =
            position.margin.equity() > 0 ? forced.offer(position, position.better(bankruptcyTicks, rangeEndTicks), lots) : 0;
        if (tradedLots == lots || !position.margin.isUnsafe()) {
            return;
        }
        final long heldLots = Math.abs(position.lots);
        if (heldLots <= InsuranceFund.roomLots(position) && InsuranceFund.affords(position, heldLots, bankruptcyTicks)) {
            forced.hand(position, position.market.fund, heldLots, bankruptcyTicks);
        } else if (tradedLots == 0) {
            deleveraging.step(position, heldLots, bankruptcyTicks, budget);
        }
    }
}
