package io.bourse.gateway.transport.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/** A file of the web page, compressed once for clients that accept gzip. */
public final class WebFile {
    private final HttpResponse plain;
    /** Made for its first reader, so that a gateway's start does not wait for it. */
    private HttpResponse packed;

    WebFile(final String contentType, final byte[] body, final Map<String, String> headers) {
        final Map<String, String> all = new LinkedHashMap<>(headers);
        all.put("Vary", "Accept-Encoding");
        plain = new HttpResponse(200, contentType, body, Map.copyOf(all));
    }

    HttpResponse respond(final RawRequest request) {
        return takesGzip(request.headers().get("Accept-Encoding")) ? packed() : plain;
    }

    private synchronized HttpResponse packed() {
        if (packed == null) {
            final Map<String, String> all = new LinkedHashMap<>(plain.headers());
            all.put("Content-Encoding", "gzip");
            packed = new HttpResponse(200, plain.contentType(), pack(plain.body()), Map.copyOf(all));
        }
        return packed;
    }

    private static boolean takesGzip(final String acceptEncoding) {
        if (acceptEncoding != null) {
            for (final String coding : acceptEncoding.split(",")) {
                final String text = coding.replace(" ", "");
                if ("gzip".equalsIgnoreCase(text) || text.matches("(?i)gzip;q=(1(\\.0*)?|0\\.0*[1-9]\\d*)")) {
                    return true;
                }
            }
        }
        return false;
    }

    private static byte[] pack(final byte[] body) {
        final ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream stream = new GZIPOutputStream(packed)) {
            stream.write(body);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return packed.toByteArray();
    }
}
