package io.bourse.simulator.client;

import java.util.Optional;

/**
 * A way in which a client has not recovered yet.
 *
 * @param subject the order concerned, as traces name it; empty for none
 * @param text    continues a sentence that begins with the client
 */
public record Difference(String subject, String text) {
    static Optional<Difference> of(final String subject, final String text) {
        return Optional.of(new Difference(subject, text));
    }
}
