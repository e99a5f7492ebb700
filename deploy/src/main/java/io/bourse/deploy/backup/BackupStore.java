package io.bourse.deploy.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;

/**
 * Backups of one exchange, by time. Files are split into compressed chunks that are named by their content, so a backup adds
 * only what has changed. A manifest lists the chunks of a backup. It is written last, so an interrupted backup does not exist.
 * Only one process may write to a store at a time.
 */
public final class BackupStore {
    static final int CHUNK_LENGTH = 4 << 20;
    private static final String CHUNKS = "chunks/";
    private static final String MANIFESTS = "backups/";
    private static final DateTimeFormatter NAME =
        DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSSSSSSS'Z.json.gz'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ObjectStore objects;
    private final Seal seal;

    /** The hashes of the chunks of each file, by its relative path. */
    record Manifest(String origin, Map<String, List<String>> files) {
    }

    /**
     * Does not connect yet.
     *
     * @param location    a folder, or {@code s3://BUCKET/FOLDER}
     * @param environment address and keys of the S3 server
     * @param keyFile     encrypts the store; null for none
     * @param caFile      authorities that S3 is trusted by, beside those of Java; null for none
     * @throws IOException if the location is malformed or keys are missing
     */
    public BackupStore(final String location, final Map<String, String> environment, final Path keyFile, final Path caFile)
        throws IOException {
        seal = new Seal(keyFile);
        objects = location.startsWith(S3Objects.SCHEME) ? new S3Objects(location, environment, caFile)
            : new FolderObjects(Path.of(location));
    }

    /** Whether a location is a bucket, or a folder to which a backup was added. */
    public static boolean isStore(final String location) {
        return location.startsWith(S3Objects.SCHEME) || Files.isDirectory(Path.of(location, MANIFESTS));
    }

    /** Times of all backups. */
    public NavigableSet<Instant> times() throws IOException {
        return objects.list(MANIFESTS).stream().filter(name -> name.endsWith("Z.json.gz"))
            .map(name -> NAME.parse(name, Instant::from)).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Adds all files of a folder as a backup.
     *
     * @param origin identifies the exchange
     * @return bytes of the chunks that were added
     * @throws IOException also if the store has backups of another origin, which a restore to a time would mix with these
     */
    public long add(final Path folder, final Instant time, final String origin) throws IOException {
        final NavigableSet<Instant> times = times();
        if (!times.isEmpty() && !manifest(times.last()).origin.equals(origin)) {
            throw new IOException("the store has backups of another exchange, or from before a restore: choose a new one");
        }
        final Set<String> stored = new HashSet<>(objects.list(CHUNKS));
        final Manifest manifest = new Manifest(origin, new TreeMap<>());
        long addedLength = 0;
        try (Stream<Path> files = Files.walk(folder.toRealPath())) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final List<String> hashes = new ArrayList<>();
                addedLength += addChunks(file, stored, hashes);
                manifest.files.put(folder.toRealPath().relativize(file).toString(), hashes);
            }
        }
        put(MANIFESTS + NAME.format(time), JSON.writeValueAsBytes(manifest));
        return addedLength;
    }

    /**
     * Writes files of a backup into a folder, readable by their owner only.
     *
     * @param isWanted selects files by their relative path
     * @throws IOException also if a chunk is missing or damaged
     */
    public void extract(final Instant time, final Predicate<String> isWanted, final Path folder) throws IOException {
        final Map<String, List<String>> files = manifest(time).files;
        for (final String name : files.keySet().stream().filter(isWanted).toList()) {
            final Path file = folder.resolve(name).normalize();
            if (!file.startsWith(folder.normalize())) {
                throw new IOException("the backup of " + time + " names a file outside its folder: " + name);
            }
            Files.createDirectories(file.getParent());
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            for (final String hash : files.get(name)) {
                final byte[] chunk = get(CHUNKS + hash);
                if (!seal.nameOf(chunk).equals(hash)) {
                    throw new IOException(CHUNKS + hash + " is damaged");
                }
                Files.write(file, chunk, StandardOpenOption.APPEND);
            }
        }
    }

    /** Removes what no restore to this time or a later one needs. Returns the number of removed backups. */
    public int removeBefore(final Instant time) throws IOException {
        final NavigableSet<Instant> times = times();
        final Instant oldestKept = times.floor(time);
        if (oldestKept == null || oldestKept.equals(times.first())) {
            return 0;
        }
        final Set<String> unused = new HashSet<>(objects.list(CHUNKS));
        for (final Instant kept : times.tailSet(oldestKept)) {
            manifest(kept).files.values().forEach(hashes -> hashes.forEach(unused::remove));
        }
        for (final Instant old : times.headSet(oldestKept)) {
            objects.delete(MANIFESTS + NAME.format(old));
        }
        for (final String hash : unused) {
            objects.delete(CHUNKS + hash);
        }
        return times.headSet(oldestKept).size();
    }

    private long addChunks(final Path file, final Set<String> stored, final List<String> hashes) throws IOException {
        // Closing any descriptor of a file releases the lock that this process has on it, so empty lock files stay unopened.
        if (Files.size(file) == 0) {
            return 0;
        }
        long addedLength = 0;
        try (InputStream content = Files.newInputStream(file)) {
            for (byte[] chunk = content.readNBytes(CHUNK_LENGTH); chunk.length > 0; chunk = content.readNBytes(CHUNK_LENGTH)) {
                hashes.add(seal.nameOf(chunk));
                if (stored.add(hashes.getLast())) {
                    addedLength += put(CHUNKS + hashes.getLast(), chunk);
                }
            }
        }
        return addedLength;
    }

    private Manifest manifest(final Instant time) throws IOException {
        return JSON.readValue(get(MANIFESTS + NAME.format(time)), Manifest.class);
    }

    private int put(final String key, final byte[] content) throws IOException {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        final GzipParameters fast = new GzipParameters();
        fast.setCompressionLevel(Deflater.BEST_SPEED);
        try (OutputStream gzip = new GzipCompressorOutputStream(compressed, fast)) {
            gzip.write(content);
        }
        objects.put(key, seal.close(key, compressed.toByteArray()));
        return compressed.size();
    }

    private byte[] get(final String key) throws IOException {
        final byte[] compressed = seal.open(key, objects.get(key));
        try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return gzip.readAllBytes();
        } catch (final IOException e) {
            throw new IOException(key + " is damaged", e);
        }
    }
}
