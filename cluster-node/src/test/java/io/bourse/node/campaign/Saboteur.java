package io.bourse.node.campaign;

import io.bourse.node.ClusterNode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The main class of a member in a campaign. The {@link Probes} call it at each step of an election and for each packet. */
public final class Saboteur {
    static final String BOARD_PROPERTY = "campaign.board";
    static final int EXIT_KILLED = 137;

    /** Each member has an address of its own, which tells where a packet is going. */
    private static final int FIRST_ADDRESS = 11;
    private static final ScheduledExecutorService LATE_PACKETS = Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().daemon().factory());
    private static Board board;
    private static int memberId;
    private static int memberCount;
    private static Step state = Step.INIT;
    private static Trap postponed;

    private Saboteur() {
    }

    static List<String> hosts(final int count) {
        return IntStream.range(0, count).mapToObj(id -> "127.0.0." + (FIRST_ADDRESS + id)).toList();
    }

    public static void main(final String[] args) {
        final List<String> arguments = List.of(args);
        board = new Board(Path.of(System.getProperty(BOARD_PROPERTY)));
        memberId = Integer.parseInt(arguments.get(arguments.indexOf("--member-id") + 1));
        memberCount = arguments.get(arguments.indexOf("--cluster-hosts") + 1).split(",").length;
        ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> Runtime.getRuntime().halt(EXIT_KILLED));
        ClusterNode.main(args);
    }

    public static void onState(final Enum<?> newState) {
        final Step step = Step.valueOf(newState.name());
        if (board.state(memberId) == Step.KILLED) {
            board.extendFaults(System.currentTimeMillis());
        }
        state = step != Step.CLOSED ? step : state == Step.LEADER_READY ? Step.LEADING : Step.FOLLOWING;
        board.state(memberId, state);
        say(state.name());
        if (step == Step.LEADER_LOG_REPLICATION) {
            board.onElected();
        }
        onStep(step);
    }

    public static void onMessage(final String name) {
        onStep(Step.valueOf(name));
    }

    public static void onDutyCycle(final long commitPosition) {
        board.onCommit(memberId, commitPosition);
        if (postponed != null) {
            final Trap trap = postponed;
            postponed = null;
            strike(trap);
        } else if (state == Step.LEADING || state == Step.FOLLOWING) {
            onStep(state);
        }
    }

    public static int write(final DatagramChannel channel, final ByteBuffer packet) throws IOException {
        return isTaken(channel, packet, channel.getRemoteAddress()) ? consume(packet) : channel.write(packet);
    }

    public static int send(final DatagramChannel channel, final ByteBuffer packet, final SocketAddress to) throws IOException {
        return isTaken(channel, packet, to) ? consume(packet) : channel.send(packet, to);
    }

    /** Whether the link loses the packet, or delivers a copy later. */
    private static boolean isTaken(final DatagramChannel channel, final ByteBuffer packet, final SocketAddress to) {
        final int toId = ((InetSocketAddress) to).getAddress().getAddress()[3] - FIRST_ADDRESS;
        if (toId < 0 || toId == memberId) {
            return false;
        }
        if (board.isDropped(memberId, toId)) {
            return true;
        }
        final long delayMs = board.delayMs(memberId, toId);
        if (delayMs > 0) {
            final ByteBuffer copy = ByteBuffer.allocate(packet.remaining()).put(packet.duplicate()).flip();
            LATE_PACKETS.schedule(() -> channel.send(copy, to), delayMs, TimeUnit.MILLISECONDS);
        }
        return delayMs > 0;
    }

    private static int consume(final ByteBuffer packet) {
        final int length = packet.remaining();
        packet.position(packet.limit());
        return length;
    }

    private static void onStep(final Step step) {
        if (postponed == null) {
            board.claim(step, memberId).ifPresent(trap -> {
                if (trap.isAfterSending()) {
                    postponed = trap;
                } else {
                    strike(trap);
                }
            });
        }
    }

    private static void strike(final Trap trap) {
        say("struck by " + trap);
        final long endMs = System.currentTimeMillis() + trap.durationMs();
        final IntStream peers = IntStream.range(0, memberCount).filter(id -> (trap.peers() >> id & 1) != 0);
        switch (trap.fault()) {
            case KILL -> die();
            case DROP_OUT -> peers.forEach(id -> board.drop(memberId, id, endMs));
            case DROP_IN -> peers.forEach(id -> board.drop(id, memberId, endMs));
            case DELAY_OUT -> peers.forEach(id -> board.delay(memberId, id, endMs));
            case DELAY_IN -> peers.forEach(id -> board.delay(id, memberId, endMs));
            default -> pause(endMs);
        }
    }

    private static void die() {
        board.state(memberId, Step.KILLED);
        Runtime.getRuntime().halt(EXIT_KILLED);
    }

    private static void pause(final long endMs) {
        board.pause(memberId, endMs);
        while (board.isPaused(memberId)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    private static void say(final String text) {
        System.out.println(LocalTime.now() + " member " + memberId + ": " + text);
    }
}
