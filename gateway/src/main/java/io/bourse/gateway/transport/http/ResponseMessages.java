package io.bourse.gateway.transport.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;

import java.util.Date;
import java.util.concurrent.TimeUnit;

/** Gives the responses of one connection the headers that all of them have. Netty copies an AsciiString as a whole. */
final class ResponseMessages {
    /** All names of headers are constants. */
    private static final HttpHeadersFactory HEADERS = DefaultHttpHeadersFactory.headersFactory().withNameValidation(false);
    private static final AsciiString TYPE_OPTIONS = AsciiString.cached("X-Content-Type-Options");
    private static final AsciiString NO_SNIFF = AsciiString.cached("nosniff");
    private static final AsciiString REFERRER_POLICY = AsciiString.cached("Referrer-Policy");
    private static final AsciiString NO_REFERRER = AsciiString.cached("no-referrer");
    private static final AsciiString KEEP_ALIVE = AsciiString.cached("Keep-Alive");
    private static final AsciiString TIMEOUT = AsciiString.cached("timeout=" + HttpLimits.KEEP_ALIVE_ANNOUNCED_SECONDS);

    private long dateSecond = -1;
    private AsciiString date;

    FullHttpResponse of(final HttpResponse response, final boolean isHead, final boolean isClosing) {
        final HttpHeaders headers = HEADERS.newHeaders()
            .add(HttpHeaderNames.CONTENT_TYPE, response.contentType())
            .add(TYPE_OPTIONS, NO_SNIFF)
            .add(REFERRER_POLICY, NO_REFERRER)
            .add(HttpHeaderNames.DATE, date());
        if (response.status() != 204) {
            headers.addInt(HttpHeaderNames.CONTENT_LENGTH, response.body().length);
        }
        response.headers().forEach(headers::set);
        if (isClosing) {
            headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else {
            headers.set(KEEP_ALIVE, TIMEOUT);
        }
        return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()),
            isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(response.body()), headers, EmptyHttpHeaders.INSTANCE);
    }

    private AsciiString date() {
        final long nowMs = System.currentTimeMillis();
        if (TimeUnit.MILLISECONDS.toSeconds(nowMs) != dateSecond) {
            dateSecond = TimeUnit.MILLISECONDS.toSeconds(nowMs);
            date = new AsciiString(DateFormatter.format(new Date(nowMs)));
        }
        return date;
    }
}
