package io.bourse.client.perpetual;

import io.bourse.schema.PositionCoursesDecoder;

import java.util.HashMap;
import java.util.Map;

/**
 * A futures account with the course of its positions.
 *
 * @param courses by instrument id
 */
public record DetailedAccount(FuturesAccount account, Map<Integer, Course> courses) {
    /**
     * What the fills of a position add up to.
     *
     * @param filledNs       the time of the last one; 0 if it is not known
     * @param breakEvenValue the cost, plus the fees and less the realised profit since the position was opened
     */
    public record Course(long filledNs, long breakEvenValue) {
    }

    /** Reads the message that follows a reply. */
    public static DetailedAccount of(final FuturesAccount account, final PositionCoursesDecoder message) {
        final Map<Integer, Course> courses = new HashMap<>();
        message.courses().forEach(it -> courses.put(it.instrumentId(), new Course(it.filledNs(), it.breakEvenValue())));
        return new DetailedAccount(account, courses);
    }

    /** The course of one of its positions, which may be empty. */
    public Course course(final Holding holding) {
        return courses.getOrDefault(holding.instrumentId(), new Course(0, holding.cost()));
    }
}
