package io.bourse.client;

import java.util.List;

/**
 * The versions that some parts of Redis or PostgreSQL had at one moment.
 *
 * @param eventSequence the newest event that the store contained; 0 if it was empty or being filled
 * @param versions      a text for each part that was asked for, which changes whenever the part does
 */
public record StoreVersions(long eventSequence, List<String> versions) {
}
