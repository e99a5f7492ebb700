package io.bourse.deploy.config;

import io.bourse.config.FileSync;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.media.MediaDriverSettings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The data folder of an exchange. The file {@code VERSION} identifies it and contains its format and the number of members.
 * Only a folder with this file is ever emptied.
 */
public final class DataFolder {
    /** Format version that this release writes. */
    public static final int FORMAT = 3;

    private static final int OLDEST_FORMAT = 2;
    private static final String MARK = "bourse-data ";
    private static final String MEMBERS = "members ";
    private static final String KIND = "KIND";

    private final Path root;

    private DataFolder(final Path root) {
        this.root = root;
    }

    /** A folder that may or may not exist. Symbolic links are resolved, because processes and buffers are found by its path. */
    public static DataFolder at(final Path path) {
        return new DataFolder(resolveLinks(path.toAbsolutePath().normalize()));
    }

    private static Path resolveLinks(final Path path) {
        try {
            return path.toRealPath();
        } catch (final IOException missing) {
            return path.getParent() == null ? path : resolveLinks(path.getParent()).resolve(path.getFileName());
        }
    }

    public Path root() {
        return root;
    }

    public Path postgres() {
        return root.resolve("postgres");
    }

    public Path redis() {
        return root.resolve("redis");
    }

    public Path member(final int memberId) {
        return root.resolve("member-" + memberId);
    }

    public Path log() {
        return root.resolve("log");
    }

    public Path conf() {
        return root.resolve("conf");
    }

    public Path run() {
        return root.resolve("run");
    }

    public Path runFile() {
        return root.resolve("run.json");
    }

    public Path credentials() {
        return root.resolve("demo-credentials.json");
    }

    public Path reserves() {
        return root.resolve("reserves.bin");
    }

    public Path wallet() {
        return root.resolve("wallet");
    }

    public Path secrets() {
        return root.resolve("secrets");
    }

    /** Exists from the first change of a restore until its end. */
    public Path restoring() {
        return root.resolve("restoring");
    }

    /** Has the commands that ran while the exchange was down, until they are in its audit log. */
    public Path deferredAudit() {
        return root.resolve("audit-deferred.jsonl");
    }

    public PidFile pidFile(final String role) {
        return new PidFile(run().resolve(role + ".pid"));
    }

    /**
     * Folder for the buffers of a role's media driver: in memory if there is enough room. Data folders and users never share
     * one.
     */
    public Path aeron(final String role) {
        return MediaDriverSettings.directory("bourse-" + Processes.userId() + "-" +
            Integer.toHexString(root.toString().hashCode()) + "-" + role, run().resolve("aeron-" + role));
    }

    /** Removes the shared memory of media drivers whose members were killed. No process may run on the folder. */
    public void removeAeron() {
        IntStream.range(0, members().orElse(0)).forEach(i -> deleteTree(aeron("member-" + i)));
    }

    /** Number of cluster members that the folder was created for; empty if the folder does not exist. */
    public Optional<Integer> members() {
        if (!Files.exists(root.resolve("VERSION"))) {
            return Optional.empty();
        }
        return markLines().stream().filter(line -> line.startsWith(MEMBERS))
            .map(line -> Integer.parseInt(line.substring(MEMBERS.length()).trim())).findFirst();
    }

    /**
     * The identity for which the exchange was made: a copy of its kind in the replicated state, which is needed before the
     * members run. Empty for a new folder and for one of an earlier release.
     */
    public Optional<Identity> identity() {
        final Path file = root.resolve(KIND);
        try {
            return !Files.exists(file) ? Optional.empty() : Optional.of(switch (Files.readString(file).strip()) {
                case "demo" -> Identity.DEMO;
                case "real" -> Identity.SIGNED;
                default -> throw new IOException("it says neither demo nor real");
            });
        } catch (final IOException e) {
            throw new StartupException("cannot read " + file + ": " + e, e);
        }
    }

