package io.bourse.node.pause;

import com.sun.management.GarbageCollectionNotificationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjLongConsumer;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Reports the long steps and the collections of the members in this process to its metrics and its log. */
public final class Pauses {
    /** Shorter steps are not counted. */
    static final long COUNTED_NS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(Pauses.class);
    private static final long LOGGED_NS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final AtomicBoolean WATCHES_COLLECTIONS = new AtomicBoolean();
    private static volatile ObjLongConsumer<PauseCause> listener = (cause, durationNs) -> { };

    private Pauses() {
    }

    /** Sets the receiver of the durations, in ns. It runs on the service's thread, and must not block. */
    public static void listener(final ObjLongConsumer<PauseCause> newListener) {
        listener = newListener;
    }

    /** Reports the collections of this process from now on. Further calls do nothing. */
    public static void watchCollections() {
        final boolean wasWatching = WATCHES_COLLECTIONS.getAndSet(true);
        if (wasWatching) {
            return;
        }
        // The beans of concurrent cycles report work that stops no thread.
        ManagementFactory.getGarbageCollectorMXBeans().stream().filter(collector -> !collector.getName().endsWith("Cycles"))
            .forEach(collector -> ((NotificationEmitter) collector).addNotificationListener(Pauses::onCollection, null, null));
    }

    static void count(final PauseCause cause, final long durationNs) {
        listener.accept(cause, durationNs);
    }

    static boolean isLogged(final long durationNs) {
        return durationNs >= LOGGED_NS_MIN;
    }

    static void log(final String who, final long durationNs, final String what) {
        LOGGER.info("{} paused for {} ms in {}", who, TimeUnit.NANOSECONDS.toMillis(durationNs), what);
    }

    private static void onCollection(final Notification notification, final Object unused) {
        final var collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
        final long durationNs = TimeUnit.MILLISECONDS.toNanos(collection.getGcInfo().getDuration());
        count(PauseCause.COLLECTION, durationNs);
        if (isLogged(durationNs)) {
            log("the process", durationNs, "a garbage collection: " + collection.getGcName() + ", " + collection.getGcCause());
        }
    }
}
