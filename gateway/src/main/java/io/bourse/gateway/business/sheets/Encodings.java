package io.bourse.gateway.business.sheets;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Finds the encoding of a text file. */
public final class Encodings {
    private static final int START_LENGTH = 64;
    private static final int UTF_16_ZEROS_MIN = 3;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private Encodings() {
    }

    /** UTF-16 or UTF-8, or else what Excel writes in western Europe and America. */
    public static Charset of(final Source source) {
        try (InputStream bytes = source.open()) {
            final String start = new String(bytes.readNBytes(START_LENGTH), StandardCharsets.ISO_8859_1);
            if (start.matches("(?s)(PK\\x03|\\x1f\\x8b|\\xd0\\xcf|PAR1).*")) {
                throw new IllegalArgumentException("it is a workbook or a packed file: unpack it, or save it as CSV");
            }
            final int firstZero = start.chars().filter(each -> each == 0).count() < UTF_16_ZEROS_MIN ? -1 : start.indexOf(0);
            if (start.startsWith("\u00ff\u00fe") || firstZero % 2 == 1 && !start.startsWith("\u00fe\u00ff")) {
                return StandardCharsets.UTF_16LE;
            }
            if (start.startsWith("\u00fe\u00ff") || firstZero >= 0) {
                return StandardCharsets.UTF_16BE;
            }
            try (Reader strict = new InputStreamReader(source.open(), StandardCharsets.UTF_8.newDecoder())) {
                strict.transferTo(Writer.nullWriter());
                return StandardCharsets.UTF_8;
            } catch (final CharacterCodingException other) {
                return Charset.forName("windows-1252");
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Begins after a byte-order mark. */
    public static Reader reader(final Source source, final Charset charset) throws IOException {
        final Reader reader = new BufferedReader(new InputStreamReader(source.open(), charset));
        reader.mark(1);
        if (reader.read() != BYTE_ORDER_MARK) {
            reader.reset();
        }
        return reader;
    }
}
