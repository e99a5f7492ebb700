package io.bourse.testing;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

final class FailureHeadlineTest {
    @Test
    void shouldQuoteTheStatementThatWaitedInVain() {
        final String headline = headline(() -> {
            await("tide"::isEmpty);
        });

        assertEquals("[-Dseed=" + Seeds.seed() + "] [waiting at FailureHeadlineTest.java:N, await(\"tide\"::isEmpty);] "
            + "org.opentest4j.AssertionFailedError: in vain ==> expected: <true> but was: <false>",
            headline.replaceFirst("java:\\d+", "java:N"));
    }

    @Test
    void shouldAddOnlyTheSeedToAnotherFailure() {
        assertEquals("[-Dseed=" + Seeds.seed() + "] org.opentest4j.AssertionFailedError: wrong", headline(() -> fail("wrong")));
    }

    private static String headline(final Executable test) {
        final AssertionError failure = assertThrows(AssertionError.class, test);
        return assertThrows(AssertionError.class, () -> new FailureHeadline().handleTestExecutionException(null, failure))
            .getMessage();
    }

    private static void await(final BooleanSupplier condition) {
        assertTrue(condition.getAsBoolean(), "in vain");
    }
}
