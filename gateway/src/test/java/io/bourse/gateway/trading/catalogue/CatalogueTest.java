package io.bourse.gateway.trading.catalogue;

import io.bourse.client.Asset;
import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Tests catalogue entries that are available before they arrive from Redis or the event stream. */
class CatalogueTest {
    /** These tests do not use Redis. */
    private final Catalogue catalogue = new Catalogue(null, new Workers());

    @Test
    void shouldKnowAnAssetAsSoonAsItsDefinitionIsAnswered() {
        final Asset asset = new Asset(1, "SOL", 9);
        catalogue.add(asset);
        catalogue.add(new Asset(1, "SOL", 9));
        assertSame(asset, catalogue.asset("sol"));
        assertFalse(catalogue.isRead(), "one asset is not the catalogue");
        assertEquals(503, HttpErrors.status(assertThrows(RequestError.class, catalogue::assets).code()));
        assertEquals(503, HttpErrors.status(catalogue.unknown(TradingCode.UNKNOWN_ASSET, "").code()));
    }
}
