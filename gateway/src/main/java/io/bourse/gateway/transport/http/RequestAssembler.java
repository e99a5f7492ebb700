package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Assembles requests from the parts that the decoder delivers. Refuses what the decoder could not parse, and what it accepts
 * although other implementations may interpret it differently. After a refusal nothing more is read from the connection.
 */
final class RequestAssembler extends SimpleChannelInboundHandler<HttpObject> {
    private static final int LENGTH_DIGITS_MAX = 18;
    private static final Pattern ABSOLUTE_TARGET = Pattern.compile("(?i)https?://([\\w.:\\[\\]-]+)([/?].*|)");
    /** Load balancers and Kubernetes ask for these from addresses of their own. They need and show no secret. */
    private static final List<String> PROBES = List.of("/api/v1/ready", "/api/v1/health");

    private final Origins origins;
    private final Proxies proxies;
    private final RequestDeadlines deadlines;
    private final HttpConnection connection;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private HttpRequest head;
    private boolean isRefused;
    /** These are null until the first request. */
    private String acceptedHost;
    private String peer;

    RequestAssembler(
        final Origins origins, final Proxies proxies, final RequestDeadlines deadlines, final HttpConnection connection) {
        this.origins = origins;
        this.proxies = proxies;
        this.deadlines = deadlines;
        this.connection = connection;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext ctx, final HttpObject message) {
        if (isRefused) {
            return;
        }
        try {
            if (message instanceof final HttpRequest request) {
                onHead(ctx, request);
            }
            if (message instanceof final HttpContent content && head != null) {
                onContent(ctx, content);
            }
        } catch (final RequestError error) {
            isRefused = true;
            head = null;
            body.reset();
            connection.onRefused(error);
        }
    }

