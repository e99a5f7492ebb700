package io.bourse.client;

import java.util.List;

/**
 * The versions that some parts of Redis or PostgreSQL had at one moment.
 *
 * @param eventSequence the newest event that the store contained; 0 if it was empty or being filled
 * @param versions      a text for each part that was asked for, which changes whenever the part does
 * @param quietNs       the store's writer has promised to change nothing for this long after that moment
 */
public record StoreVersions(long eventSequence, List<String> versions, long quietNs) {
    /** Versions that may change at any time. */
    public StoreVersions(final long eventSequence, final List<String> versions) {
        this(eventSequence, versions, 0);
    }
}
