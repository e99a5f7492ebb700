package io.bourse.gateway.business.bank;

import io.bourse.gateway.business.sheets.Source;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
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
    private static final byte[] SIGNATURE = {'P', 'K', 3, 4};
    /** A workbook is such an archive too. */
    private static final Set<String> OF_WORKBOOKS = Set.of("[Content_Types].xml", "mimetype");
    /** What file managers add, and the copies for people that some banks enclose. */
    private static final Pattern IGNORED = Pattern.compile("(?i)__MACOSX/.*|(.*/)?[.][^/]*|.*/|.*[.]pdf");

    private Archive() {
    }

    private record Member(byte[] content, Source archive) implements Source {
        @Override
        public InputStream open() {
            return new ByteArrayInputStream(content);
        }

        @Override
        public void print(final String line) {
            archive.print(line);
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
        // The names only sort the files, so any encoding will do.
        try (ZipInputStream zip = new ZipInputStream(source.open(), StandardCharsets.ISO_8859_1)) {
            return unpack(zip, source);
        } catch (final ZipException | EOFException damaged) {
            throw new IllegalArgumentException("the ZIP file is damaged or has a password: unpack it yourself", damaged);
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
                files.put(entry.getName() + '/' + count, new Member(content, source));
            }
        }
        if (files.isEmpty()) {
            throw new IllegalArgumentException("the ZIP file has no statement");
        }
        return List.copyOf(files.values());
    }
}
