package io.bourse.engine;

import io.bourse.engine.book.Side;
import org.agrona.collections.LongArrayList;

import static io.bourse.engine.RecordReader.require;

/** Converts the records of an earlier snapshot format to today's. {@link EarlierFormat} does the reverse. */
final class EarlierRecords implements StateSource {
    /** Release 0.4 has no level of rules, because its log is never replayed. */
    private static final long FORMAT_OF_0_4 = 3;
    /** The kind of the ended orders that it stored. */
    private static final int ENDED_ORDER = 10;

    /** Places of fields in today's records of the engine, of an instrument and of an order. */
    private static final int BLOCKED_SESSION_COUNT = 11;
    private static final int USED_ID_COUNT = 12;
    private static final int LAST_TRADE_PRICE = 34;
    private static final int LAST_TRADE_ID = 35;
    private static final int INSTRUMENT_ID = 2;
    private static final int PLACE = 3;
    private static final int SIDE = 4;
    private static final int ORDER_TYPE = 5;
    private static final int PREPAID_FEE = 13;
    private static final int STOP_PRICE = 20;
    private static final int TRAILING_DELTA = 21;
    private static final int BEST_TRADE = 22;
    private static final int LIST_ID = 34;

    private final StateSource source;
    private final InstrumentTable instruments;
    private final StateHash hash = new StateHash();
    private final LongArrayList fields = new LongArrayList();
    private int index;
    private long formatVersion;

    EarlierRecords(final StateSource source, final InstrumentTable instruments) {
        this.source = source;
        this.instruments = instruments;
        hash.reset();
    }

    /** The hash of the records as they were stored, if their format cannot be written again; else 0. */
    long storedHash() {
        return formatVersion == FORMAT_OF_0_4 ? hash.value() : 0;
    }

    @Override
    public int nextRecord() {
        int code = read();
        if (formatVersion == 0 && code == RecordKind.ENGINE.code()) {
            formatVersion = get(0);
        }
        while (formatVersion == FORMAT_OF_0_4 && code == ENDED_ORDER) {
            code = read();
        }
        final RecordKind kind = RecordKind.of(code);
        if (kind != null && formatVersion == FORMAT_OF_0_4) {
            convertFrom04(kind);
        }
        if (kind != null && formatVersion != 0) {
            addLaterFields(kind);
        }
        return code;
    }

    @Override
    public long nextField() {
        return get(index++);
    }

    @Override
    public int remainingFields() {
        return fields.size() - index;
    }

    private int read() {
        final int code = source.nextRecord();
        fields.clear();
        index = 0;
        if (code != 0) {
            hash.record(code);
            for (int left = source.remainingFields(); left > 0; left--) {
                final long value = source.nextField();
                hash.field(null, value);
                fields.addLong(value);
            }
        }
        return code;
    }

    /** Since 0.8, records have grown only at their ends. */
    private void addLaterFields(final RecordKind kind) {
        if (formatVersion < RuleLevel.V0_9.formatVersion) {
            switch (kind) {
                case ENGINE -> add(RuleLevel.V0_8.code()).addZeros(6 + Limit.ALL.length);
                case INSTRUMENT -> add(0).add(get(LAST_TRADE_ID));
                case ACCOUNT -> addZeros(2);
                case ORDER -> addZeros(1 + Labels.SLOTS);
                case QUOTE_SET -> add(0);
                default -> { }
            }
        }
        if (formatVersion < RuleLevel.V0_10.formatVersion && kind == RecordKind.ACCOUNT) {
            add(SelfTradePrevention.NONE.code());
        }
        if (formatVersion < RuleLevel.V0_12.formatVersion && kind == RecordKind.QUOTE_SET) {
            addZeros(2);
        }
    }

    /** Gives a record the format of 0.8. */
    private void convertFrom04(final RecordKind kind) {
        switch (kind) {
            case ENGINE -> {
                fields.setLong(0, RuleLevel.V0_8.formatVersion);
                // The number of ended orders came before that of the blocked sessions.
                fields.setLong(BLOCKED_SESSION_COUNT, get(BLOCKED_SESSION_COUNT + 1));
                fields.setLong(USED_ID_COUNT, 0);
                addZeros(5);
            }
            case GATEWAY -> addZeros(2);
            case ACCOUNT -> addZeros(4);
            // Both steps are 1, and the last trade is the reference price.
            case INSTRUMENT -> add(1).add(1).addZeros(4).add(get(LAST_TRADE_PRICE)).addZeros(5);
            case ORDER -> convertOrderFrom04();
            default -> { }
        }
    }

    private void convertOrderFrom04() {
        require(fields.size() > LIST_ID, "an order record is too short");
        fields.addLong(PREPAID_FEE, 0);
        // The first response to the order stood in the last four fields.
        for (int i = LIST_ID; i < fields.size(); i++) {
            fields.setLong(i, 0);
        }
        final OrderType type = OrderType.of((int) get(ORDER_TYPE));
        final Instrument instrument = instruments.get((int) get(INSTRUMENT_ID));
        final boolean isTrailing = get(PLACE) == OrderLocation.PARKED.code() && get(TRAILING_DELTA) != 0;
        if (isTrailing && instrument != null && (type == OrderType.TAKE_PROFIT || type == OrderType.TAKE_PROFIT_LIMIT)) {
            // It followed the opposite extreme, so it starts again from the last trade.
            fields.setLong(BEST_TRADE, instrument.lastTradePriceTicks);
            fields.setLong(STOP_PRICE, TrailingStops.triggerTicks(type.triggersRising(Side.of((int) get(SIDE)), true),
                instrument.lastTradePriceTicks, (int) get(TRAILING_DELTA), instrument.maxPriceTicks));
        }
    }

    private long get(final int place) {
        require(place < fields.size(), "a record has only fields=", fields.size(), "");
        return fields.getLong(place);
    }

    private EarlierRecords add(final long value) {
        fields.addLong(value);
        return this;
    }

    private EarlierRecords addZeros(final int count) {
        for (int i = 0; i < count; i++) {
            fields.addLong(0);
        }
        return this;
    }
}
