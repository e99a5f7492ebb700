package io.bourse.persistence.query;

import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;

import java.util.Map;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.DEFINITION_HISTORY;
import static io.bourse.persistence.jooq.Tables.FEE_RATES;
import static io.bourse.persistence.jooq.Tables.INSTRUMENTS;

/** The rates that an account pays in one market, in millionths; negative for a rebate. */
public record FeeRates(int makerPpm, int takerPpm) {
    static Map<Integer, FeeRates> byInstrument(final DSLContext dsl, final long accountId) {
        return dsl.select(INSTRUMENTS.INSTRUMENT_ID, rate(FEE_RATES.MAKER_FEE_PPM), rate(FEE_RATES.TAKER_FEE_PPM))
            .from(INSTRUMENTS)
            .join(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(accountId))
            .leftJoin(FEE_RATES)
            .on(FEE_RATES.INSTRUMENT_ID.eq(INSTRUMENTS.INSTRUMENT_ID)).and(FEE_RATES.FEE_TIER.eq(ACCOUNTS.FEE_TIER))
            .fetchMap(INSTRUMENTS.INSTRUMENT_ID, row -> new FeeRates(row.value2(), row.value3()));
    }

    /** A tier without a row has the rate of the first definition. The row of the instrument follows changes of tier 0. */
    private static Field<Integer> rate(final Field<Integer> ofTier) {
        final Field<Integer> defined = DSL.field(
            DSL.select(DSL.jsonbGetAttributeAsText(DEFINITION_HISTORY.DEFINITION, ofTier.getName()).cast(Integer.class))
                .from(DEFINITION_HISTORY).where(DEFINITION_HISTORY.TABLE_NAME.eq(INSTRUMENTS.getName()))
                .and(DEFINITION_HISTORY.SUBJECT_ID.eq(INSTRUMENTS.INSTRUMENT_ID.coerce(Long.class)))
                .orderBy(DEFINITION_HISTORY.EVENT_SEQUENCE).limit(1));
        return DSL.coalesce(ofTier, defined, INSTRUMENTS.field(ofTier.getName(), Integer.class)).as(ofTier.getName());
    }
}
