package io.bourse.engine.oracle;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/** An order of the oracle. */
final class NaiveOrder {
    static final int LIMIT = 1;
    static final int MARKET = 2;
    static final int LIMIT_MAKER = 3;
    static final int STOP_LOSS = 4;
    static final int STOP_LOSS_LIMIT = 5;
    static final int TAKE_PROFIT = 6;
    static final int TAKE_PROFIT_LIMIT = 7;
    static final int GTC = 1;
    static final int IOC = 2;
    static final int FOK = 3;
    static final int GTD = 4;
    static final int DAY = 5;
    static final int PRIMARY_PEG = 1;
    static final int MARKET_PEG = 2;
    static final int SLIDE = 3;

    enum Location { PENDING, ENTERING, PARKED, WAITING, RESTING, MATCHING, ENDED }

    final Command command;
    long id;
    long accountId;
    int instrumentId;
    int side;
    int type;
    int timeInForce;
    long price;
    long quantity;
    long amount;
    long remaining;
    long executed;
    long executedQuote;
    long prevented;
    /** The sum of amount x rate over all fills, in the base and the quote asset. */
    final BigInteger[] owedPpm = {BigInteger.ZERO, BigInteger.ZERO};
    /** Set for a trailing stop that is not trailing yet. {@code woken} is set once a trade reaches its activation price. */
    boolean dormant;
    boolean woken;
    /** Present trigger price. */
    long stop;
    /** Trigger price at entry. */
    long firstStop;
    int trailing;
    long best;
    long display;
    long shown;
    long expires;
    int prevention;
    long session;
    boolean onDisconnect;
    long enteredNs;
    BigInteger locked = BigInteger.ZERO;
    BigInteger lockedFee = BigInteger.ZERO;
    Location location = Location.MATCHING;
    boolean triggered;
    boolean activated;
    /** Time priority within a price level. Lower values match first. */
    long turn;
    /** The orders of its list in request order. Empty for a single order. */
    List<NaiveOrder> list = List.of();
    /** The command that created the list. */
    Command listCommand;
    long listId;
    /** The quote set id, or 0 if the order is not a quote. */
    int quoteSet;
    boolean sessionEnded;
    long sessionEndNs;
    /** The client order id that it has now, and the first one that it had. */
    long[] name;
    long[] firstName;

    NaiveOrder(final Command command, final NaiveOrder original) {
        this.command = command;
        accountId = command.accountId();
        name = Arrays.copyOfRange(command.fields(), Command.ID, Command.ID + 4);
        firstName = name;
        instrumentId = original == null ? command.intField(Command.INSTRUMENT) : original.instrumentId;
        side = original == null ? command.intField(Command.SIDE) : original.side;
        type = command.intField(Command.TYPE);
        timeInForce = command.intField(Command.TIME_IN_FORCE);
        price = command.field(Command.PRICE);
        quantity = command.field(Command.QUANTITY);
        remaining = quantity;
        amount = command.field(Command.AMOUNT);
        stop = command.field(Command.STOP);
        firstStop = stop;
        trailing = command.intField(Command.TRAILING);
        dormant = trailing != 0 && stop != 0;
        display = command.field(Command.DISPLAY);
        expires = command.field(Command.EXPIRES);
        prevention = command.intField(Command.PREVENTION);
        session = command.field(Command.SESSION);
        onDisconnect = command.content(Command.ON_DISCONNECT) != 0;
    }

    private boolean isListOf(final int type) {
        return listCommand != null && listCommand.intField(Command.LIST_TYPE) == type;
    }

    /** Returns the other order of an OCO pair, even if it is closed, or null. */
    NaiveOrder other() {
        final int first = list.size() - 2;
        final int index = list.indexOf(this);
        return listCommand == null || isListOf(NaiveOrderLists.OTO) || index < first ? null
            : list.get(index == first ? first + 1 : first);
    }

    /** Returns the working order that activates this order, or null. */
    NaiveOrder working() {
        return listCommand == null || isListOf(NaiveOrderLists.OCO) || list.get(0) == this ? null : list.get(0);
    }

    boolean isBuy() {
        return side == 0;
    }

    boolean isStop() {
        return type >= STOP_LOSS && type <= TAKE_PROFIT_LIMIT;
    }

    boolean hasLimit() {
        return type == LIMIT || type == LIMIT_MAKER || type == STOP_LOSS_LIMIT || type == TAKE_PROFIT_LIMIT;
    }

    boolean isByAmount() {
        return amount != 0;
    }

    boolean isImmediate() {
        return timeInForce == IOC || timeInForce == FOK;
    }

    /** Returns whether the stop triggers at or above its price. A trailing buy triggers on a rise, a trailing sell on a fall. */
    boolean triggersUpwards() {
        return trailing != 0 && !dormant ? isBuy() : (type == STOP_LOSS || type == STOP_LOSS_LIMIT) == isBuy();
    }

    void startTrailing(final NaiveInstrument instrument) {
        dormant = false;
        best = instrument.lastPrice;
        stop = instrument.trailingStop(isBuy(), best, trailing);
    }

    boolean conditionHolds(final long tradePrice) {
        return tradePrice != 0 && (triggersUpwards() ? tradePrice >= stop : tradePrice <= stop);
    }

    /** A buy without a limit price is bounded by its funds. */
    boolean isBoundedByMoney() {
        return isBuy() && !hasLimit();
    }

    /** Returns whether the order is due to expire and must not trade. */
    boolean isDue(final long nowNs) {
        return timeInForce == GTD && expires <= nowNs || sessionEnded;
    }

    long clientId(final int word) {
        return name[word];
    }

    boolean hasClientId() {
        return (clientId(0) | clientId(1) | clientId(2) | clientId(3)) != 0;
    }

    boolean hasClientId(final long[] words, final int offset) {
        return Arrays.equals(name, 0, 4, words, offset, offset + 4) || Arrays.equals(firstName, 0, 4, words, offset, offset + 4);
    }

    void rename(final long[] newName) {
        if (quoteSet == 0 && !NaiveText.isEmpty(newName, 0)) {
            firstName = hasClientId() ? firstName : newName;
            name = newName;
        }
    }

    /** Whether the request is a retry. Session and client order id are ignored, as are instrument and side of a replace. */
    boolean hasContentOf(final Command other) {
        if (listCommand != null || command.kind() != other.kind() || NaiveText.isEmpty(command.fields(), Command.ID)) {
            return false;
        }
        for (int i = command.kind() == CommandKind.REPLACE ? Command.TYPE : 0; i < command.fields().length; i++) {
            if (i != Command.SESSION && (i < Command.ID || i >= Command.ID + 4) && command.content(i) != other.content(i)) {
                return false;
            }
        }
        return true;
    }
}
