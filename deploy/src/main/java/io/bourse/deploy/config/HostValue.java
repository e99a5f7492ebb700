package io.bourse.deploy.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what follows the equals sign in a line of a {@link HostFile}. */
final class HostValue {
    /** Word processors replace straight quotes by typographic ones. */
    private static final Pattern QUOTED =
        Pattern.compile("(?:\"([^\"]*)\"|'([^']*)'|[“„]([^“”]*)[”“]|‘([^’]*)’)(?:\\s*#.*)?");
    private static final Pattern COMMENT = Pattern.compile("\\s#.*");
    /** In a name, #1 is text. */
    private static final Pattern COMMENT_AFTER_NAME = Pattern.compile("\\s#(?![0-9]).*");
    private static final Pattern COMMENT_AFTER_COLOUR = Pattern.compile("(?<=\\S)\\s+#.*");

    private HostValue() {
    }

    /**
     * Returns the value without its quotes and its comment.
     *
     * @param place begins the message of an {@link IllegalArgumentException}
     */
    static String read(final String option, final String text, final String place) {
        final Matcher quoted = QUOTED.matcher(text.strip());
        if (quoted.matches()) {
            return quoted.replaceFirst("$1$2$3$4");
        }
        final Pattern comment = switch (option) {
            case "brand-name", "mail-from" -> COMMENT_AFTER_NAME;
            case "brand-colour" -> COMMENT_AFTER_COLOUR;
            default -> COMMENT;
        };
        final String value = comment.matcher(text).replaceFirst("").strip();
        if (comment != COMMENT_AFTER_NAME && value.matches("[\"'“„‘].*")) {
            throw new IllegalArgumentException(place + "quotes must enclose the whole value of " + option);
        }
        if (option.matches(".*-(dir|file|logo)") && text.matches("[^#]*\\s#[0-9].*")) {
            throw new IllegalArgumentException(
                place + "the # may be part of the path or begin a comment: put the path in quotes");
        }
        return value;
    }
}
