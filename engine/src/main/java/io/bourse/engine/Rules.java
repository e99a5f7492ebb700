package io.bourse.engine;

/** The rules in force. The engine asks {@link #since} where releases differ. */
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
