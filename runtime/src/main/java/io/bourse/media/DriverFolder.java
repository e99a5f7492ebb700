package io.bourse.media;

import io.aeron.CncFileDescriptor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The folder of a running media driver. logind removes it from /dev/shm when its user logs out. The open streams then go on,
 * but no client can connect, and nothing fails that would say so.
 */
final class DriverFolder implements AutoCloseable {
    private static final long LOOK_INTERVAL_S = 2;
    private static final ScheduledExecutorService WATCH =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("media-driver-folders").factory());

    private final CompletableFuture<Void> removal = new CompletableFuture<>();
    private final Path path;
    private final Future<?> looks;

    DriverFolder(final Path path) {
        this.path = path;
        prepare();
        looks = WATCH.scheduleWithFixedDelay(this::look, LOOK_INTERVAL_S, LOOK_INTERVAL_S, TimeUnit.SECONDS);
    }

    void onRemoved(final Runnable action) {
        removal.thenRunAsync(action, task -> Thread.ofPlatform().daemon().name("media-driver-removed").start(task));
    }

    @Override
    public synchronized void close() {
        looks.cancel(false);
    }

    private synchronized void look() {
        if (Files.notExists(path.resolve(CncFileDescriptor.CNC_FILE)) && !looks.isCancelled()) {
            removal.complete(null);
            // The clients that are connected can then open streams again.
            prepare();
        }
    }

    private void prepare() {
        try {
            Files.createDirectories(path.resolve("publications"));
            Files.createDirectories(path.resolve("images"));
            // The buffers hold all orders and balances, usually in /dev/shm, which every user can read.
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        } catch (final IOException failure) {
            throw new UncheckedIOException("cannot restrict access to " + path, failure);
        }
    }
}
