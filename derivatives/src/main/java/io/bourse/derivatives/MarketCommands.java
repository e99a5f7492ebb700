package io.bourse.derivatives;

import io.bourse.engine.Engine;
import io.bourse.engine.Funds;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.RejectReason;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commands of operators and feeders: listing a perpetual, changing its terms and state, and reporting an index price. */
final class MarketCommands {
    /** No symbol of a spot market has a hyphen, so every reader can tell a perpetual by its symbol. */
    private static final Pattern SYMBOL = Pattern.compile("[A-Z0-9_]+-PERP\\x00*");
    private static final int CHARACTER_BITS = 7;

    private final Engine engine;
    private final Positions positions;
    private final PerpetualClearing clearing;
    private final PerpetualWork work;

    MarketCommands(final Engine engine, final Positions positions, final PerpetualClearing clearing, final PerpetualWork work) {
        this.engine = engine;
        this.positions = positions;
        this.clearing = clearing;
        this.work = work;
    }

    RejectReason list(
        final Funds funds, final InstrumentDefinition definition, final Terms terms, final Safeguards safeguards) {
        final RejectReason invalid = check(definition, terms);
        if (invalid != null) {
            return invalid;
        }
        if (!safeguards.areValid()) {
            return RejectReason.INVALID_SETTING;
        }
        clearing.listedTerms = terms;
        final RejectReason reason = engine.extensions().margins().define(definition, clearing);
        if (reason != null) {
            return reason;
        }
        if (positions.clearingAccount == null) {
            positions.clearingAccount = funds.createClearingAccount();
        }
        work.onListed(add(engine.instrument((int) funds.result().subjectId), terms, safeguards));
        return null;
    }

    /** Adds a market with an empty fund. */
    Market add(final Instrument instrument, final Terms terms, final Safeguards safeguards) {
        final Market market = new EarlierMarket(engine, instrument);
        market.configure(terms, safeguards);
        engine.extensions().setClearing(instrument, clearing);
        positions.add(market);
        market.fund = positions.open(positions.clearingAccount, market);
        market.fund.isolate(true);
        return market;
    }

    /** Each change replaces the announced one. */
    RejectReason change(final Market market, final Announcement change) {
        final Terms terms = change.terms();
        if (market.isDelisted()) {
            return RejectReason.INVALID_STATE;
        }
        final RejectReason invalid = terms.check();
        if (invalid != null) {
            return invalid;
        }
        if (!Terms.fits(terms.get(Term.OPEN_INTEREST_MAX_LOTS), market.instrument.maxPriceTicks(), market.unit)) {
            return RejectReason.OVERFLOW;
        }
        if (!change.safeguards().areValid()) {
            return RejectReason.INVALID_SETTING;
        }
        market.announced = change;
        work.applyAnnouncedIfDue(market);
        return null;
    }

    RejectReason restrict(final Market market, final boolean isReduceOnly) {
        if (market.isDelisted()) {
            return RejectReason.INVALID_STATE;
        }
        if (!isReduceOnly && market.isReduceOnly && market.delistingNs != 0) {
            return RejectReason.INVALID_STATE;
        }
        market.isRestricted = isReduceOnly;
        market.updateRestriction(engine.timestampNs());
        return null;
    }

    RejectReason scheduleDelisting(final Market market, final long timeNs, final long priceTicks) {
        if (market.isDelisted()) {
            return RejectReason.INVALID_STATE;
        }
        if (timeNs != 0 && timeNs <= engine.timestampNs()) {
            return RejectReason.INVALID_EXPIRY;
        }
        if (timeNs == 0 ? priceTicks != 0 : priceTicks < 0) {
            return RejectReason.INVALID_PRICE;
        }
        if (priceTicks > market.instrument.maxPriceTicks()) {
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        market.delistingNs = timeNs;
        market.approvedTicks = priceTicks;
        market.updateRestriction(engine.timestampNs());
        return null;
    }

    /** Only the deficit of a settled market is a fixed amount. */
    RejectReason shareDeficit(final Market market) {
        final boolean isSettled = market.isDelisted() && market.holders.isEmpty() && market.funding.pool == 0;
        if (!isSettled || !market.isInDeficit()) {
            return RejectReason.INVALID_STATE;
        }
        market.sharesDeficit = true;
        return null;
    }

    void haltAll() {
        for (final Market market : positions.markets) {
            if (market.isTrading() || market.instrument.state() == InstrumentState.AUCTION) {
                engine.extensions().margins().halt(market.instrument);
            }
        }
    }

    RejectReason observe(final Market market, final int source, final long keyId, final long priceTicks, final long timeNs) {
        if (market.isDelisted()) {
            return RejectReason.INVALID_STATE;
        }
        if (source < 0 || source >= Terms.SOURCES_MAX) {
            return RejectReason.INVALID_SETTING;
        }
        if (market.terms.weight(source) == 0) {
            return RejectReason.INVALID_SETTING;
        }
        if (!market.admits(source, keyId)) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (priceTicks <= 0) {
            return RejectReason.INVALID_PRICE;
        }
        if (priceTicks > market.instrument.maxPriceTicks()) {
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        if (timeNs <= market.prices.sources.timesNs[source] || timeNs > engine.timestampNs()) {
            return RejectReason.INVALID_PRICE_TIME;
        }
        market.onReported(source, keyId);
        market.prices.sources.ticks[source] = priceTicks;
        market.prices.sources.timesNs[source] = timeNs;
        return null;
    }

    private RejectReason check(final InstrumentDefinition definition, final Terms terms) {
        if (!SYMBOL.matcher(text(definition.symbol0) + text(definition.symbol1)).matches()) {
            return RejectReason.INVALID_DEFINITION;
        }
        if (definition.priceRangeBasisPoints == 0) {
            return RejectReason.INVALID_DEFINITION;
        }
        if (definition.referenceWindowMs != 0 || definition.referencePriceTicks != 0) {
            return RejectReason.NOT_ALLOWED_ON_PERPETUAL;
        }
        if (positions.markets.size() >= Positions.MARKETS_MAX) {
            return RejectReason.LIMIT_REACHED;
        }
        if (positions.clearingAccount == null) {
            return engine.accountCount() >= engine.limit(Limit.ACCOUNTS) ? RejectReason.LIMIT_REACHED : terms.check();
        }
        // The clearing account keeps a wallet for every asset that was ever a quote asset, and so may any user.
        final long otherAssets = Stream.iterate(positions.trader(positions.clearingAccount.accountId()).firstWallet,
            Objects::nonNull, it -> it.next)
            .filter(it -> it.assetId != definition.quoteAssetId).count();
        return otherAssets >= Positions.ASSETS_MAX ? RejectReason.LIMIT_REACHED : terms.check();
    }

    private static String text(final long word) {
        final StringBuilder text = new StringBuilder(word < 0 ? "?" : "");
        for (int shift = 0; shift < Long.SIZE - 1; shift += CHARACTER_BITS) {
            text.append((char) (word >>> shift & Byte.MAX_VALUE));
        }
        return text.toString();
    }
}
