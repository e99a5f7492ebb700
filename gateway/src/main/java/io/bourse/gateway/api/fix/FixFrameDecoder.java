package io.bourse.gateway.api.fix;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Splits the stream into messages by their BodyLength. Checksums are verified later. Garbled bytes after the first message are
 * skipped, as the session protocol requires: the gap in the sequence numbers leads to a ResendRequest.
 */
final class FixFrameDecoder extends ByteToMessageDecoder {
    /** Maximum length of the fields between BodyLength and CheckSum. */
    static final int BODY_LENGTH_MAX = 16 * 1024;

    private static final byte SEPARATOR = 1;
    private static final byte[] FIRST_BEGIN = "8=FIX.4.4\u0001".getBytes(StandardCharsets.US_ASCII);
    /** Later messages may have any version, so that the session can respond to a wrong one with a Logout. */
    private static final byte[] BEGIN = "8=FIX".getBytes(StandardCharsets.US_ASCII);
    private static final int BEGIN_LENGTH_MAX = 16;
    private static final byte[] LENGTH = "9=".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CHECKSUM = "10=".getBytes(StandardCharsets.US_ASCII);
    private static final int CHECKSUM_LENGTH = CHECKSUM.length + 4;
    private static final int DIGITS_MAX = 8;

    private boolean hasMessage;

    @Override
    protected void decode(final ChannelHandlerContext ctx, final ByteBuf in, final List<Object> out) {
        final boolean isReadable = takeMessage(in, out);
        if (isReadable) {
            return;
        }
        if (!hasMessage) {
            throw new CorruptedFrameException("not a message of FIX.4.4, or its BodyLength (9) is wrong");
        }
        in.skipBytes(1);
    }

    /** Takes a message if it is complete. Returns false if the bytes cannot be the beginning of one. */
    private boolean takeMessage(final ByteBuf in, final List<Object> out) {
        final int begin = in.readerIndex();
        if (differs(in, begin, hasMessage ? BEGIN : FIRST_BEGIN)) {
            return false;
        }
        final int separator = in.indexOf(begin, Math.min(in.writerIndex(), begin + BEGIN_LENGTH_MAX), SEPARATOR);
        if (separator < 0) {
            return in.readableBytes() < BEGIN_LENGTH_MAX;
        }
        if (differs(in, separator + 1, LENGTH) || in.indexOf(begin + BEGIN.length, separator, (byte) '=') >= 0) {
            return false;
        }
        final int digits = separator + 1 + LENGTH.length;
        int bodyLength = 0;
        int index = digits;
        while (index < in.writerIndex() && in.getByte(index) != SEPARATOR) {
            final int digit = in.getByte(index) - '0';
            bodyLength = 10 * bodyLength + digit;
            index++;
            if (digit < 0 || digit > 9 || index - digits > DIGITS_MAX) {
                return false;
            }
            if (bodyLength > BODY_LENGTH_MAX) {
                throw new CorruptedFrameException("BodyLength (9) must be a number up to " + BODY_LENGTH_MAX);
            }
        }
        if (index >= in.writerIndex()) {
            return true;
        }
        final int checksum = index + 1 + bodyLength;
        final int end = checksum + CHECKSUM_LENGTH;
        if (bodyLength == 0 || differs(in, checksum, CHECKSUM)) {
            return false;
        }
        if (end > in.writerIndex()) {
            return true;
        }
        if (in.getByte(checksum - 1) != SEPARATOR || in.getByte(end - 1) != SEPARATOR) {
            return false;
        }
        out.add(in.toString(begin, end - begin, StandardCharsets.ISO_8859_1));
        in.readerIndex(end);
        hasMessage = true;
        return true;
    }

    /** Compares the bytes that have arrived so far. */
    private static boolean differs(final ByteBuf in, final int index, final byte[] text) {
        for (int i = 0; i < text.length && index + i < in.writerIndex(); i++) {
            if (in.getByte(index + i) != text[i]) {
                return true;
            }
        }
        return false;
    }
}
