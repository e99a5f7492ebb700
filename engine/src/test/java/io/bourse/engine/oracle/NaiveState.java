package io.bourse.engine.oracle;

import io.bourse.engine.EngineLimits;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The state of the oracle, held in flat lists, and queries on it. */
final class NaiveState {
    static final int MEMBERS_MAX = 62;

    final EventLog log = new EventLog();
    final List<NaiveInstrument> instruments = new ArrayList<>();
    /** By id; 0 is the fee account. */
    final List<NaiveAccount> accounts = new ArrayList<>();
    /** All open orders in id order, including those outside the book. */
    final List<NaiveOrder> open = new ArrayList<>();
    /** Account and session. */
    final List<long[]> blockedSessions = new ArrayList<>();
    final Set<Long> ordersWithWaivedFees = new HashSet<>();
    /** In the order in which they were opened. */
    final List<NaiveSession> sessions = new ArrayList<>();
    /** In the order in which they were created. */
    final List<NaiveQuotes.QuoteSet> quoteSets = new ArrayList<>();
    /** Quote sets that the order being matched has triggered. */
    final List<NaiveQuotes.QuoteSet> triggeredSets = new ArrayList<>();
    /** Instrument, side and price of the levels that the command has changed. */
    final List<long[]> touched = new ArrayList<>();
    /** Instruments whose books the command has changed, visibly or not, in the order of the first change. */
    final Set<Integer> changedBooks = new LinkedHashSet<>();
    /** Cluster members that are low on disk space. */
    final Set<Integer> lowMembers = new TreeSet<>();
    /** Orders that have expired because they met an own order outside the price range. */
    final Set<Long> heldByOwnOrders = new TreeSet<>();
    final Set<Long> removedAssets = new TreeSet<>();
    final Set<Long> removedInstruments = new TreeSet<>();
    /** Instruments that were defined by the rules of 0.9 and have accepted no order. */
    final Set<Long> unusedInstruments = new TreeSet<>();
    EngineLimits limits;
    int sessionsMax = 65_536;
    int quoteSetsMax = 65_536;
    int sessionsOfAccountMax = 16;
    int quoteSetsOfAccountMax = 16;
    int members;
    /** Code of the level of rules. */
    int rules = 8;
    long nowNs;
    long lastOrderId;
    long lastTurn;

    /** Returns whether fewer than a majority of members have enough disk space. */
    boolean isStorageLow() {
        return members > 0 && members - lowMembers.size() < members / 2 + 1;
    }

    /** Whether a table whose entries need money has a place for a family that holds this many of them. */
    boolean hasShare(final long used, final int limit, final long held, final int mostHeld) {
        final boolean little = held == 0 || held < mostHeld / 1_000;
        return limit - used > (little || !hasRulesOf9() ? 0 : limit / 8);
    }

    /** Whether a table that costs no money has a place for the family of an account. */
    boolean hasFreeShare(final long used, final int limit, final long accountId, final boolean little) {
        final boolean rich = family(account(accountId)).stream()
            .flatMap(it -> Stream.concat(Stream.of(it.available), Stream.of(it.locked))).anyMatch(money -> money.signum() > 0);
        return limit - used > (hasRulesOf9() ? (little ? 0 : limit / 8) + (rich ? 0 : limit / 4) : 0);
    }

    boolean hasRulesOf9() {
        return rules >= 9;
    }

    NaiveState(final EngineLimits limits) {
        this.limits = limits;
        accounts.add(new NaiveAccount());
    }

    NaiveInstrument instrument(final long id) {
        return id < 1 || id > instruments.size() || removedInstruments.contains(id) ? null : instruments.get((int) id - 1);
    }

    /** Returns null for an unknown id and for the fee account (0). */
    NaiveAccount account(final long id) {
        return id < 1 || id >= accounts.size() ? null : accounts.get((int) id);
    }

