package io.bourse.engine.oracle;

import io.bourse.engine.Engine;
import io.bourse.engine.EngineListener;
import io.bourse.engine.RuleLevel;

import java.util.Iterator;

/** The commands of the fuzzer, for the tests of a listener. */
public final class RandomCommands {
    private final Generator generator;
    private final NaiveEngine oracle;
    private final EngineDriver driver;
    private final Iterator<Command> setUp;

    public RandomCommands(final long seed, final EngineListener listener) {
        final Swarm swarm = new Swarm(seed);
        generator = new Generator(swarm);
        oracle = new NaiveEngine(swarm.limits);
        driver = new EngineDriver(new Engine(swarm.limits, listener, RuleLevel.oldest()));
        setUp = generator.setUp().iterator();
    }

    public Engine engine() {
        return driver.engine;
    }

    public void executeNext() {
        final Command command = setUp.hasNext() ? setUp.next() : generator.next(oracle);
        oracle.execute(command);
        driver.execute(command);
    }
}
