package io.bourse.node.campaign;

/** Saturates the host with threads that only compute, until it is closed. */
final class BusyCores implements AutoCloseable {
    private volatile boolean isClosed;

    BusyCores(final int threadsPerCore) {
        for (int i = 0; i < threadsPerCore * Runtime.getRuntime().availableProcessors(); i++) {
            Thread.ofPlatform().name("busy-" + i).daemon().start(() -> {
                while (!isClosed) {
                    Thread.onSpinWait();
                }
            });
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
