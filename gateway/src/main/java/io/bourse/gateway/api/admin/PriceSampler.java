package io.bourse.gateway.api.admin;

import io.bourse.gateway.business.users.AuditLog;
import io.bourse.schema.ResultCode;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/** Chooses the index prices that get an audit entry. One for each price would bury all other entries. */
final class PriceSampler {
    private static final int ENTRIES_PER_MINUTE_MAX = 60;
    /** Twice the sources of all markets. A feed that is forgotten counts as new. */
    private static final int FEEDS_MAX = 4_096;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long REPEAT_NS = TimeUnit.DAYS.toNanos(1);
    /** A move of a twentieth since the last entry gets a new one. */
    private static final int MOVE_DIVISOR = 20;

    private final SequencedMap<Feed, Sample> samples = new LinkedHashMap<>();
    private long minute;
    private int countOfMinute;

    /** Who reports a source from where, and how the members have responded. */
    record Feed(AuditLog.Actor actor, int instrumentId, int source, ResultCode outcome) {
    }

    private record Sample(long priceTicks, long timeNs) {
        boolean isOutdatedBy(final Sample next) {
            return next.timeNs - timeNs >= REPEAT_NS || Math.abs(next.priceTicks - priceTicks) > priceTicks / MOVE_DIVISOR;
        }
    }

    /** Returns whether this price needs an entry, and counts it if so. Beyond the limit, a later price of the feed gets it. */
    synchronized boolean take(final Feed feed, final long priceTicks, final long nowNs) {
        final Sample sample = new Sample(priceTicks, nowNs);
        final Sample last = samples.get(feed);
        if (last != null && !last.isOutdatedBy(sample)) {
            return false;
        }
        if (nowNs / MINUTE_NS > minute) {
            minute = nowNs / MINUTE_NS;
            countOfMinute = 0;
        }
        if (countOfMinute == ENTRIES_PER_MINUTE_MAX) {
            return false;
        }
        countOfMinute++;
        samples.putLast(feed, sample);
        if (samples.size() > FEEDS_MAX) {
            samples.pollFirstEntry();
        }
        return true;
    }

    /** Makes the next price of a feed count as its first. */
    synchronized void forget(final Feed feed) {
        samples.remove(feed);
    }
}