    /** The master of an account and all its sub-accounts, by id. */
    List<NaiveAccount> family(final NaiveAccount account) {
        return accounts.stream().filter(it -> it.family == account.family).toList();
    }

    boolean isFamily(final long accountId, final long otherId) {
        return account(accountId).family == account(otherId).family;
    }

    void logChanged(final NaiveAccount account) {
        log.add(EventKind.ACCOUNT_CHANGED, account.id, account.frozen ? 1 : account.blocked ? 2 : 0, account.group, account.tier,
            account.maxOrders, account.maxNotional, account.feesInQuote ? 1 : 0);
    }

    void setState(final NaiveInstrument instrument, final int state, final long auctionEndNs) {
        instrument.state = state;
        instrument.auctionEndNs = auctionEndNs;
        instrument.indicationNs = 0;
        indicateSoon(instrument);
        log.add(EventKind.STATE, instrument.id, state, auctionEndNs);
    }

    void indicateSoon(final NaiveInstrument instrument) {
        if (instrument.state == NaiveInstrument.AUCTION && instrument.indicationNs == 0) {
            instrument.indicationNs = nowNs + 100_000_000;
        }
    }

    List<NaiveOrder> resting(final int instrumentId) {
        return open.stream().filter(it -> it.location == NaiveOrder.Location.RESTING && it.instrumentId == instrumentId).toList();
    }

    /** GTD by expiry, then DAY by end of session; the open orders are in order of their ids. */
    NaiveOrder nextDue() {
        NaiveOrder next = null;
        for (final NaiveOrder order : open) {
            if (order.isDue(nowNs) && (next == null ||
                (order.sessionEnded == next.sessionEnded ? dueNs(order) < dueNs(next) : next.sessionEnded))) {
                next = order;
            }
        }
        return next;
    }

    private static long dueNs(final NaiveOrder order) {
        return order.sessionEnded ? order.sessionEndNs : order.expires;
    }

    NaiveAccount fees() {
        return accounts.get(0);
    }

    /** Number of the next report about an order. */
    long report(final NaiveOrder order) {
        return ++account(order.accountId).reports;
    }

    boolean isSessionBlocked(final long accountId, final long session) {
        for (final long[] blocked : blockedSessions) {
            if (blocked[0] == accountId && blocked[1] == session) {
                return true;
            }
        }
        return false;
    }

    /** Finds an order by order id or client order id. The operator can find any account's order by order id. */
    NaiveOrder find(final long accountId, final long orderId, final long[] words, final int offset) {
        for (final NaiveOrder order : open) {
            if (orderId != 0 ? order.id == orderId && (accountId == 0 || order.accountId == accountId)
                : order.accountId == accountId && order.hasClientId() && order.hasClientId(words, offset)) {
                return order;
            }
        }
        return null;
    }

    NaiveQuotes.QuoteSet quoteSet(final long accountId, final long id) {
        for (final NaiveQuotes.QuoteSet set : quoteSets) {
            if (set.accountId == accountId && set.id == id) {
                return set;
            }
        }
        return null;
    }

    /** Returns the order for one side of a quote, or null. */
    NaiveOrder quote(final NaiveQuotes.QuoteSet set, final int instrumentId, final int side) {
        for (final NaiveOrder order : open) {
            if (order.accountId == set.accountId && order.quoteSet == set.id && order.instrumentId == instrumentId &&
                order.side == side) {
                return order;
            }
        }
        return null;
    }

    /** Returns the resting order with the highest priority on a side. */
    NaiveOrder best(final int instrumentId, final boolean buy, final boolean liveOnly) {
        NaiveOrder best = null;
        for (final NaiveOrder order : open) {
            if (order.location == NaiveOrder.Location.RESTING && order.instrumentId == instrumentId && order.isBuy() == buy &&
                (!liveOnly || !order.isDue(nowNs)) && (best == null || isBefore(order, best))) {
                best = order;
            }
        }
        return best;
    }