    private void onHead(final ChannelHandlerContext ctx, final HttpRequest request) {
        checkDecoded(request);
        deadlines.onHeaders();
        checkVersion(request.protocolVersion());
        final HttpHeaders headers = request.headers();
        checkHost(headers, request.protocolVersion());
        checkFraming(headers, request.protocolVersion());
        if (headers.contains(HttpHeaderNames.CONTENT_ENCODING)) {
            throw RequestCode.UNSUPPORTED_ENCODING.error("Content-Encoding is not supported for request bodies.");
        }
        if (!request.uri().startsWith("/") && !"*".equals(request.uri())) {
            takeAbsoluteTarget(request);
        }
        if (proxies.plainText().refuses(ctx.channel()) && !PROBES.contains(request.uri())) {
            throw AccessCode.TLS_REQUIRED.error("This gateway takes plain text only from its own host, its tunnel and its " +
                "trusted proxies. Use HTTPS.");
        }
        head = request;
        final String expect = headers.get(HttpHeaderNames.EXPECT);
        if (expect != null) {
            if (!HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expect)) {
                throw RequestCode.EXPECTATION_FAILED.error("Only Expect: 100-continue is supported.");
            }
            connection.onExpectContinue();
        }
    }

    /** RFC 9112, 3.2.2: the host of the target replaces the header. */
    private void takeAbsoluteTarget(final HttpRequest request) {
        final Matcher target = ABSOLUTE_TARGET.matcher(request.uri());
        if (!target.matches()) {
            throw RequestCode.BAD_TARGET.error("The request target must be a path or an HTTP URL.");
        }
        checkHost(request.headers().set(HttpHeaderNames.HOST, target.group(1)), request.protocolVersion());
        request.setUri(target.group(2).startsWith("/") ? target.group(2) : "/" + target.group(2));
    }

    private void onContent(final ChannelHandlerContext ctx, final HttpContent content) {
        checkDecoded(content);
        final int length = content.content().readableBytes();
        if (body.size() + length > HttpLimits.BODY_BYTES_MAX) {
            throw tooLarge();
        }
        if (length > 0) {
            final byte[] bytes = new byte[length];
            content.content().getBytes(content.content().readerIndex(), bytes);
            body.writeBytes(bytes);
        }
        if (content instanceof LastHttpContent) {
            final HttpRequest request = head;
            final byte[] whole = body.toByteArray();
            head = null;
            body.reset();
            deadlines.onRequest();
            if (peer == null) {
                peer = ConnectionLimiter.address(ctx);
            }
            // Trailers are dropped: merged into the headers, they could change what was already checked.
            connection.onRequest(new RawRequest(request.method().name(), request.uri(), request.headers(), whole,
                proxies.client(peer, request.headers()), HttpUtil.isKeepAlive(request)));
        }
    }

    private static void checkDecoded(final HttpObject message) {
        if (message.decoderResult().isSuccess()) {
            return;
        }
        final Throwable cause = message.decoderResult().cause();
        if (cause instanceof TooLongHttpLineException) {
            throw RequestCode.TARGET_TOO_LONG.error(
                "The request line is longer than " + HttpLimits.REQUEST_LINE_BYTES_MAX + " bytes.");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            throw RequestCode.HEADERS_TOO_LONG.error("The headers are longer than " + HttpLimits.HEADER_BYTES_MAX + " bytes.");
        }
        throw RequestCode.BAD_REQUEST.error("The request is not well-formed HTTP.");
    }

    private static void checkVersion(final HttpVersion version) {
        if (!HttpVersion.HTTP_1_1.equals(version) && !HttpVersion.HTTP_1_0.equals(version)) {
            throw RequestCode.VERSION_NOT_SUPPORTED.error("Only HTTP/1.1 and HTTP/1.0 are supported.");
        }
    }

    private void checkHost(final HttpHeaders headers, final HttpVersion version) {
        final List<String> hosts = headers.getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || hosts.isEmpty() && HttpVersion.HTTP_1_1.equals(version)) {
            throw RequestCode.BAD_HOST.error("There must be exactly one header Host.");
        }
        if (hosts.isEmpty() || hosts.getFirst().equals(acceptedHost)) {
            return;
        }
        if (!origins.isHost(hosts.getFirst())) {
            throw RequestCode.BAD_HOST.error("The header Host does not name this gateway.");
        }
        acceptedHost = hosts.getFirst();
    }

    private static void checkFraming(final HttpHeaders headers, final HttpVersion version) {
        final List<String> encodings = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
        final List<String> lengths = headers.getAll(HttpHeaderNames.CONTENT_LENGTH);
        if (!encodings.isEmpty()) {
            if (!lengths.isEmpty() || HttpVersion.HTTP_1_0.equals(version)) {
                throw RequestCode.BAD_FRAMING.error("The length of the body is given in two ways.");
            }
            if (encodings.size() > 1 || !"chunked".equalsIgnoreCase(encodings.getFirst().trim())) {
                throw RequestCode.ENCODING_NOT_IMPLEMENTED.error("Only Transfer-Encoding: chunked is supported.");
            }
        }
        if (headers.contains("Sec-WebSocket-Key1")) {
            // Netty reads a body of 8 bytes, as an early draft of WebSocket says. A proxy would see the next request there.
            throw RequestCode.BAD_FRAMING.error("The header Sec-WebSocket-Key1 is not supported.");
        }
        if (lengths.size() > 1) {
            throw RequestCode.BAD_FRAMING.error("There is more than one header Content-Length.");
        }
        if (!lengths.isEmpty()) {
            checkLength(lengths.getFirst());
        }
    }

    private static void checkLength(final String length) {
        if (length.isEmpty() || !length.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw RequestCode.BAD_FRAMING.error("The header Content-Length is not a number.");
        }
        if (length.length() > LENGTH_DIGITS_MAX || Long.parseLong(length) > HttpLimits.BODY_BYTES_MAX) {
            throw tooLarge();
        }
    }

    private static RequestError tooLarge() {
        return RequestCode.BODY_TOO_LARGE.error("The body is longer than " + HttpLimits.BODY_BYTES_MAX + " bytes.");
    }
}
