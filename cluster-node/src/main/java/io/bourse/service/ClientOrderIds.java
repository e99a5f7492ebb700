package io.bourse.service;

import io.bourse.engine.ClientOrderId;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.Packed4Encoder;

/** Copies client order ids between messages and the engine. */
final class ClientOrderIds {
    private ClientOrderIds() {
    }

    static ClientOrderId decode(final Packed4Decoder from, final ClientOrderId to) {
        return to.set(from.word0(), from.word1(), from.word2(), from.word3());
    }

    static void encode(final ClientOrderId from, final Packed4Encoder to) {
        to.word0(from.word0()).word1(from.word1()).word2(from.word2()).word3(from.word3());
    }

    static boolean isSame(final ClientOrderId id, final Packed4Decoder other) {
        return id.word0() == other.word0() && id.word1() == other.word1() && id.word2() == other.word2() &&
            id.word3() == other.word3();
    }
}
