package io.bourse.gateway.api.fix;

import io.bourse.client.Instrument;
import quickfix.field.MDEntryDate;
import quickfix.field.MDEntryID;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.MDEntryTime;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateAction;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntries;
import quickfix.field.Symbol;
import quickfix.field.Text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;

/** What one MarketDataRequest shows of one instrument, and what it has been sent. */
final class MarketView {
    /**
     * The terms of a request.
     *
     * @param types          the values of MDEntryType that it wants
     * @param depth          levels of each side; 0 for all
     * @param isSubscription whether updates follow the snapshot
     * @param isIncremental  whether they are changes, and not further snapshots
     */
    record Terms(Incoming request, String id, String types, int depth, boolean isSubscription, boolean isIncremental) {
    }

    /** One side of a book: lots by ticks, best first, and the prices that have changed since the last messages. */
    record Levels(char type, NavigableMap<Long, Long> lots, Set<Long> changed) {
    }

    record Trade(long tradeId, long timeNs, long priceTicks, long quantityLots, String takerSide) {
    }

    final Terms terms;
    boolean needsSnapshot = true;
    private final Instrument instrument;
    /** The levels that the client has, by MDEntryType. */
    private final Map<Character, Map<Long, Long>> sent = new HashMap<>();

    MarketView(final Terms terms, final Instrument instrument) {
        this.terms = terms;
        this.instrument = instrument;
    }

    /** The messages that bring the client up to date with a book, which has last changed at a time. */
    List<Outgoing> update(final List<Levels> book, final List<Trade> trades, final long timeNs) {
        Outgoing changes = response(MsgType.MARKET_DATA_INCREMENTAL_REFRESH);
        final List<Levels> sides = book.stream().filter(side -> terms.types.indexOf(side.type) >= 0).toList();
        if (!needsSnapshot) {
            for (final Levels side : sides) {
                addChanges(side, changes, timeNs);
            }
        }
        final List<Outgoing> messages = new ArrayList<>();
        if (needsSnapshot || !terms.isIncremental && changes.getGroupCount(NoMDEntries.FIELD) > 0) {
            needsSnapshot = false;
            changes = response(MsgType.MARKET_DATA_INCREMENTAL_REFRESH);
            final Outgoing snapshot = response(MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH);
            snapshot.setString(Symbol.FIELD, instrument.symbol());
            snapshot.setString(NoMDEntries.FIELD, snapshotEntries(sides, timeNs));
            messages.add(snapshot);
        }
        if (terms.isSubscription && terms.types.indexOf(MDEntryType.TRADE) >= 0) {
            for (final Trade trade : trades) {
                addTrade(changes, trade);
            }
        }
        if (changes.getGroupCount(NoMDEntries.FIELD) > 0) {
            messages.add(changes);
        }
        return messages;
    }

    private Outgoing response(final String type) {
        return QueryResponses.response(type, terms.request, MDReqID.FIELD);
    }

    private Map<Long, Long> shown(final Levels side) {
        if (terms.depth == 0) {
            return side.lots;
        }
        final Map<Long, Long> best = new LinkedHashMap<>();
        side.lots.entrySet().stream().limit(terms.depth).forEach(level -> best.put(level.getKey(), level.getValue()));
        return best;
    }

    /**
     * The count of the entries, followed by their fields. With an object for each level, a large book would occupy the event
     * loop much longer, and cancels would wait for that.
     */
    private String snapshotEntries(final List<Levels> sides, final long timeNs) {
        final String times =
            field(MDEntryDate.FIELD) + UtcTimes.date(timeNs) + field(MDEntryTime.FIELD) + UtcTimes.timeOfDay(timeNs);
        final String price = field(MDEntryPx.FIELD);
        final String size = field(MDEntrySize.FIELD);
        sides.forEach(side -> sent.put(side.type, new HashMap<>(shown(side))));
        final StringBuilder text = new StringBuilder().append(sides.stream().mapToInt(side -> sent.get(side.type).size()).sum());
        for (final Levels side : sides) {
            final String type = field(MDEntryType.FIELD) + side.type;
            shown(side).forEach((ticks, lots) -> text.append(type).append(price).append(instrument.priceText(ticks))
                .append(size).append(instrument.quantityText(lots)).append(times));
        }
        return text.toString();
    }

    private static String field(final int tag) {
        return "\u0001" + tag + "=";
    }

    /** Deletions come first, so that the client never holds more levels than it has asked for. */
    private void addChanges(final Levels side, final Outgoing changes, final long timeNs) {
        if (side.changed.isEmpty()) {
            return;
        }
        final Map<Long, Long> shown = shown(side);
        final Map<Long, Long> known = sent.get(side.type);
        for (final long ticks : terms.depth == 0 ? side.changed : new TreeSet<>(known.keySet())) {
            if (!shown.containsKey(ticks) && known.remove(ticks) != null) {
                addChange(changes, MDUpdateAction.DELETE, side.type, ticks, 0, timeNs);
            }
        }
        for (final long ticks : terms.depth == 0 ? side.changed : shown.keySet()) {
            final Long lots = shown.get(ticks);
            final Long before = lots == null ? null : known.put(ticks, lots);
            if (lots != null && !lots.equals(before)) {
                addChange(changes, before == null ? MDUpdateAction.NEW : MDUpdateAction.CHANGE, side.type, ticks, lots, timeNs);
            }
        }
    }

    private void addTrade(final Outgoing changes, final Trade trade) {
        final Fields entry =
            addChange(changes, MDUpdateAction.NEW, MDEntryType.TRADE, trade.priceTicks, trade.quantityLots, trade.timeNs);
        entry.setString(MDEntryID.FIELD, Long.toString(trade.tradeId));
        entry.setString(Text.FIELD, trade.takerSide);
    }

    private Fields addChange(
        final Outgoing changes, final char action, final char type, final long ticks, final long lots, final long timeNs) {
        final Fields entry = changes.addEntry(NoMDEntries.FIELD, MDUpdateAction.FIELD, MDEntryType.FIELD, MDEntryID.FIELD,
            Symbol.FIELD, MDEntryPx.FIELD, MDEntrySize.FIELD, MDEntryDate.FIELD, MDEntryTime.FIELD, Text.FIELD);
        entry.setChar(MDUpdateAction.FIELD, action);
        entry.setString(Symbol.FIELD, instrument.symbol());
        entry.setChar(MDEntryType.FIELD, type);
        entry.setString(MDEntryPx.FIELD, instrument.priceText(ticks));
        entry.setString(MDEntrySize.FIELD, instrument.quantityText(lots));
        entry.setString(MDEntryDate.FIELD, UtcTimes.date(timeNs));
        entry.setString(MDEntryTime.FIELD, UtcTimes.timeOfDay(timeNs));
        return entry;
    }
}
