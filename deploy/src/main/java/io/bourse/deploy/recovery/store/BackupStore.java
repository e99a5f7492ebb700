package io.bourse.deploy.recovery.store;

import org.agrona.collections.MutableLong;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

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
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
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
    /** This object is 1 from a verification that finds damage until the next backup, which sets it to 0. */
    private static final String DAMAGE_NOTE = "notes/damage";
    private static final DateTimeFormatter NAME =
        DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSSSSSSS'Z.json.gz'", Locale.ROOT).withZone(ZoneOffset.UTC);
    /** Work on all chunks handles so many at a time, so that its memory does not grow with the store. */
    private static final int BATCH_COUNT = 100_000;
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

    private final ObjectStore objects;
    private final Seal seal;
    /** The chunks of the backups that this process has written, extracted or trusted. Those need not be read again. */
    private final Set<String> soundChunks = new HashSet<>();
    private boolean isTrusting;

    /** The hashes of the chunks of each file, by its relative path. */
    record Manifest(String origin, Map<String, List<String>> files) {
        Stream<String> hashes() {
            return files.values().stream().flatMap(List::stream).distinct();
        }
    }

    private interface BatchListener {
        void onBatch(Set<String> hashes) throws IOException;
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
        objects = isBucket(location) ? new S3Objects(location, environment, caFile) : new FolderObjects(Path.of(location));
    }

    /** Whether a location is a bucket, or a folder to which a backup was added. */
    public static boolean isStore(final String location) {
        return isBucket(location) || Files.isDirectory(Path.of(location, MANIFESTS));
    }

    /** Whether a location is not on a disk of this host. */
    public static boolean isBucket(final String location) {
        return location.startsWith(S3Objects.SCHEME);
    }

    /** Times of all backups. */
    public NavigableSet<Instant> times() throws IOException {
        return objects.list(MANIFESTS).stream().filter(name -> name.endsWith("Z.json.gz"))
            .map(name -> NAME.parse(name, Instant::from)).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The time of the newest backup whose manifest can be read; empty if the store is empty.
     *
     * @param origin identifies the exchange
     * @throws IOException also if the store has backups of another origin, which a restore to a time would mix with these
     */
    public Optional<Instant> newest(final String origin) throws IOException {
        final Optional<Instant> newest = requireReadable();
        if (newest.isPresent() && !manifest(newest.get()).origin.equals(origin)) {
            throw new IOException("the store has backups of another exchange, or from before a restore: choose a new one");
        }
        return newest;
    }

    /** The newest backup that can be read. If the store has only others, the key is probably wrong, and this fails. */
    private Optional<Instant> requireReadable() throws IOException {
        DamagedObjectException failure = null;
        for (final Instant time : times().descendingSet()) {
            try {
                manifest(time);
                return Optional.of(time);
            } catch (final DamagedObjectException damaged) {
                failure = damaged;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return Optional.empty();
    }

    /** Takes the chunks of a backup for sound without reading them, unless they are missing or damage has been noted. */
    public void trust(final Instant time) throws IOException {
        isTrusting = !isDamageNoted();
        if (isTrusting) {
            final Set<String> hashes = manifest(time).hashes().collect(Collectors.toSet());
            forEachBatch(present -> present.stream().filter(hashes::contains).forEach(soundChunks::add));
        }
    }

    /** Makes the next backup read the chunks that it uses. Any process may call this. */
    public void noteDamage() throws IOException {
        objects.put(DAMAGE_NOTE, new byte[] {1});
    }

    private boolean isDamageNoted() throws IOException {
        try {
            return !Arrays.equals(objects.get(DAMAGE_NOTE), new byte[] {0});
        } catch (final DamagedObjectException missing) {
            return false;
        }
    }

    /**
     * Adds all files of a folder as a backup. A chunk that the store has already is read unless it is {@link #trust trusted}, and
     * replaced if it is damaged.
     *
     * @param origin see {@link #newest}
     * @return bytes of the chunks that were written
     */
    public long add(final Path folder, final Instant time, final String origin) throws IOException {
        newest(origin);
        final Manifest manifest = new Manifest(origin, new TreeMap<>());
        final long addedLength = putChunks(folder, hash -> true, manifest.files);
        put(MANIFESTS + NAME.format(time), JSON.writeValueAsBytes(manifest));
        if (!isTrusting && isDamageNoted()) {
            objects.put(DAMAGE_NOTE, new byte[] {0});
        }
        return addedLength;
    }

    /** Replaces those damaged chunks of a backup that a folder still has. Returns the bytes that were written. */
    public long repair(final Instant time, final Path folder) throws IOException {
        return putChunks(folder, manifest(time).hashes().collect(Collectors.toSet())::contains, new HashMap<>());
    }

    /** The most bytes that {@link #extract} writes. */
    public long length(final Instant time, final Predicate<String> isWanted) throws IOException {
        return manifest(time).files.entrySet().stream().filter(file -> isWanted.test(file.getKey()))
            .mapToLong(file -> file.getValue().size()).sum() * CHUNK_LENGTH;
    }

    /** The first chunk of a file of a backup; empty if there is no such file. */
    public Optional<byte[]> beginning(final Instant time, final String name) throws IOException {
        final List<String> hashes = manifest(time).files.getOrDefault(name, List.of());
        return hashes.isEmpty() ? Optional.empty() : Optional.of(chunk(hashes.getFirst()));
    }

    /**
     * Reads every chunk. Another process may add and remove backups meanwhile.
     *
     * @param progress receives the number of chunks that were read so far
     * @return the times of the backups, each with the number of its objects that are damaged or missing
     */
    public NavigableMap<Instant, Long> verify(final LongConsumer progress) throws IOException {
        requireReadable();
        final NavigableMap<Instant, Long> faults = new TreeMap<>();
        for (final Instant time : times()) {
            faults.put(time, readable(time).map(manifest -> manifest.hashes().count()).orElse(1L));
        }
        final MutableLong readCount = new MutableLong();
        forEachBatch(hashes -> {
            final Set<String> sound = new HashSet<>();
            for (final String hash : hashes) {
                if (isSound(hash)) {
                    sound.add(hash);
                }
                progress.accept(readCount.incrementAndGet());
            }
            for (final Map.Entry<Instant, Long> each : faults.entrySet()) {
                each.setValue(each.getValue() -
                    readable(each.getKey()).map(manifest -> manifest.hashes().filter(sound::contains).count()).orElse(0L));
            }
        });
        faults.keySet().retainAll(times());
        return faults;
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
                Files.write(file, chunk(hash), StandardOpenOption.APPEND);
                soundChunks.add(hash);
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
        for (final Instant old : times.headSet(oldestKept)) {
            remove(old);
        }
        forEachBatch(unused -> {
            for (final Instant kept : times.tailSet(oldestKept)) {
                readable(kept).ifPresent(manifest -> manifest.hashes().forEach(unused::remove));
            }
            for (final String hash : unused) {
                objects.delete(CHUNKS + hash);
            }
        });
        soundChunks.clear();
        return times.headSet(oldestKept).size();
    }

    /** Removes one backup. Its chunks remain until {@link #removeBefore} removes another one. */
    public void remove(final Instant time) throws IOException {
        objects.delete(MANIFESTS + NAME.format(time));
    }

    private void forEachBatch(final BatchListener listener) throws IOException {
        final Set<String> batch = new HashSet<>();
        objects.forEach(CHUNKS, hash -> {
            batch.add(hash);
            if (batch.size() == BATCH_COUNT) {
                listener.onBatch(batch);
                batch.clear();
            }
        });
        listener.onBatch(batch);
    }

    private long putChunks(final Path folder, final Predicate<String> isWanted, final Map<String, List<String>> hashesByFile)
        throws IOException {
        long addedLength = 0;
        try (Stream<Path> files = Files.walk(folder.toRealPath())) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final List<String> hashes = new ArrayList<>();
                addedLength += putChunksOfFile(file, isWanted, hashes);
                hashesByFile.put(folder.toRealPath().relativize(file).toString(), hashes);
            }
        }
        return addedLength;
    }

    private long putChunksOfFile(final Path file, final Predicate<String> isWanted, final List<String> hashes)
        throws IOException {
        // Closing any descriptor of a file releases the lock that this process has on it, so empty lock files stay unopened.
        if (Files.size(file) == 0) {
            return 0;
        }
        long addedLength = 0;
        try (InputStream content = Files.newInputStream(file)) {
            for (byte[] chunk = content.readNBytes(CHUNK_LENGTH); chunk.length > 0; chunk = content.readNBytes(CHUNK_LENGTH)) {
                final String hash = seal.nameOf(chunk);
                hashes.add(hash);
                if (isWanted.test(hash) && !soundChunks.contains(hash)) {
                    addedLength += isSound(hash) ? 0 : put(CHUNKS + hash, chunk);
                    soundChunks.add(hash);
                }
            }
        }
        return addedLength;
    }

    private boolean isSound(final String hash) throws IOException {
        try {
            chunk(hash);
            return true;
        } catch (final DamagedObjectException damaged) {
            return false;
        }
    }

    private byte[] chunk(final String hash) throws IOException {
        final byte[] chunk = get(CHUNKS + hash);
        if (!seal.nameOf(chunk).equals(hash)) {
            throw new DamagedObjectException(CHUNKS + hash + " is damaged", null);
        }
        return chunk;
    }

    private Optional<Manifest> readable(final Instant time) throws IOException {
        try {
            return Optional.of(manifest(time));
        } catch (final DamagedObjectException damaged) {
            return Optional.empty();
        }
    }

    private Manifest manifest(final Instant time) throws IOException {
        try {
            return JSON.readValue(get(MANIFESTS + NAME.format(time)), Manifest.class);
        } catch (final JacksonException e) {
            throw new IOException("the manifest of the backup of " + time + " cannot be read: " + e.getOriginalMessage(), e);
        }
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
            throw new DamagedObjectException(key + " is damaged", e);
        }
    }
}
