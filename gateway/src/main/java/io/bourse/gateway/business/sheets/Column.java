package io.bourse.gateway.business.sheets;

import java.util.List;

/**
 * Something that a reader wants from a file.
 *
 * @param role  its name in messages and in {@code --column}
 * @param names the headings that stand for it, in small letters and digits, the best one first
 */
public record Column(String role, Use use, List<String> names) {
    /** How many columns of a file it takes. */
    public enum Use {
        /** The best one, which must exist. */
        REQUIRED,
        /** The best one. */
        OPTIONAL,
        /** The best one, whose values are never shown. */
        SECRET,
        /** The best one, or all that {@code --column} names. */
        SUMMED,
        /** All that fit. */
        EVERY
    }

    /** @param names separated by blanks; the first one is the role */
    public static Column of(final Use use, final String names) {
        return new Column(names.split(" ")[0], use, List.of(names.replace("_", "").split(" ")));
    }
}
