package io.bourse.engine;

/** The rules in force. Every difference between releases is a call of {@link #since}. */
final class Rules {
    RuleLevel level;

    Rules(final RuleLevel level) {
        this.level = level;
    }

    /** Whether the rules that came with a level are in force. */
    boolean since(final RuleLevel first) {
        return level == first || level.code() > first.code();
    }
}
