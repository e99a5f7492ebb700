package io.bourse.persistence.write;

import io.bourse.client.InstrumentRule;
import io.bourse.persistence.jooq.enums.InstrumentState;
import io.bourse.schema.AssetDefinedDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.FeeRatesChangedDecoder;
import io.bourse.schema.InstrumentChangedDecoder;
import io.bourse.schema.InstrumentDefinedDecoder;
import io.bourse.schema.InstrumentStateChangedDecoder;
import io.bourse.schema.MaxPriceChangedDecoder;
import io.bourse.schema.Packed2Decoder;
import io.bourse.schema.SessionBlockedDecoder;
import io.bourse.wire.PackedAscii;
import org.jooq.CommonTableExpression;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Query;
import org.jooq.SQLDialect;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import static io.bourse.persistence.jooq.Tables.ASSETS;
import static io.bourse.persistence.jooq.Tables.BLOCKED_SESSIONS;
import static io.bourse.persistence.jooq.Tables.DEFINITION_HISTORY;
import static io.bourse.persistence.jooq.Tables.FEE_RATES;
import static io.bourse.persistence.jooq.Tables.IMPORTED_KLINES;
import static io.bourse.persistence.jooq.Tables.INSTRUMENTS;
import static io.bourse.persistence.jooq.Tables.STORED_KLINES;

/**
 * Events that only operators and the schedules of markets cause, written in order with one statement each: assets,
 * instruments, fee rates and blocked sessions. Each statement must change exactly one row.
 */
final class ReferenceChanges {
    private static final DSLContext DSL_CONTEXT = DSL.using(SQLDialect.POSTGRES);

    private final List<Query> statements = new ArrayList<>();

    void clear() {
        statements.clear();
    }

    void onAsset(final AssetDefinedDecoder event, final long timestampNs) {
        statements.add(DSL_CONTEXT.insertInto(ASSETS)
            .set(ASSETS.ASSET_ID, event.assetId())
            .set(ASSETS.SYMBOL, symbol(event.symbol()))
            .set(ASSETS.DECIMALS, event.decimals())
            .set(ASSETS.CREATED_NS, timestampNs));
        addVersion(event.header(), ASSETS.ASSET_ID, event.assetId());
    }

    void onInstrument(final InstrumentDefinedDecoder event, final long timestampNs) {
        final boolean hasBand = event.actingVersion() >= InstrumentDefinedDecoder.priceBandModeSinceVersion();
        statements.add(DSL_CONTEXT.insertInto(INSTRUMENTS)
            .set(INSTRUMENTS.INSTRUMENT_ID, event.instrumentId())
            .set(INSTRUMENTS.SYMBOL, symbol(event.symbol()))
            .set(INSTRUMENTS.BASE_ASSET_ID, event.baseAssetId())
            .set(INSTRUMENTS.QUOTE_ASSET_ID, event.quoteAssetId())
            .set(INSTRUMENTS.TICK_QUOTE_UNITS, event.tickQuoteUnits())
            .set(INSTRUMENTS.LOT_BASE_UNITS, event.lotBaseUnits())
            .set(INSTRUMENTS.QUOTE_UNITS_PER_TICK_LOT, event.quoteUnitsPerTickLot())
            .set(INSTRUMENTS.MIN_QUANTITY_LOTS, event.minQuantityLots())
            .set(INSTRUMENTS.MAX_QUANTITY_LOTS, event.maxQuantityLots())
            .set(INSTRUMENTS.MAX_PRICE_TICKS, event.maxPriceTicks())
            .set(INSTRUMENTS.MIN_NOTIONAL, event.minNotional())
            .set(INSTRUMENTS.MAX_NOTIONAL, event.maxNotional())
            .set(INSTRUMENTS.MAKER_FEE_PPM, event.makerFeePpm())
            .set(INSTRUMENTS.TAKER_FEE_PPM, event.takerFeePpm())
            .set(INSTRUMENTS.PRICE_RANGE_BASIS_POINTS, event.priceRangeBasisPoints())
            .set(INSTRUMENTS.STATE, InstrumentState.valueOf(event.state().name()))
            .set(INSTRUMENTS.REFERENCE_PRICE_TICKS, hasBand ? event.referencePriceTicks() : 0)
            .set(INSTRUMENTS.PRICE_BAND_BASIS_POINTS, hasBand ? event.priceBandBasisPoints() : 0)
            .set(INSTRUMENTS.PRICE_BAND_MODE, hasBand ? (int) event.priceBandMode() : 0)
            .set(INSTRUMENTS.REFERENCE_WINDOW_MS, Math.max(0, event.referenceWindowMs()))
            .set(INSTRUMENTS.CREATED_NS, timestampNs));
        addVersion(event.header(), INSTRUMENTS.INSTRUMENT_ID, event.instrumentId());
    }

    void onAssetRemoved(final int assetId) {
        statements.add(DSL_CONTEXT.deleteFrom(ASSETS).where(ASSETS.ASSET_ID.eq(assetId)));
    }

