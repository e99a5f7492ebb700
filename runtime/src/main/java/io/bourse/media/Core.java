package io.bourse.media;

/** Where a thread of the order path runs: on a core of its own, on which it spins, or on any. See {@link DedicatedCores}. */
public final class Core {
    /** For a thread that shares the cores with others, and sleeps when it has no work. */
    public static final Core SHARED = new Core(null, -1);

    private final DedicatedCores cores;
    private final int number;
    private Thread pinned;

    Core(final DedicatedCores cores, final int number) {
        this.cores = cores;
        this.number = number;
    }

    /** Spins once, and binds the calling thread to the core. Returns false, and does neither, if the thread has to sleep. */
    public boolean spin() {
        if (cores == null) {
            return false;
        }
        if (pinned != Thread.currentThread()) {
            pinned = Thread.currentThread();
            cores.pin(number);
        }
        Thread.onSpinWait();
        return true;
    }
}
