package io.bourse.marketdata;

import tools.jackson.core.io.JsonStringEncoder;

import java.util.ArrayList;
import java.util.List;

/**
 * Redis commands that are executed atomically, see {@link RedisStore#commit}. They are encoded in one string because
 * Redisson allocates a buffer for every script argument. The string is a JSON array of arrays, as in
 * {@code [["DEL","key"]]}.
 */
final class RedisBatch {
    /** Lua unpacks fewer than 8,000 values. The number is even, so that a score stays with its member. */
    private static final int ARGUMENTS_MAX = 1_000;

    private final StringBuilder text = new StringBuilder(1_024);
    private int commandCount;

    /** Adds a command with its arguments. */
    RedisBatch add(final String... command) {
        String separator = commandCount == 0 ? "[\"" : ",[\"";
        for (final String word : command) {
            JsonStringEncoder.getInstance().quoteAsString(word, text.append(separator));
            separator = "\",\"";
        }
        text.append("\"]");
        commandCount++;
        return this;
    }

    /** Adds a command that takes any number of members, as often as they need. */
    void addAll(final String command, final String key, final List<String> arguments) {
        for (int from = 0; from < arguments.size(); from += ARGUMENTS_MAX) {
            final List<String> words = new ArrayList<>(List.of(command, key));
            words.addAll(arguments.subList(from, Math.min(arguments.size(), from + ARGUMENTS_MAX)));
            add(words.toArray(String[]::new));
        }
    }

    int commandCount() {
        return commandCount;
    }

    String text() {
        return "[" + text + "]";
    }
}