    /** Sets or removes what {@link #identity} returns. */
    public void markIdentity(final Optional<Identity> identity) {
        try {
            if (identity.isPresent()) {
                writeAtomically(root.resolve(KIND), identity.get() == Identity.DEMO ? "demo\n" : "real\n", "rw-------");
            } else {
                Files.deleteIfExists(root.resolve(KIND));
            }
            FileSync.sync(root);
        } catch (final IOException e) {
            throw new StartupException("cannot write into " + root + ": " + e, e);
        }
    }

    /**
     * Creates the folder, or checks that an existing one is a Bourse data folder with a known format, this user and this number
     * of members.
     *
     * @throws StartupException otherwise
     */
    public void prepare(final int members) {
        prepare(members, FORMAT);
    }

    /** Like {@link #prepare(int)}, with the format that a new folder gets. */
    public void prepare(final int members, final int format) {
        try {
            if (isEmpty()) {
                Files.createDirectories(root);
                restrict(root, "rwx------");
                mark(format, members);
            }
            requireOurs();
            final int present = members().orElse(members);
            if (present != members) {
                throw new StartupException(root + " holds a cluster of " + present + " members; start with --members "
                    + present + ", choose another folder with --data, or start over with --reset (removes its contents)");
            }
            for (final Path folder : List.of(log(), conf(), run(), secrets(), redis())) {
                Files.createDirectories(folder);
            }
            restrict(secrets(), "rwx------");
            restrict(conf(), "rwx------");
        } catch (final IOException e) {
            throw new StartupException("cannot use the data folder " + root + ": " + e, e);
        }
    }

    /** Writes the {@code VERSION} file. */
    public void mark(final int format, final int members) {
        try {
            writeAtomically(root.resolve("VERSION"), MARK + format + "\n" + MEMBERS + members + "\n", "rw-------");
            FileSync.sync(root);
        } catch (final IOException e) {
            throw new StartupException("cannot write into " + root + ": " + e, e);
        }
    }

    /**
     * The format in the {@code VERSION} file.
     *
     * @throws StartupException if the file is missing or is not from Bourse, or if this release does not know the format
     */
    public int format() {
        final List<String> lines = markLines();
        if (lines.isEmpty() || !lines.getFirst().startsWith(MARK)) {
            throw new StartupException(root + " is not a Bourse data folder (no Bourse VERSION file); choose another folder " +
                "with --data DIR");
        }
        final String mark = lines.getFirst().trim();
        return IntStream.rangeClosed(OLDEST_FORMAT, FORMAT).filter(format -> mark.equals(MARK + format)).findFirst()
            .orElseThrow(() -> new StartupException(root + " has the data format '" + mark + "', this Bourse opens formats " +
                OLDEST_FORMAT + " to " + FORMAT + "; start it with the Bourse that wrote it, or choose another folder with " +
                "--data DIR"));
    }

    /** Throws {@link StartupException} unless the folder has a known format and belongs to this user. */
    public void requireOurs() {
        format();
        requireOwner();
    }

    /** Like {@link #requireOurs}, and refuses a folder that has yet to be migrated. */
    public void requireMigrated() {
        requireOurs();
        if (format() != FORMAT) {
            throw new StartupException(root + " has the earlier data format " + format() + "; stop what runs on it, then " +
                "./bourse up or ./bourse cluster up migrates it");
        }
    }

    /**
     * Checks that the folder may be emptied: it is a Bourse data folder of any format, or it is empty.
     *
     * @throws StartupException otherwise
     */
    public void requireResettable() {
        if (isEmpty()) {
            return;
        }
        if (Files.exists(wallet())) {
            throw new StartupException(
                "--reset never removes keys of coins: move " + wallet() + " away first, with its passphrase");
        }
        if (markLines().isEmpty() || !markLines().getFirst().startsWith(MARK)) {
            throw new StartupException("--reset removes only Bourse data folders, and " + root
                + " has no Bourse VERSION file; nothing was removed");
        }
        requireOwner();
    }

