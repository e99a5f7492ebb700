package io.bourse.wire;

import io.bourse.trading.CancelAllOrdersEncoder;
import io.bourse.trading.MassQuoteEncoder;
import io.bourse.trading.MessageHeaderEncoder;
import io.bourse.trading.NewOrderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class CancelsTest {
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[1_024]);
    private final Cancels cancels = new Cancels();

    @ParameterizedTest
    @CsvSource({"0, 0, true", "0, 1, false", "10, 0, false"})
    void shouldJudgeAQuoteAlikeInEveryProtocol(final long bid, final long ask, final boolean isCancel) {
        final MassQuoteEncoder.QuotesEncoder quotes =
            new MassQuoteEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).quotesCount(2);
        quotes.next().bidPrice(99);
        quotes.next().bidQuantity(bid).askQuantity(ask);

        assertEquals(isCancel, cancels.includesBinary(message, 0));
        assertEquals(isCancel, isFix("35=i|132=99|134=0|134=" + bid + "|135=" + ask + "|"));
        assertEquals(isCancel, isQuote("{'bid_price':'99'},{'bid_quantity':'" + bid + "','ask_quantity': " + ask + "}"));
    }

    @ParameterizedTest
    @CsvSource({"35=F|, true", "35=K|, true", "35=q|, true", "35=Z|, true", "35=D|58=35=F|, false", "35=G|, false",
        "35=i|55=A|, true", "35=i|134=0.00|, true", "35=i|134=.001|, false", "35=i|293=1|, false", "35=i|20001=1000|, false",
        "49=A|, false"})
    void shouldReadTheTextOfAFixMessage(final String fields, final boolean isCancel) {
        assertEquals(isCancel, isFix(fields));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"{'market':'A'} | true", "{'bid_quantity' : '0.000'} | true",
        "{'bid_quantity':null} | true", "{'bid_quantity':'0.001'} | false", "{'bid_quantit\\u0079':'1'} | false"})
    void shouldReadTheBodyOfAQuote(final String quotes, final boolean isCancel) {
        assertEquals(isCancel, isQuote(quotes));
    }

    @ParameterizedTest
    @CsvSource({"DELETE, /api/v3/order, true", "POST, /api/v1/orders/cancel, true", "POST, /fapi/v1/countdownCancelAll, true",
        "POST, /api/v3/order/cancelReplace, false", "POST, /api/v1/quotes/protection, false", "POST, /api/v1/order, false"})
    void shouldKnowTheRoutesThatCancel(final String method, final String path, final boolean isCancel) {
        assertEquals(isCancel, Cancels.includesHttp(method, path, new byte[0]));
    }

    @Test
    void shouldTellABinaryCancelFromAnOrder() {
        new CancelAllOrdersEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        assertTrue(cancels.includesBinary(message, 0));
        new NewOrderEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        assertFalse(cancels.includesBinary(message, 0));
    }

    private static boolean isFix(final String fields) {
        return Cancels.includesFix(("8=FIX.4.4|9=1|" + fields).replace('|', '\u0001'));
    }

    private static boolean isQuote(final String quotes) {
        final String body = ("{'quotes':[" + quotes + "]}").replace('\'', '"');
        return Cancels.includesHttp("POST", "/api/v1/quotes", body.getBytes(StandardCharsets.UTF_8));
    }
}
