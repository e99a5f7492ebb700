package io.bourse.simulator.net;

import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;

import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The ports and connections between clients and gateways. A port number identifies its listener, whatever the address. */
public final class Network {
    /** The sizes of TCP windows. The small ones make a slow reader matter after a few messages. */
    private static final List<Integer> WINDOW_BYTES = List.of(512, 4_096, 65_536);

    private final Map<Integer, Port> ports = new TreeMap<>();
    private final List<Socket> clients = new ArrayList<>();
    private final Scheduler scheduler;

    private record Port(Host host, Consumer<Socket> acceptor) {
    }

    /** Creates a network without ports. */
    public Network(final Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** The time that one packet takes. */
    public static long latencyNs(final Scheduler scheduler) {
        return scheduler.chance(0.02) ? scheduler.durationNs(1, 20) : scheduler.random().nextLong(20_000, 400_000);
    }

    /** Opens a port of the running process. The acceptor receives the server's end of each connection as a task of it. */
    public void listen(final int port, final Consumer<Socket> acceptor) {
        ports.put(port, new Port(scheduler.running(), acceptor));
    }

    /** Closes a port. */
    public void closePort(final int port) {
        ports.remove(port);
    }

    /**
     * Connects the running process to a port.
     *
     * @throws ConnectException if nothing listens there
     */
    public Socket connect(final int number) throws ConnectException {
        final Port port = ports.get(number);
        if (port == null) {
            throw new ConnectException("Connection refused");
        }
        final Socket socket = Socket.connect(scheduler.running(), port.host, scheduler.pick(WINDOW_BYTES));
        port.host.after(latencyNs(scheduler), () -> port.acceptor.accept(socket.peer()));
        clients.add(socket);
        return socket;
    }

    /** The clients' ends of the open connections. */
    public List<Socket> connections() {
        clients.removeIf(socket -> !socket.isOpen());
        return List.copyOf(clients);
    }

    /** Closes the ports and resets the connections of a process that was killed. */
    public void onKilled(final Host host) {
        ports.values().removeIf(port -> port.host == host);
        connections().stream().flatMap(socket -> Stream.of(socket, socket.peer())).filter(end -> end.host() == host)
            .forEach(Socket::abort);
    }
}
