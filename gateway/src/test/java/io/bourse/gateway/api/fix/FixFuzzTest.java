package io.bourse.gateway.api.fix;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.gateway.testing.Fuzzer;
import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.schema.InstrumentState;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.ValidationSettings;
import quickfix.field.MsgSeqNum;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Coverage-guided fuzzing of what reads FIX. The messages of a stream must not depend on TCP segments, and the readers of
 * logons and orders may throw only what the session turns into a reject.
 */
@Tag("fuzzing")
public final class FixFuzzTest {
    private static final Instrument MARKET = new Instrument(1, "A_Q", new Asset(1, "A", 3), new Asset(2, "Q", 6), 10_000, 1, 10,
        1_000_000, InstrumentState.TRADING, Map.of(InstrumentRule.MIN_QUANTITY_LOTS, 1L,
            InstrumentRule.MAX_QUANTITY_LOTS, 1_000_000L, InstrumentRule.MAX_NOTIONAL, Long.MAX_VALUE), null, null);
    private static DataDictionary dictionary;

    @Test
    void shouldSurviveAnyInput() throws Exception {
        Fuzzer.run(FixFuzzTest.class, Stream.of("35=A|34=1|49=7|56=BOURSE|98=0|108=30|141=Y|553=k|554=s|789=1|",
                "35=D|11=a|55=A_Q|54=1|38=1.5|40=2|44=.5|59=6|432=20301231|111=1|18=6 Q|20004=DECREMENT|",
                "35=D|11=b|55=A_Q|54=2|38=1|40=3|99=4|18=a|211=50|836=1|126=20301231-10:00:00|",
                "35=i|117=q|20001=1000|20003=1|296=1|302=1|304=1|295=1|299=1|")
            .map(body -> ("8=FIX.4.4|9=" + body.length() + "|" + body + "10=000|").replace('|', '\u0001').repeat(2))
            .map(text -> text.getBytes(StandardCharsets.ISO_8859_1)).toList());
    }

    /** Called by Jazzer before its time starts. */
    public static void fuzzerInitialize() throws Exception {
        dictionary = new DataDictionary(new ByteArrayInputStream(Dictionary.xml()));
    }

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(final byte[] input) {
        if (input.length > 0) {
            assertEquals(decode(input, input.length), decode(input, 1 + (input[input.length - 1] & 15)));
            read(new String(input, StandardCharsets.ISO_8859_1));
        }
    }

    private static List<Object> decode(final byte[] input, final int segmentLength) {
        final EmbeddedChannel channel = new EmbeddedChannel(new FixFrameDecoder());
        final List<Object> results = new ArrayList<>();
        try {
            for (int i = 0; i < input.length; i += segmentLength) {
                channel.writeInbound(Unpooled.copiedBuffer(input, i, Math.min(segmentLength, input.length - i)));
            }
        } catch (final DecoderException refused) {
            assertEquals(null, refused.getCause());
            results.add(refused.getMessage());
        }
        results.addAll(channel.inboundMessages());
        channel.close();
        return results;
    }

    private static void read(final String stream) {
        final int end = stream.indexOf("\u000110=");
        if (!stream.startsWith("8=FIX.4.4\u00019=") || end < 0) {
            return;
        }
        final String text = stream.substring(0, end) + "\u000110=000\u0001";
        try {
            if (text.contains("\u000135=A\u0001")) {
                Logon.of(text);
            }
            final Message parsed = new Message(text, dictionary, new ValidationSettings(), false);
            parsed.getHeader().setInt(MsgSeqNum.FIELD, 1);
            final Incoming message = new Incoming(parsed);
            if (text.contains("\u000135=i\u0001")) {
                RequestFields.protection(message);
            }
            OrderTerms.read(message, MARKET);
        } catch (final RequestError | InvalidMessage | FieldNotFound | FieldException | NumberFormatException rejected) {
            assertEquals(false, rejected instanceof final RequestError error && HttpErrors.status(error.code()) >= 500,
                rejected::toString);
        }
    }
}
