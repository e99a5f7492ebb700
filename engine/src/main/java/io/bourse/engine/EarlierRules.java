package io.bourse.engine;

import io.bourse.engine.collection.Hashing;

import static io.bourse.engine.RuleLevel.V0_10;
import static io.bourse.engine.RuleLevel.V0_11;
import static io.bourse.engine.RuleLevel.V0_12;
import static io.bourse.engine.RuleLevel.V0_13;
import static io.bourse.engine.RuleLevel.V0_9;

/**
 * Creates the parts of the engine that behaved differently in an earlier release (docs/reference/earlier-rules.md). Each
 * overrides today's rule while such a log is replayed. No other instance of their classes exists, so calls stay monomorphic.
 */
final class EarlierRules {
    private final Rules rules;
    private final EngineListener listener;
    private final Limits limits;
    private final OpenOrders orders;
    private final Expiries expiries;

    EarlierRules(
        final Rules rules, final EngineListener listener, final Limits limits, final OpenOrders orders, final Expiries expiries) {
        this.rules = rules;
        this.listener = listener;
        this.limits = limits;
        this.orders = orders;
        this.expiries = expiries;
    }

    /** Members agree only on what their snapshots hold, so a field that comes with a level starts anew. */
    void raise(final RuleLevel level, final Ledger ledger, final InstrumentTable instruments, final TransferWindow transfers) {
        if (rules.since(level)) {
            return;
        }
        for (int i = 1; i <= ledger.accountCount() && !rules.since(V0_12); i++) {
            forgetLaterFields(ledger.accountAt(i));
        }
        if (!rules.since(V0_9)) {
            transfers.recentIds.restore(0, 0, 0);
            for (final Instrument instrument : instruments.listed()) {
                instrument.isUnused = false;
            }
        }
        rules.level = level;
    }

    private void forgetLaterFields(final Account account) {
        for (QuoteSet set = account.firstQuoteSet; set != null; set = set.nextOfAccount) {
            set.netLots = 0;
            set.usedNs = rules.since(V0_9) ? set.usedNs : expiries.nowNs;
        }
        if (!rules.since(V0_9)) {
            account.recentIds.restore(0, 0, 0);
            for (int i = 0; i < account.orderIds.size(); i++) {
                if (orders.get(account.orderIds.get(i)) instanceof final Order order) {
                    order.updatedNs = 0;
                }
            }
        }
    }

    Shares shares() {
        return new Shares() {
            @Override
            boolean allows(final long count, final int limit, final long ofFamily, final int familyLimit) {
                return rules.since(V0_9) ? super.allows(count, limit, ofFamily, familyLimit) : count < limit;
            }

            @Override
            boolean allowsFree(final int count, final int limit, final Account account, final boolean holdsLittle) {
                return rules.since(V0_9) ? super.allowsFree(count, limit, account, holdsLittle) : count < limit;
            }
        };
    }

    SpotClearing spotClearing(final Ledger ledger) {
        return new SpotClearing(ledger) {
            @Override
            public RejectReason checkTerms(final OrderRequest request) {
                final RejectReason reason = super.checkTerms(request);
                final boolean isUnknown = request.selfTradePrevention == OrderRequest.ALLOW_SELF_TRADES && !rules.since(V0_10);
                return reason == null && isUnknown ? RejectReason.INVALID_SELF_TRADE_PREVENTION : reason;
            }

            @Override
            long makerFee(final Trade trade, final long base, final Asset takerAsset, final long rebateMax) {
                return super.makerFee(trade, base, takerAsset, rebateMax + (rules.since(V0_9) ? 0 : takerAsset.feesCollected));
            }
        };
    }

    /** Under the rules of 0.8, a pending trailing stop holds no place, and every order of a list counts as a trailing stop. */
    Capacity capacity(final Shares shares) {
        return new Capacity(limits, orders, shares) {
            @Override
            boolean hasTrailing(final Account account, final Instrument instrument, final Order original) {
                if (rules.since(V0_9)) {
                    return super.hasTrailing(account, instrument, original);
                }
                final boolean frees = original != null && original.location == OrderLocation.PARKED &&
                    original.details.trailingDeltaBasisPoints != 0;
                final int others = listedOrders - (frees ? 1 : 0);
                return instrument.stops.trailingCount() + others < limits.of(Limit.TRAILING_ORDERS) &&
                    instrument.stops.trailingCount(account.master) + others < limits.of(Limit.TRAILING_ORDERS_PER_ACCOUNT);
            }

            @Override
            boolean hasPending(final Account account, final Instrument instrument, final boolean trailing) {
                return !rules.since(V0_9) || super.hasPending(account, instrument, trailing);
            }
        };
    }

