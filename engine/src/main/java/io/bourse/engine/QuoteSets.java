package io.bourse.engine;

import io.bourse.engine.book.Side;
import io.bourse.engine.collection.IntrusiveList;

/**
 * The quote sets of all accounts and their protection. When a fill reaches a limit of a set, all its quotes are cancelled, and
 * the set accepts no quotes until it is reset. See docs/clients/market-making.md.
 */
class QuoteSets {
    /** Longest window, ns. */
    static final long WINDOW_MAX_NS = 3_600_000_000_000L;
    /** After this time without use, a set without quotes can be replaced by a new one of its account. */
    static final long KEPT_NS = 86_400_000_000_000L;

    private final MassCancels massCancels;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final Expiries clock;
    private final Shares shares;
    private final Limits limits;
    /** In no visible order: a snapshot changes it. */
    private final IntrusiveList<QuoteSet> all = new IntrusiveList<>();
    /** No set was last used before this time. Derived: it only saves searches. */
    private long unusedSinceNs;
    /** Sets triggered by the order that is being matched, in the order in which they were triggered. */
    private QuoteSet firstTriggered;
    private QuoteSet lastTriggered;

    QuoteSets(
        final MassCancels massCancels, final InstrumentTable instruments, final OpenOrders orders, final Expiries clock,
        final Shares shares, final Limits limits) {
        this.limits = limits;
        this.massCancels = massCancels;
        this.instruments = instruments;
        this.orders = orders;
        this.clock = clock;
        this.shares = shares;
    }

    int count() {
        return all.size();
    }

    /** The quote set of an account; null if it was never reset, or has been removed. */
    static QuoteSet find(final Account account, final int quoteSetId) {
        QuoteSet set = account.firstQuoteSet;
        while (set != null && set.quoteSetId != quoteSetId) {
            set = set.nextOfAccount;
        }
        return set;
    }

    /** Sets the limits of a quote set, starts to count anew and accepts quotes. Creates the set if it does not exist. */
    RejectReason reset(
        final Account account, final int quoteSetId, final long windowNs, final long maxLots, final int maxFills,
        final long maxNetLots) {
        if (quoteSetId < 1 || windowNs < 1 || windowNs > WINDOW_MAX_NS || maxLots < 0 || maxFills < 0 || maxNetLots < 0) {
            return RejectReason.INVALID_SETTING;
        }
        final QuoteSet known = find(account, quoteSetId);
        if (known == null && !makeRoom(account)) {
            return RejectReason.LIMIT_REACHED;
        }
        final QuoteSet set = known == null ? add(account, quoteSetId) : known;
        set.usedNs = clock.nowNs;
        set.windowNs = windowNs;
        set.maxLots = maxLots;
        set.maxFills = maxFills;
        set.maxNetLots = maxNetLots;
        set.beginWindow(0);
        set.isEnabled = true;
        return null;
    }

    /** Creates a quote set behind the others of its account; null if there are too many. */
    QuoteSet add(final Account account, final int quoteSetId) {
        int ofAccount = 0;
        QuoteSet last = null;
        for (QuoteSet set = account.firstQuoteSet; set != null; set = set.nextOfAccount) {
            ofAccount++;
            last = set;
        }
        if (ofAccount == Limit.QUOTE_SETS_PER_ACCOUNT.max() || count() == limits.of(Limit.QUOTE_SETS)) {
            return null;
        }
        final QuoteSet set = new QuoteSet(account, quoteSetId);
        if (last == null) {
            account.firstQuoteSet = set;
        } else {
            last.nextOfAccount = set;
        }
        all.append(set, set.link);
        return set;
    }

