package io.bourse.gateway.transport.tcp;

import io.bourse.media.GuestSockets;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.lang.reflect.Field;
import java.nio.channels.Selector;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An event loop on the thread of the cluster agent and the media driver, so that a request and its response change threads
 * nowhere in the gateway. Netty's epoll set contains that of the driver's selector, and one wait therefore covers all sockets.
 */
public final class ClusterLoop implements GuestSockets, AutoCloseable {
    private static final long STOP_MS = 1_000;
    private static final long NO_WAIT = -1;
    /** The JDK does not publish the descriptor of a selector. This is empty without epoll, or without the jvm.options. */
    private static final Optional<Field> EPOLL_DESCRIPTOR = findDescriptor();

    private final ManualIoEventLoop loop = new ManualIoEventLoop(null, EpollIoHandler.newFactory());
    private boolean hasThread;

    /** Whether this process can have such a loop. */
    public static boolean isAvailable() {
        return Epoll.isAvailable() && EPOLL_DESCRIPTOR.isPresent();
    }

    /** The loop for connections. It begins to serve them when the cluster agent starts. */
    public EventLoopGroup group() {
        return loop;
    }

    @Override
    public Thread newThread(final Selector driverSelector, final Runnable task) {
        final SelectorHandle handle = new SelectorHandle(descriptorOf(driverSelector));
        final Thread thread = new DefaultThreadFactory("cluster-loop", true).newThread(() -> {
            try {
                loop.register(handle).syncUninterruptibly().getNow().submit(EpollIoOps.EPOLLIN);
                task.run();
            } finally {
                stopHere();
            }
        });
        own(thread);
        return thread;
    }

    @Override
    public boolean isOpen() {
        return !loop.isTerminated();
    }

    @Override
    public int serve(final long timeoutMs) {
        return loop.run(timeoutMs == 0 ? NO_WAIT : TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    /** Closes the connections. The cluster agent goes on. */
    @Override
    public void close() {
        if (hasThread) {
            loop.shutdownGracefully(0, STOP_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
        } else {
            own(Thread.currentThread());
            stopHere();
        }
    }

    private void own(final Thread thread) {
        loop.setOwningThread(thread);
        hasThread = true;
    }

    private void stopHere() {
        loop.shutdownGracefully(0, STOP_MS, TimeUnit.MILLISECONDS);
        while (isOpen()) {
            loop.runNow();
        }
    }

    private static Optional<Field> findDescriptor() {
        try {
            return Optional.of(Class.forName("sun.nio.ch.EPollSelectorImpl").getDeclaredField("epfd"))
                .filter(Field::trySetAccessible);
        } catch (final ReflectiveOperationException otherSystem) {
            return Optional.empty();
        }
    }

    private static FileDescriptor descriptorOf(final Selector selector) {
        try {
            return new FileDescriptor(EPOLL_DESCRIPTOR.orElseThrow().getInt(selector));
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private record SelectorHandle(FileDescriptor fd) implements EpollIoHandle {
        @Override
        public void handle(final IoRegistration registration, final IoEvent event) {
            // The wait has ended, and the driver runs next.
        }

        @Override
        public void close() {
            // The selector belongs to the driver.
        }
    }
}
