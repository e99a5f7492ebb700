package io.bourse.media;

import io.aeron.driver.DataPacketDispatcher;

import java.lang.reflect.Method;
import java.util.stream.Stream;

/**
 * Lets a driver try again to receive a stream whose image it could not create, for example while shared memory was full. Aeron
 * 1.51.0 remembers such a stream as being set up, and ignores it for as long as it is subscribed. The streams between members
 * live as long as their processes. Aeron 1.52.0 makes this class unnecessary.
 */
final class FailedImages {
    private static final Method REMOVE_BY_STATE = Stream.of(DataPacketDispatcher.class.getDeclaredMethods())
        .filter(method -> method.getName().equals("removeByState")).findFirst().orElseThrow();
    private static final Object BEING_SET_UP = Stream.of(REMOVE_BY_STATE.getParameterTypes()[2].getEnumConstants())
        .filter(state -> state.toString().equals("INIT_IN_PROGRESS")).findFirst().orElseThrow();

    static {
        REMOVE_BY_STATE.setAccessible(true);
    }

    private FailedImages() {
    }

    /** Call this after a setup message. The driver has one thread, so it has created the image by then or has failed to. */
    static void forget(final DataPacketDispatcher dispatcher, final int sessionId, final int streamId) {
        try {
            REMOVE_BY_STATE.invoke(dispatcher, sessionId, streamId, BEING_SET_UP);
        } catch (final ReflectiveOperationException failure) {
            throw new IllegalStateException("this version of Aeron is not supported", failure);
        }
    }
}