    /** If the table is half full, removes the sets that have no quotes and were not used after a time. */
    void reclaim(final long untilNs) {
        if (count() < limits.quoteSets >> 1 || unusedSinceNs > untilNs) {
            return;
        }
        unusedSinceNs = clock.nowNs;
        QuoteSet set = all.first();
        while (set != null) {
            final QuoteSet next = set.link.next();
            if (set.usedNs > untilNs) {
                unusedSinceNs = Math.min(unusedSinceNs, set.usedNs);
            } else if (hasQuotes(set)) {
                set.usedNs = clock.nowNs;
            } else {
                remove(set);
            }
            set = next;
        }
    }

    /** Makes room for a new set. If a limit is reached, removes the first set of the account that has been unused for long. */
    private boolean makeRoom(final Account account) {
        int ofAccount = 0;
        int ofFamily = 0;
        for (Account member = account.master; member != null; member = member.nextOfFamily) {
            for (QuoteSet set = member.firstQuoteSet; set != null; set = set.nextOfAccount) {
                ofAccount += member == account ? 1 : 0;
                ofFamily++;
            }
        }
        if (ofAccount < limits.of(Limit.QUOTE_SETS_PER_ACCOUNT) &&
            shares.allowsFree(count(), limits.of(Limit.QUOTE_SETS), account, ofFamily < Shares.FEW)) {
            return true;
        }
        for (QuoteSet set = account.firstQuoteSet; set != null; set = set.nextOfAccount) {
            if (isReplaceable(set)) {
                remove(set);
                return true;
            }
        }
        return false;
    }

    boolean isReplaceable(final QuoteSet set) {
        return clock.nowNs - set.usedNs >= KEPT_NS && !hasQuotes(set);
    }

    private boolean hasQuotes(final QuoteSet set) {
        for (int i = 1; set.account.master.openOrderCount > 0 && i <= instruments.count(); i++) {
            final Instrument instrument = instruments.get(i);
            if (instrument != null && (orders.quote(set.account, set.quoteSetId, instrument, Side.BUY) != null ||
                orders.quote(set.account, set.quoteSetId, instrument, Side.SELL) != null)) {
                return true;
            }
        }
        return false;
    }

    private void remove(final QuoteSet set) {
        final Account account = set.account;
        if (account.firstQuoteSet == set) {
            account.firstQuoteSet = set.nextOfAccount;
        } else {
            QuoteSet before = account.firstQuoteSet;
            while (before.nextOfAccount != set) {
                before = before.nextOfAccount;
            }
            before.nextOfAccount = set.nextOfAccount;
        }
        all.remove(set.link);
    }

    /**
     * Counts a fill of a quote, and returns whether it triggers the protection. Only in an auction can a quote trade again after
     * its set was triggered.
     */
    boolean onFill(final Order quote, final long lots, final long nowNs) {
        final QuoteSet set = find(quote.account, quote.details.quoteSetId);
        if (!set.isEnabled) {
            return false;
        }
        if (!set.isInWindow(nowNs)) {
            set.beginWindow(nowNs);
        }
        set.fills++;
        set.lots = saturatedSum(set.lots, lots);
        set.netLots = quote.side == Side.BUY ? saturatedSum(set.netLots, lots) : -saturatedSum(-set.netLots, lots);
        if (set.hasReachedLimit()) {
            set.isEnabled = false;
            if (firstTriggered == null) {
                firstTriggered = set;
            } else {
                lastTriggered.nextTriggered = set;
            }
            lastTriggered = set;
        }
        return !set.isEnabled;
    }

    /** Without a limit, a sum may not fit. Then it stays at the maximum. */
    private static long saturatedSum(final long sum, final long lots) {
        return Math.min(sum, Long.MAX_VALUE - lots) + lots;
    }

    /** Cancels the quotes of the sets that an order has triggered. Called when its matching has finished. */
    void cancelTriggered() {
        while (firstTriggered != null) {
            final QuoteSet set = firstTriggered;
            firstTriggered = set.nextTriggered;
            set.nextTriggered = null;
            massCancels.ofQuoteSet(set.account, set.quoteSetId);
        }
    }
}
