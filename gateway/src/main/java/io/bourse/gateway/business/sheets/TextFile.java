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
import java.util.regex.Pattern;

/** A file that is valid text in its encoding. */
public record TextFile(Source source, Charset encoding) {
    private static final int START_LENGTH = 1_024;
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    /** A declaration that can be read byte by byte is wrong if it names UTF-16. */
    private static final Pattern DECLARATION = Pattern.compile("(?i)<[?]xml[^>]*encoding=[\"'](?!utf)([a-z][\\w-]*)");

    /**
     * Takes the encoding from a byte-order mark, the options or an XML declaration, in this order. Without any, it is UTF-8.
     *
     * @throws IllegalArgumentException if the file is no text in that encoding
     */
    public static TextFile of(final Source source, final Spellings options) {
        try (InputStream bytes = source.open()) {
            final String start = new String(bytes.readNBytes(START_LENGTH), StandardCharsets.ISO_8859_1);
            if (start.matches("(?s)(PK\\x03|\\x1f\\x8b|\\xd0\\xcf|PAR1).*")) {
                throw new IllegalArgumentException("it is a workbook or a packed file: unpack it, or save it as CSV");
            }
            final TextFile file = new TextFile(source, encoding(start, options));
            if (!file.isValid()) {
                throw new IllegalArgumentException("it is not " + file.encoding + " text: save it as UTF-8, or name its " +
                    "encoding with --encoding, such as windows-1252 for Excel in western Europe and America");
            }
            return file;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Begins after a byte-order mark. */
    public BufferedReader reader() throws IOException {
        final BufferedReader reader = new BufferedReader(new InputStreamReader(source.open(), encoding));
        reader.mark(1);
        if (reader.read() != BYTE_ORDER_MARK) {
            reader.reset();
        }
        return reader;
    }

    private static Charset encoding(final String start, final Spellings options) {
        if (start.startsWith("\u00ef\u00bb\u00bf")) {
            return StandardCharsets.UTF_8;
        }
        if (start.startsWith("\u00ff\u00fe") || start.startsWith("\u00fe\u00ff")) {
            return StandardCharsets.UTF_16;
        }
        return options.encoding != null ? options.encoding : DECLARATION.matcher(start).results().map(it -> it.group(1))
            .filter(Charset::isSupported).map(Charset::forName).findFirst().orElse(StandardCharsets.UTF_8);
    }

    /** The Latin letters of UTF-16 are valid UTF-8 too, but every second character is then 0. */
    private boolean isValid() throws IOException {
        try (Reader text = new InputStreamReader(source.open(), encoding.newDecoder())) {
            final boolean beginsAsText = text.read() != 0 && text.read() != 0;
            text.transferTo(Writer.nullWriter());
            return beginsAsText;
        } catch (final CharacterCodingException invalid) {
            return false;
        }
    }
}
