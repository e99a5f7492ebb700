package io.bourse.gateway.business.bank;

import io.bourse.gateway.business.sheets.Source;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/** The files of a ZIP archive, in which banks deliver their statements. */
final class Archive {
    private static final int FILES_MAX = 1_000;
    /** The last record of an archive has its number of files. A comment of up to 64 KiB may follow it. */
    private static final String END_SIGNATURE = "PK\5\6";
    private static final int END_LENGTH = 22;
    private static final int END_LENGTH_MAX = END_LENGTH + 0xFFFF;
    private static final int END_COUNT_OFFSET = 10;
    private static final short COUNT_OF_ZIP64 = -1;
    private static final byte[] SIGNATURE = {'P', 'K', 3, 4};
    /** A workbook is such an archive too. */
    private static final Set<String> OF_WORKBOOKS = Set.of("[Content_Types].xml", "mimetype");
    /** What file managers add, and the copies for people that some banks enclose. */
    private static final Pattern IGNORED = Pattern.compile("(?i)__MACOSX/.*|(.*/)?[.][^/]*|.*/|.*[.]pdf");

    private Archive() {
    }

    /** A file in an archive. */
    record Member(String name, byte[] content, Source archive) implements Source {
        @Override
        public InputStream open() {
            return new ByteArrayInputStream(content);
        }

        @Override
        public void print(final String line) {
            archive.print(name + ": " + line);
        }
    }

    /** The files in the order of their names, or the source itself if it is no archive. Unpacking ends at the source's limit. */
    static List<Source> files(final Source source) throws IOException {
        try (InputStream start = source.open()) {
            final byte[] first = start.readNBytes(SIGNATURE.length);
            if (!Arrays.equals(first, SIGNATURE)) {
                return List.of(source);
            }
        }
        // The names only sort the files and appear in messages, so any encoding will do.
        try (ZipInputStream zip = new ZipInputStream(source.open(), StandardCharsets.ISO_8859_1)) {
            return unpack(zip, source);
        } catch (final ZipException | EOFException damaged) {
            throw new IllegalArgumentException(
                "the ZIP file is cut off, damaged or has a password: download it again, or unpack it yourself", damaged);
        }
    }

    private static List<Source> unpack(final ZipInputStream zip, final Source source) throws IOException {
        final Map<String, Source> files = new TreeMap<>();
        int room = source.lengthMax();
        int count = 0;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (OF_WORKBOOKS.contains(entry.getName())) {
                throw new IllegalArgumentException("it is a workbook: save it as CSV");
            }
            final byte[] content = zip.readNBytes(room + 1);
            room -= content.length;
            count++;
            if (room < 0 || count > FILES_MAX) {
                throw new IllegalArgumentException("it unpacks to more than " + (source.lengthMax() >> 20) + " MiB or " +
                    FILES_MAX + " files: export fewer days");
            }
            if (!IGNORED.matcher(entry.getName()).matches()) {
                files.put(entry.getName() + '/' + count, new Member(entry.getName().replaceAll("\\p{C}", " "), content, source));
            }
        }
        requireEnd(source, count);
        if (files.isEmpty()) {
            throw new IllegalArgumentException("the ZIP file has no statement");
        }
        return List.copyOf(files.values());
    }

    /** The JDK's stream takes an archive that breaks off between two files for a whole one. */
    private static void requireEnd(final Source source, final int count) throws IOException {
        try (InputStream whole = source.open(); InputStream in = source.open()) {
            in.skipNBytes(Math.max(0, whole.transferTo(OutputStream.nullOutputStream()) - END_LENGTH_MAX));
            final byte[] tail = in.readAllBytes();
            final int end = new String(tail, StandardCharsets.ISO_8859_1).lastIndexOf(END_SIGNATURE, tail.length - END_LENGTH);
            if (end < 0) {
                throw new EOFException("it has no last record");
            }
            final short listed = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getShort(end + END_COUNT_OFFSET);
            if (listed != count && listed != COUNT_OF_ZIP64) {
                throw new ZipException("it lists " + listed + " files, and has " + count);
            }
        }
    }
}
