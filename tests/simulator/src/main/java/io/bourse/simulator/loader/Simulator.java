package io.bourse.simulator.loader;

import java.util.Map;
import java.util.function.Consumer;

/** Runs simulations. An instance runs one at a time, and its runs do not influence each other. */
@FunctionalInterface
public interface Simulator {
    /**
     * Runs one seed on the calling thread.
     *
     * @param echo receives every step as a line of text; may be null
     */
    Run run(long seed, int faultCount, Consumer<String> echo);

    /**
     * Loads the exchange for simulation.
     *
     * @param replaced class files by class name, which take the place of those on the class path to plant a defect
     */
    static Simulator load(final Subject subject, final Map<String, byte[]> replaced) {
        try {
            return (Simulator) new RedirectingLoader(replaced).loadClass("io.bourse.simulator.Runs")
                .getConstructor(Subject.class).newInstance(subject);
        } catch (final ReflectiveOperationException failure) {
            throw new IllegalStateException("the simulator cannot be loaded", failure);
        }
    }
}