    MassCancels massCancels(final OrderLifecycle lifecycle) {
        return new MassCancels(orders, lifecycle) {
            @Override
            int unprotective(final Account account, final int instrumentId, final long sessionId, final CloseReason reason) {
                return rules.since(V0_11) ? super.unprotective(account, instrumentId, sessionId, reason) :
                    some(account, instrumentId, null, sessionId, false, reason);
            }
        };
    }

    MarginChecks marginChecks(final OrderLifecycle lifecycle) {
        return new MarginChecks(orders, lifecycle, expiries) {
            @Override
            boolean hasMargin(final Instrument instrument) {
                return super.hasMargin(instrument) && rules.since(V0_11);
            }

            @Override
            long rehearse(final Order taker, final long wantedLots, final long limitTicks, final int makersMax) {
                return super.rehearse(taker, wantedLots, limitTicks, rules.since(V0_11) ? makersMax : Integer.MAX_VALUE);
            }

            @Override
            long restingLimit(final Order order, final long limitTicks) {
                return rules.since(V0_12) ? super.restingLimit(order, limitTicks) : limitTicks;
            }

            @Override
            Order ownObstacle(final Order maker, final Order taker) {
                return rules.since(V0_12) ? super.ownObstacle(maker, taker) : null;
            }

            @Override
            boolean awaitsEntry(final Order order) {
                return rules.since(V0_12) && super.awaitsEntry(order);
            }
        };
    }

    QuoteSets quoteSets(final MassCancels massCancels, final InstrumentTable instruments, final Shares shares) {
        return new QuoteSets(massCancels, instruments, orders, expiries, shares, limits) {
            @Override
            boolean isReplaceable(final QuoteSet set) {
                return rules.since(V0_9) && super.isReplaceable(set);
            }
        };
    }

    Trades trades(final OrderLifecycle lifecycle, final QuoteSets quoteSets) {
        return new Trades(listener, lifecycle, quoteSets, expiries) {
            @Override
            boolean mayMoveMarket(final Order maker, final Order taker) {
                return super.mayMoveMarket(maker, taker) || !rules.since(V0_9);
            }
        };
    }

    Matcher matcher(
        final InstrumentTable instruments, final OrderLifecycle lifecycle, final MarginChecks margins,
        final TriggeredStops triggered, final Trades trades, final TouchedBooks touched, final UnexpiredOrders live,
        final Capacity capacity, final QuoteSets quoteSets) {
        return new Matcher(listener, instruments, orders, lifecycle, margins, triggered, trades, touched, live, quoteSets) {
            @Override
            CloseReason expiryReason(final Order order, final boolean outsideBand) {
                final CloseReason reason = super.expiryReason(order, outsideBand);
                final boolean needsLevel = order.triggered && reason == null && !rules.since(V0_9);
                return needsLevel && !capacity.hasLevel(order.account, order.instrument, order.side, order.priceTicks, null) ?
                    CloseReason.CAPACITY : reason;
            }
        };
    }

    Activations activations(
        final OrderLifecycle lifecycle, final TriggeredStops triggered, final OrderLists lists, final Capacity capacity,
        final Matcher matcher, final MarginChecks margins) {
        return new Activations(listener, lifecycle, expiries, triggered, lists, matcher, margins) {
            @Override
            void park(final Order stop) {
                if (rules.since(V0_9) || capacity.hasStop(stop.account, stop.instrument, stop.triggersRising(),
                    stop.details.stopPriceTicks, stop.details.trailingDeltaBasisPoints != 0, null)) {
                    super.park(stop);
                } else {
                    lifecycle.expire(stop, CloseReason.CAPACITY);
                }
            }
        };
    }

    InstrumentCommands instrumentCommands(
        final InstrumentTable instruments, final Misfits misfits, final Delistings delistings, final Auctions auctions) {
        return new InstrumentCommands(listener, instruments, misfits, delistings, expiries, auctions) {
            @Override
            boolean areFunded(final Instrument instrument, final int tiers, final int makerFeePpm, final int takerFeePpm) {
                return !rules.since(V0_9) || super.areFunded(instrument, tiers, makerFeePpm, takerFeePpm);
            }

            @Override
            boolean extendsInterruption(final Instrument instrument) {
                return rules.since(V0_9) && super.extendsInterruption(instrument);
            }

            @Override
            void onDelisted(final Instrument instrument) {
                if (rules.since(V0_11)) {
                    super.onDelisted(instrument);
                } else {
                    misfits.cancel(instrument, Misfits.Kind.ANY, CloseReason.DELISTED);
                }
            }

            @Override
            void repeatAnnouncement(final Instrument instrument) {
                if (rules.since(V0_12)) {
                    super.repeatAnnouncement(instrument);
                }
            }
        };
    }