    /** Its bars can only be imported ones. */
    void onInstrumentRemoved(final int instrumentId) {
        statements.add(DSL_CONTEXT
            .with(Stream.of(FEE_RATES.INSTRUMENT_ID, STORED_KLINES.INSTRUMENT_ID, IMPORTED_KLINES.INSTRUMENT_ID)
                .<CommonTableExpression<?>>map(key -> DSL.name("of_" + key.getTable().getName())
                    .as(DSL.deleteFrom(key.getTable()).where(key.eq(instrumentId)).returningResult(key)))
                .toList())
            .delete(INSTRUMENTS).where(INSTRUMENTS.INSTRUMENT_ID.eq(instrumentId)));
    }

    void onInstrumentState(final InstrumentStateChangedDecoder event) {
        statements.add(DSL_CONTEXT.update(INSTRUMENTS)
            .set(INSTRUMENTS.STATE, InstrumentState.valueOf(event.state().name()))
            .where(INSTRUMENTS.INSTRUMENT_ID.eq(event.instrumentId())));
        addVersion(event.header(), INSTRUMENTS.INSTRUMENT_ID, event.instrumentId());
    }

    /** Each rule has a column of its name. An announcement changes nothing yet. */
    void onInstrumentChanged(final InstrumentChangedDecoder event) {
        if (event.isEffective() == 1) {
            final Map<Field<?>, Long> columns = new LinkedHashMap<>();
            InstrumentRule.decode(event.rules()).forEach((rule, value) ->
                columns.put(INSTRUMENTS.field(rule.name().toLowerCase(Locale.ROOT)), value));
            statements.add(
                DSL_CONTEXT.update(INSTRUMENTS).set(columns).where(INSTRUMENTS.INSTRUMENT_ID.eq(event.instrumentId())));
            addVersion(event.header(), INSTRUMENTS.INSTRUMENT_ID, event.instrumentId());
        }
    }

    /** The change of rules that follows adds the version. */
    void onMaxPrice(final MaxPriceChangedDecoder event) {
        statements.add(DSL_CONTEXT.update(INSTRUMENTS)
            .set(INSTRUMENTS.MAX_PRICE_TICKS, event.maxPriceTicks())
            .where(INSTRUMENTS.INSTRUMENT_ID.eq(event.instrumentId())));
    }

    void onSessionBlocked(final SessionBlockedDecoder event, final long timestampNs) {
        if (event.blocked() == 1) {
            statements.add(DSL_CONTEXT.insertInto(BLOCKED_SESSIONS)
                .set(BLOCKED_SESSIONS.ACCOUNT_ID, event.accountId())
                .set(BLOCKED_SESSIONS.SESSION_ID, event.sessionId())
                .set(BLOCKED_SESSIONS.SINCE_NS, timestampNs));
        } else {
            statements.add(DSL_CONTEXT.deleteFrom(BLOCKED_SESSIONS)
                .where(BLOCKED_SESSIONS.ACCOUNT_ID.eq(event.accountId()))
                .and(BLOCKED_SESSIONS.SESSION_ID.eq(event.sessionId())));
        }
    }

    void onFeeRates(final FeeRatesChangedDecoder event, final long timestampNs) {
        statements.add(DSL_CONTEXT.insertInto(FEE_RATES)
            .set(FEE_RATES.INSTRUMENT_ID, event.instrumentId())
            .set(FEE_RATES.FEE_TIER, event.feeTier())
            .set(FEE_RATES.MAKER_FEE_PPM, event.makerFeePpm())
            .set(FEE_RATES.TAKER_FEE_PPM, event.takerFeePpm())
            .set(FEE_RATES.UPDATED_NS, timestampNs)
            .onConflict(FEE_RATES.INSTRUMENT_ID, FEE_RATES.FEE_TIER)
            .doUpdate()
            .set(FEE_RATES.MAKER_FEE_PPM, event.makerFeePpm())
            .set(FEE_RATES.TAKER_FEE_PPM, event.takerFeePpm())
            .set(FEE_RATES.UPDATED_NS, timestampNs));
        addVersion(event.header(), FEE_RATES.INSTRUMENT_ID, event.instrumentId(), FEE_RATES.FEE_TIER.eq(event.feeTier()));
    }

    void write(final DSLContext dsl) {
        if (statements.isEmpty()) {
            return;
        }
        final int[] counts = dsl.batch(statements).execute();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] != 1) {
                throw new InconsistentEventsException("changed " + counts[i] + " rows instead of one: " + statements.get(i));
            }
        }
    }

    /** Copies the row that an event has just written to the history of definitions. */
    private <T extends Number> void addVersion(
        final EventHeaderDecoder event, final TableField<?, T> key, final T id, final Condition... more) {
        final String table = key.getTable().getName();
        statements.add(DSL_CONTEXT.insertInto(DEFINITION_HISTORY).select(DSL
            .select(DSL.val(table), key, DSL.val(event.eventSequence()), DSL.val(event.timestampNs()),
                DSL.function(DSL.name("to_jsonb"), SQLDataType.JSONB, DSL.field(DSL.name(table))))
            .from(key.getTable()).where(more).and(key.eq(id))));
    }

    private static String symbol(final Packed2Decoder packed) {
        return PackedAscii.unpack(packed.word0(), packed.word1());
    }
}
