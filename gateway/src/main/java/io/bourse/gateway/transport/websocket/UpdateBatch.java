package io.bourse.gateway.transport.websocket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ReferenceCountUtil;

import java.util.List;
import java.util.function.Function;

/** Consecutive updates of one stream. Their frames are encoded once, so that a reader costs one write per batch. */
final class UpdateBatch implements AutoCloseable {
    // RFC 6455, section 5.2.
    private static final int FINAL_TEXT = 0x81;
    private static final int LENGTH_16_BITS = 126;
    private static final int LENGTH_64_BITS = 127;

    private final List<Update> updates;
    private ByteBuf whole;
    private ByteBuf bare;

    UpdateBatch(final List<Update> updates) {
        this.updates = updates;
    }

    List<Update> updates() {
        return updates;
    }

    /** The frames with or without the name of the stream. The caller releases the buffer. */
    ByteBuf frames(final boolean isWhole) {
        if (isWhole && whole == null) {
            whole = encode(Update::whole);
        } else if (!isWhole && bare == null) {
            bare = encode(Update::bare);
        }
        return (isWhole ? whole : bare).retainedDuplicate();
    }

    @Override
    public void close() {
        ReferenceCountUtil.release(whole);
        ReferenceCountUtil.release(bare);
    }

    private ByteBuf encode(final Function<Update, ByteBuf> payloads) {
        final ByteBuf frames = ByteBufAllocator.DEFAULT.directBuffer();
        for (final Update update : updates) {
            final ByteBuf payload = payloads.apply(update);
            final int length = payload.readableBytes();
            frames.writeByte(FINAL_TEXT);
            if (length < LENGTH_16_BITS) {
                frames.writeByte(length);
            } else if (length <= 0xFFFF) {
                frames.writeByte(LENGTH_16_BITS).writeShort(length);
            } else {
                frames.writeByte(LENGTH_64_BITS).writeLong(length);
            }
            frames.writeBytes(payload);
        }
        return frames;
    }
}