    Definitions definitions(final Ledger ledger, final InstrumentTable instruments) {
        return new Definitions(listener, ledger, instruments) {
            @Override
            boolean isFunded(final InstrumentDefinition definition) {
                return !rules.since(V0_9) || super.isFunded(definition);
            }

            @Override
            boolean needsFeesInQuote(final InstrumentDefinition definition, final Asset base) {
                return rules.since(V0_13) && super.needsFeesInQuote(definition, base);
            }
        };
    }

    DueWork dueWork(final TriggeredStops triggered, final ClientSessions clientSessions, final QuoteSets quoteSets) {
        return new DueWork(limits, expiries, triggered, clientSessions, quoteSets) {
            @Override
            void reclaim(final long untilNs) {
                if (rules.since(V0_9)) {
                    super.reclaim(untilNs);
                }
            }
        };
    }

    /** Until 0.10, a dead man's switch or a lost session was one item of due work, however many orders it had. */
    DueTask cancellingTask(final DueTask task) {
        return new DueTask() {
            @Override
            public long nextDeadlineNs() {
                return task.nextDeadlineNs();
            }

            @Override
            public int runDue(final long nowNs, final int budget) {
                if (rules.since(V0_11) || budget == 0) {
                    return task.runDue(nowNs, budget);
                }
                int count = 0;
                while (count < budget && task.runDue(nowNs, 1) == 1) {
                    count++;
                }
                return count;
            }
        };
    }

    /** Under the rules of 0.8, UNCHANGED and ONLY_LOWER are as invalid as any negative number. */
    OrderCommands orderCommands(
        final Ledger ledger, final InstrumentTable instruments, final OrderLists lists, final OrderValidator validator,
        final Amendments amendments, final OrderLifecycle lifecycle, final Matcher matcher, final UnexpiredOrders live,
        final Retries recent) {
        return new OrderCommands(ledger, instruments, orders, lists, validator, amendments, lifecycle, matcher, live, recent) {
            @Override
            boolean isByAmount(final OrderRequest request, final Instrument instrument) {
                return super.isByAmount(request, instrument) && rules.since(V0_9);
            }

            @Override
            RejectReason amend(
                final Order order, final long priceTicks, final long lots, final ClientOrderId id, final CommandResult result) {
                return rules.since(V0_9) ? super.amend(order, priceTicks, lots, id, result) :
                    amendments.amend(order, priceTicks, lots, id, result);
            }
        };
    }

    /** Until 0.11, an impossible side rejected the whole request. */
    QuoteCommands quoteCommands(
        final Ledger ledger, final InstrumentTable instruments, final OrderValidator validator, final Amendments amendments,
        final OrderLifecycle lifecycle, final OrderCommands commands, final QuoteSets quoteSets) {
        return new QuoteCommands(listener, ledger, instruments, orders, validator, amendments, lifecycle, commands, quoteSets) {
            @Override
            RejectReason check(final Quote quote) {
                final RejectReason reason = super.check(quote);
                if (rules.since(V0_12) || reason == RejectReason.UNKNOWN_INSTRUMENT) {
                    return reason;
                }
                if (quote.bidQuantityLots < 0 || quote.askQuantityLots < 0) {
                    return RejectReason.INVALID_QUANTITY;
                }
                return checkSide(quote.bidPriceTicks, quote.bidQuantityLots) == null &&
                    checkSide(quote.askPriceTicks, quote.askQuantityLots) == null ? reason : RejectReason.INVALID_PRICE;
            }
        };
    }

    /** Under the rules of 0.8, the limits count all ids that were ever used, and the total of deposits can overflow. */
    Transfers transfers(final Ledger ledger, final Hashing hashing, final Shares shares) {
        final TransferWindow window = new TransferWindow(limits, hashing, expiries, shares) {
            @Override
            boolean hasRoom(final Account account, final boolean isByUser) {
                if (rules.since(V0_9)) {
                    return super.hasRoom(account, isByUser);
                }
                int ofFamily = 0;
                for (Account member = account.master; member != null; member = member.nextOfFamily) {
                    ofFamily += member.transferCount + (member.usedTransferIds == null ? 0 : member.usedTransferIds.count());
                }
                return ofFamily < limits.of(Limit.TRANSFER_IDS_PER_ACCOUNT) &&
                    count() + usedIdCount() < limits.of(Limit.TRANSFER_IDS);
            }
        };
        return new Transfers(limits, listener, ledger, window, shares) {
            @Override
            boolean overflows(final Asset asset, final long amount) {
                return super.overflows(asset, amount) || !rules.since(V0_9) && amount > Long.MAX_VALUE - asset.depositsTotal;
            }
        };
    }
}