    /** Removes everything in a Bourse data folder and reports it. */
    public void reset(final Progress progress) {
        requireResettable();
        if (isEmpty()) {
            return;
        }
        try (Stream<Path> entries = Files.list(root)) {
            final String names = String.join(", ", entries.map(p -> p.getFileName().toString()).sorted().toList());
            progress.say("--reset: removing what is in " + root + ": " + names);
        } catch (final IOException e) {
            throw new StartupException("cannot read " + root + ": " + e, e);
        }
        removeAeron();
        // Remove the VERSION file last, so that an interrupted reset can be repeated.
        try (Stream<Path> entries = Files.list(root)) {
            entries.filter(p -> !p.getFileName().toString().equals("VERSION")).toList().forEach(DataFolder::deleteTree);
            Files.delete(root.resolve("VERSION"));
        } catch (final IOException | UncheckedIOException e) {
            throw new StartupException("cannot empty " + root + ": " + e, e);
        }
    }

    /**
     * Locks the folder for the lifetime of this process.
     *
     * @throws StartupException if another process holds the lock
     */
    public AutoCloseable lock() {
        final Path path = root.resolve("lock");
        try {
            final FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE);
            FileLock lock = null;
            try {
                lock = channel.tryLock();
            } catch (final OverlappingFileLockException e) {
                throw inUse(Long.toString(ProcessHandle.current().pid()));
            } finally {
                if (lock == null) {
                    channel.close();
                }
            }
            if (lock == null) {
                throw inUse(Files.readString(path).trim());
            }
            channel.truncate(0);
            channel.write(ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
            return channel;
        } catch (final IOException e) {
            throw new StartupException("cannot lock " + path + ": " + e, e);
        }
    }

    private StartupException inUse(final String pid) {
        return new StartupException(root + " is in use by process " + pid
            + "; stop it with ./bourse down --data " + root + ", or choose another folder with --data DIR");
    }

    /** Writes a file atomically: readers see the old or the new content, never a part. */
    public static void writeAtomically(final Path path, final String text, final String permissions) throws IOException {
        final Path temporary = path.resolveSibling(path.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        Files.createFile(temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
        // The mask of the process has removed the rights of others, whom a file with metrics is for.
        restrict(temporary, permissions);
        try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            // Otherwise the renamed file may be empty after a power loss.
            channel.force(true);
        }
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Copies a file with its permissions. Readers see the old or the new content, never a part. */
    public static void copyAtomically(final Path source, final Path target) throws IOException {
        final Path temporary = target.resolveSibling("." + target.getFileName() + ".new");
        FileSync.sync(Files.copy(source, temporary, StandardCopyOption.REPLACE_EXISTING));
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Removes a file or a folder with its content. Does not follow links. */
    public static void deleteTree(final Path path) {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> all = Files.walk(path)) {
            for (final Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isEmpty() {
        if (!Files.exists(root)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(root)) {
            return entries.findAny().isEmpty();
        } catch (final IOException e) {
            throw new StartupException("cannot read the data folder " + root + ": " + e, e);
        }
    }

    private List<String> markLines() {
        final Path mark = root.resolve("VERSION");
        try {
            return Files.exists(mark) ? Files.readAllLines(mark) : List.of();
        } catch (final IOException e) {
            throw new StartupException("cannot read " + mark + ": " + e, e);
        }
    }

    private void requireOwner() {
        final int owner = Processes.ownerId(root);
        final int user = Processes.userId();
        if (owner != user) {
            throw new StartupException(root + " belongs to the user with id " + owner + " and you are " + user
                + " (" + System.getProperty("user.name") + "); run as its owner, or choose another folder with --data DIR");
        }
    }

    private static void restrict(final Path path, final String permissions) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }
}
