package io.bourse.engine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Builds a state with every record kind from the commands in golden-state.txt. */
public final class GoldenState {
    private GoldenState() {
    }

    /** An engine that has executed the commands. */
    public static Engine engine() throws IOException {
        return engine(RuleLevel.newest());
    }

    /** An engine that has executed the commands by the rules of a level. */
    public static Engine engine(final RuleLevel level) throws IOException {
        final ScenarioDriver driver = new ScenarioDriver();
        driver.ruleLevel = level;
        try (InputStream commands = GoldenState.class.getResourceAsStream("/golden-state.txt")) {
            new String(commands.readAllBytes(), StandardCharsets.US_ASCII).lines().filter(line -> !line.startsWith("#"))
                .filter(line -> level != RuleLevel.V0_8 || !line.contains(" as=renamed"))
                .filter(line -> level.compareTo(RuleLevel.V0_10) >= 0 || !line.startsWith("default-stp"))
                .filter(line -> level.compareTo(RuleLevel.V0_13) >= 0 || !line.contains(" SOL_NEW "))
                .forEach(driver::execute);
        }
        return driver.engine;
    }

    /** An engine without any state, with the same limits. */
    public static Engine emptyEngine() {
        return new Engine(EngineLimits.defaults(), new SilentListener());
    }
}
