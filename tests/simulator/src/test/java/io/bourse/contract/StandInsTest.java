package io.bourse.contract;

import io.bourse.simulator.loader.RedirectingLoader;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

/** Runs the same {@link Contracts} against the real parts and against the simulator's stand-ins. */
@Tag("simulation")
final class StandInsTest {
    private static Map<String, List<String>> real;
    private static Map<?, ?> simulated;

    @BeforeAll
    static void runTheContracts() throws Exception {
        final Object rig = new RedirectingLoader(Map.of()).loadClass("io.bourse.simulator.SimulatedRig")
            .getConstructor(long.class).newInstance(Seeds.seed());
        simulated = (Map<?, ?>) ((Callable<?>) rig).call();
        try (Rig parts = new RealRig()) {
            real = Contracts.observe(parts);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"time", "sockets", "log", "recordings", "restart", "stores"})
    void shouldBehaveLikeTheRealPart(final String contract) {
        assertFalse(real.get(contract).isEmpty());
        assertIterableEquals(real.get(contract), (List<?>) simulated.get(contract));
    }
}
