package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.List;
import java.util.Optional;

/** Binance has one API for spot and one for futures, in which the same symbol means different markets. */
public enum Product {
    SPOT(""), PERPETUAL(Instrument.PERPETUAL_SUFFIX);

    private final String suffix;

    Product(final String suffix) {
        this.suffix = suffix;
    }

    static Product of(final Instrument instrument) {
        return instrument.isPerpetual() ? PERPETUAL : SPOT;
    }

    List<Instrument> all(final Catalogue catalogue) {
        return this == SPOT ? catalogue.instruments() : catalogue.perpetuals();
    }

    Optional<Instrument> find(final Catalogue catalogue, final String symbol) {
        return catalogue.find(symbol + suffix).filter(it -> of(it) == this);
    }

    /** It may wait for Redis. */
    Instrument instrument(final Catalogue catalogue, final String symbol) {
        final Instrument instrument = catalogue.instrument(symbol + suffix);
        if (of(instrument) != this) {
            throw TradingCode.UNKNOWN_SYMBOL.error("Perpetuals are under /fapi.");
        }
        return instrument;
    }
}