    static boolean isBefore(final NaiveOrder order, final NaiveOrder other) {
        return order.price != other.price ? order.isBuy() == order.price > other.price : order.turn < other.turn;
    }

    boolean isOwn(final NaiveOrder one, final NaiveOrder other) {
        final long group = account(one.accountId).group;
        return isFamily(one.accountId, other.accountId) || group != 0 && group == account(other.accountId).group;
    }

    boolean movesMarket(final NaiveOrder one, final NaiveOrder other) {
        return !hasRulesOf9() || !isOwn(one, other);
    }

    int openCount(final long accountId) {
        int count = 0;
        for (final NaiveOrder order : open) {
            count += isFamily(order.accountId, accountId) ? 1 : 0;
        }
        return count;
    }

    /** Whether an order shares the level that another one rests or is parked at. */
    private static boolean isSameLevel(final NaiveOrder order, final NaiveOrder other) {
        if (order.instrumentId != other.instrumentId || order.location != other.location) {
            return false;
        }
        return order.location == NaiveOrder.Location.RESTING ? order.side == other.side && order.price == other.price
            : order.triggersUpwards() == other.triggersUpwards() && order.stop == other.stop;
    }

    private static boolean hasLevel(final NaiveOrder order) {
        return order.location == NaiveOrder.Location.RESTING ||
            order.location == NaiveOrder.Location.PARKED && order.trailing == 0;
    }

    /** Returns whether the order fits at this location, with {@code gone} removed and {@code taken} more levels in use. */
    boolean hasRoom(final NaiveOrder order, final NaiveOrder.Location location, final NaiveOrder gone, final int taken) {
        if (open.size() + taken < limits.levels() / 2) {
            return true;
        }
        final NaiveOrder.Location before = order.location;
        order.location = location;
        final List<NaiveOrder> levels = new ArrayList<>();
        boolean found = false;
        for (final NaiveOrder other : open) {
            if (other != gone && other != order && hasLevel(other)) {
                found |= isSameLevel(order, other);
                boolean known = false;
                for (final NaiveOrder level : levels) {
                    known |= isSameLevel(level, other);
                }
                if (!known) {
                    levels.add(other);
                }
            }
        }
        order.location = before;
        final boolean takesOver = gone != null && gone != order && hasLevel(gone) &&
            levels.stream().noneMatch(it -> isSameLevel(it, gone));
        return found || takesOver ||
            hasShare(levels.size() + taken, limits.levels(), openCount(order.accountId) + taken, limits.openOrdersPerAccount());
    }

    void touch(final NaiveOrder order) {
        changedBooks.add(order.instrumentId);
        for (final long[] level : touched) {
            if (level[0] == order.instrumentId && level[1] == order.side && level[2] == order.price) {
                return;
            }
        }
        touched.add(new long[] {order.instrumentId, order.side, order.price});
    }

    /** Logs the changed levels at the end of a command, grouped by instrument in order of first change. */
    void flush() {
        for (final int instrumentId : changedBooks) {
            indicateSoon(instrument(instrumentId));
            for (final long[] level : touched) {
                if (level[0] == instrumentId) {
                    logLevel(level);
                }
            }
        }
        changedBooks.clear();
        touched.clear();
    }

    private void logLevel(final long[] level) {
        long lots = 0;
        long count = 0;
        for (final NaiveOrder order : open) {
            if (order.location == NaiveOrder.Location.RESTING && order.instrumentId == level[0] && order.side == level[1] &&
                order.price == level[2]) {
                lots += order.shown;
                count++;
            }
        }
        log.add(EventKind.BOOK, level[0], level[1], level[2], lots, count, ++instrument(level[0]).lastUpdateId);
    }

    /** Returns the open quantity times the limit price or, without one, the initial trigger price. */
    BigInteger openNotional(final NaiveOrder order) {
        return instrument(order.instrumentId).quoteOf(order.hasLimit() ? order.price : order.firstStop, order.remaining);
    }
}
