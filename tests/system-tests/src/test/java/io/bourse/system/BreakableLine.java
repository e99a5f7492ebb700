package io.bourse.system;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Relays TCP connections to a port on loopback. While it is broken it swallows all bytes, as a dead network does. */
final class BreakableLine implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean isBroken;

    BreakableLine(final int targetPort) throws IOException {
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    final Socket client = server.accept();
                    final Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                    sockets.addAll(List.of(client, target));
                    Thread.ofVirtual().start(() -> relay(client, target));
                    Thread.ofVirtual().start(() -> relay(target, client));
                }
            } catch (final IOException closed) {
                CloseHelper.quietCloseAll(sockets);
            }
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Runs an action while the line is broken, and then ends its connections. */
    void whileBroken(final Runnable action) {
        isBroken = true;
        action.run();
        CloseHelper.quietCloseAll(sockets);
        isBroken = false;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private void relay(final Socket from, final Socket to) {
        final byte[] bytes = new byte[8_192];
        try {
            for (int length = from.getInputStream().read(bytes); length > 0; length = from.getInputStream().read(bytes)) {
                to.getOutputStream().write(bytes, 0, isBroken ? 0 : length);
            }
            to.close();
        } catch (final IOException ended) {
            CloseHelper.quietCloseAll(from, to);
        }
    }
}
