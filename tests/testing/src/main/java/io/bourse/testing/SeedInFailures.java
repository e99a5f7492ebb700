package io.bourse.testing;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Puts the seed into the first line of every failure, which is the line that the summary of a build shows. JUnit finds this
 * class as a service, so no random test can forget it.
 */
public final class SeedInFailures implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    @Override
    public void handleTestExecutionException(final ExtensionContext context, final Throwable failure) throws Throwable {
        throw withSeed(failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(final ExtensionContext context, final Throwable failure)
        throws Throwable {
        throw withSeed(failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(final ExtensionContext context, final Throwable failure)
        throws Throwable {
        throw withSeed(failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(final ExtensionContext context, final Throwable failure)
        throws Throwable {
        throw withSeed(failure);
    }

    private static Throwable withSeed(final Throwable failure) {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        final AssertionError named = new AssertionError("[-Dseed=" + Seeds.seed() + "] " + failure, failure);
        // The summary takes the line of the test from the outermost stack trace.
        named.setStackTrace(failure.getStackTrace());
        return named;
    }
}
