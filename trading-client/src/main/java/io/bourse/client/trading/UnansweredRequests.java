package io.bourse.client.trading;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The encoded unanswered requests, oldest first, in ascending order of their numbers. */
final class UnansweredRequests {
    /** Returned by {@link #oldest} if there is no unanswered request. */
    static final long NONE = Long.MAX_VALUE;

    private static final long DONE = 0;

    /** Twice as long as needed, so that frames are seldom moved to the front. */
    private final byte[] bytes;
    private final UnsafeBuffer frames;
    private final long[] numbers;
    private final int[] offsets;
    private final int[] lengths;
    private final int capacity;
    private final int countMax;
    private final int lengthMax;
    private int head;
    private int count;
    /** End of the newest frame. */
    private int end;

    /**
     * @param countMax      maximum number of requests
     * @param lengthMax     maximum length of all frames together, in bytes
     * @param reserveCount  further requests that only cancel orders
     * @param reserveLength their length in bytes
     */
    UnansweredRequests(final int countMax, final int lengthMax, final int reserveCount, final int reserveLength) {
        this.countMax = countMax;
        this.lengthMax = lengthMax;
        capacity = countMax + reserveCount;
        bytes = new byte[2 * (lengthMax + reserveLength)];
        frames = new UnsafeBuffer(bytes);
        numbers = new long[capacity];
        offsets = new int[capacity];
        lengths = new int[capacity];
    }

    /** Whether so many requests of this length can be added. */
    boolean hasRoom(final int requestCount, final int length, final boolean isCancel) {
        return count + requestCount <= (isCancel ? capacity : countMax) &&
            end - begin() + requestCount * length <= (isCancel ? bytes.length / 2 : lengthMax);
    }

    int count() {
        return count;
    }

    void add(final long number, final DirectBuffer frame, final int length) {
        if (end + length > bytes.length) {
            moveToFront();
        }
        final int slot = slot(count);
        frames.putBytes(end, frame, 0, length);
        numbers[slot] = number;
        offsets[slot] = end;
        lengths[slot] = length;
        end += length;
        count++;
    }

    /** Number of the oldest request, or {@link #NONE}. */
    long oldest() {
        return count == 0 ? NONE : numbers[head];
    }

    /** Removes a request. Returns false if it is not in the list. */
    boolean remove(final long number) {
        for (int i = 0; i < count; i++) {
            final int slot = slot(i);
            if (numbers[slot] == number) {
                numbers[slot] = DONE;
                while (count > 0 && numbers[head] == DONE) {
                    head = slot(1);
                    count--;
                }
                return true;
            }
        }
        return false;
    }

    /**
     * Sends all requests above a number again. A new connection has room for all of them.
     *
     * @return the highest number sent; 0 if none was sent
     */
    long sendAgain(final FrameChannel channel, final long above) {
        long highest = 0;
        for (int i = 0; i < count; i++) {
            final int slot = slot(i);
            if (numbers[slot] > above && !channel.send(frames, offsets[slot], lengths[slot])) {
                throw new IllegalStateException("no room for request " + numbers[slot]);
            }
            highest = Math.max(highest, numbers[slot]);
        }
        return highest > above ? highest : 0;
    }

    /** Begin of the oldest frame. */
    private int begin() {
        return count == 0 ? end : offsets[head];
    }

    private void moveToFront() {
        final int begin = begin();
        System.arraycopy(bytes, begin, bytes, 0, end - begin);
        for (int i = 0; i < count; i++) {
            offsets[slot(i)] -= begin;
        }
        end -= begin;
    }

    private int slot(final int index) {
        final int slot = head + index;
        return slot < capacity ? slot : slot - capacity;
    }
}
