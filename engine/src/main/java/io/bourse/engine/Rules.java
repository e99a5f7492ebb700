package io.bourse.engine;

/** The level of rules in force. {@link #since} is the only way to ask for it. */
public final class Rules {
    RuleLevel level;

    Rules(final RuleLevel level) {
        this.level = level;
    }

    /** Whether the rules that came with a level are in force. */
    public boolean since(final RuleLevel first) {
        return level.code() >= first.code();
    }
}
