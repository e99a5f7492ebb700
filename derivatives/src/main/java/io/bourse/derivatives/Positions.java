package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.RejectReason;
import io.bourse.engine.collection.IdTable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The tables of markets and traders. A position exists while it has lots, orders or settings of its own. */
final class Positions {
    static final int MARKETS_MAX = 256;
    static final int ASSETS_MAX = 16;
    static final int ACTIVE_PER_ACCOUNT_MAX = 32;
    static final int PER_ACCOUNT_MAX = 64;
    /** Beyond this number, only an account without any position gets one, so the limit of accounts bounds the rest. */
    static final int SHARED_MAX = 2_000_000;

    /** In the order of their ids. */
    final List<Market> markets = new ArrayList<>();
    /** The account that holds all money of perpetuals in the spot ledger, and owns the funds; null before the first market. */
    Account clearingAccount;

    private final IdTable<Trader> traders = new IdTable<>();
    /** In no visible order: a snapshot changes it. */
    private final List<Trader> allTraders = new PagedList<>();
    private final Margin emptyWallet = new Margin(new Trader(null), 0, null);
    private final Position blank = new Position();
    private Market[] byId = {};
    private Position free;
    private int count;

    Market market(final int instrumentId) {
        return instrumentId > 0 && instrumentId < byId.length ? byId[instrumentId] : null;
    }

    void add(final Market market) {
        byId = Arrays.copyOf(byId, market.instrumentId + 1);
        byId[market.instrumentId] = market;
        markets.add(market);
    }

    void remove(final Market market) {
        byId[market.instrumentId] = null;
        markets.remove(market);
        remove(market.fund);
    }

    boolean isQuote(final int assetId) {
        return markets.stream().anyMatch(market -> market.assetId() == assetId);
    }

    Trader trader(final long accountId) {
        return traders.get(accountId);
    }

    /** The number of traders and positions. */
    long size() {
        return traders.size() + count;
    }

    List<Trader> sortedTraders() {
        final List<Trader> all = new ArrayList<>(allTraders);
        all.sort(Comparator.comparingLong(trader -> trader.account.accountId()));
        return all;
    }

    /** The wallet of an account, or an empty one that must not be changed. */
    Margin peekWallet(final long accountId, final int assetId) {
        final Trader trader = trader(accountId);
        final Margin wallet = trader == null ? null : trader.wallet(assetId);
        return wallet == null ? emptyWallet : wallet;
    }

    /** The position of an account, or a blank one that is valid until the next call and must not be changed. */
    Position peek(final long accountId, final Market market) {
        final Trader trader = trader(accountId);
        final Position position = trader == null ? null : trader.position(market);
        return position == null ? reset(blank, market, peekWallet(accountId, market.assetId())) : position;
    }

    /** Checks that an account may keep a position from {@link #peek}, and may also use it for orders if that is asked. */
    RejectReason checkRoom(final long accountId, final Position position, final boolean isForOrders) {
        if (position.isActive()) {
            return null;
        }
        final Trader trader = trader(accountId);
        if (trader == null || trader.firstPosition == null) {
            return null;
        }
        if (isForOrders && trader.positionCount(true) >= ACTIVE_PER_ACCOUNT_MAX) {
            return RejectReason.TOO_MANY_POSITIONS;
        }
        if (position != blank) {
            return null;
        }
        if (trader.positionCount(false) >= PER_ACCOUNT_MAX) {
            return RejectReason.TOO_MANY_POSITIONS;
        }
        return count < SHARED_MAX ? null : RejectReason.LIMIT_REACHED;
    }

    /** Whether the family of an account stays within its caps if the account's own position has this notional. */
    boolean fitsFamily(final Account account, final Position own, final long notional) {
        long cap = own.capped(own.market.terms.get(Term.NOTIONAL_MAX));
        long sum = notional;
        for (Account member = account.master(); member != null; member = member.nextOfFamily()) {
            final Trader trader = member == account ? null : trader(member.accountId());
            final Position other = trader == null ? null : trader.position(own.market);
            if (other != null) {
                sum += other.notional();
                cap = other.capped(cap);
            }
        }
        return sum <= cap;
    }

    Margin openWallet(final Account account, final int assetId) {
        Trader trader = trader(account.accountId());
        if (trader == null) {
            trader = new Trader(account);
            traders.add(account.accountId(), trader);
            allTraders.add(trader);
        }
        Margin previous = null;
        Margin following = trader.firstWallet;
        for (; following != null && following.assetId <= assetId; following = following.next) {
            previous = following;
        }
        if (previous != null && previous.assetId == assetId) {
            return previous;
        }
        final Margin wallet = new Margin(trader, assetId, null);
        wallet.next = following;
        if (previous == null) {
            trader.firstWallet = wallet;
        } else {
            previous.next = wallet;
        }
        return wallet;
    }

    Position open(final Account account, final Market market) {
        final Position known = peek(account.accountId(), market);
        if (known != blank) {
            return known;
        }
        final Position position = free == null ? new Position() : free;
        free = position.next;
        reset(position, market, openWallet(account, market.assetId()));
        final Position previous = previous(position);
        position.next = previous == null ? position.wallet.trader.firstPosition : previous.next;
        link(position.wallet.trader, previous, position);
        market.positionCount++;
        count++;
        return position;
    }

    /** Removes the positions of a trader that hold nothing worth keeping. */
    void tidy(final Trader trader) {
        Position position = trader.firstPosition;
        while (position != null) {
            final Position following = position.next;
            if (!position.isActive() && !hasSettings(position)) {
                remove(position);
            }
            position = following;
        }
    }

    boolean hasHoldings(final long accountId) {
        final Trader trader = trader(accountId);
        if (trader == null) {
            return false;
        }
        for (Margin wallet = trader.firstWallet; wallet != null; wallet = wallet.next) {
            if (wallet.balance != 0) {
                return true;
            }
        }
        return trader.positionCount(true) > 0;
    }

    private static boolean hasSettings(final Position position) {
        if (position.countdownNs != 0) {
            return true;
        }
        if (position.market.isDelisted()) {
            return position.isFund();
        }
        final boolean hasCap = position.notionalMax != 0 || position.backstopMax != 0;
        return position.isIsolated() || position.leverage != position.market.terms.defaultLeverage() || hasCap;
    }

    private void remove(final Position position) {
        link(position.wallet.trader, previous(position), position.next);
        position.market.setBackstop(position, 0);
        position.market.positionCount--;
        count--;
        position.next = free;
        free = position;
    }

    private static Position previous(final Position position) {
        Position previous = null;
        Position it = position.wallet.trader.firstPosition;
        for (; it != null && it.market.instrumentId < position.market.instrumentId; it = it.next) {
            previous = it;
        }
        return previous;
    }

    private static void link(final Trader trader, final Position previous, final Position following) {
        if (previous == null) {
            trader.firstPosition = following;
        } else {
            previous.next = following;
        }
    }

    private static Position reset(final Position position, final Market market, final Margin wallet) {
        position.market = market;
        position.wallet = wallet;
        position.margin = wallet;
        position.leverage = market.terms.defaultLeverage();
        position.fundedRound = market.funding.round;
        position.setSafe(0, 0);
        position.filledNs = 0;
        position.spent = 0;
        position.notionalMax = 0;
        return position;
    }
}
