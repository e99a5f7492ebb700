package io.bourse.testing;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Puts the seed, and the statement in which a test was waiting, into the first line of every failure, which is the line that the
 * summary of a build shows. JUnit finds this class as a service, so no test can forget it.
 */
public final class FailureHeadline implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    private static final Set<String> WAITS = Set.of("await", "awaitWith", "until");

    @Override
    public void handleTestExecutionException(final ExtensionContext context, final Throwable failure) throws Throwable {
        throw withHeadline(failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(final ExtensionContext context, final Throwable failure)
        throws Throwable {
        throw withHeadline(failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(final ExtensionContext context, final Throwable failure)
        throws Throwable {
        throw withHeadline(failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(final ExtensionContext context, final Throwable failure)
        throws Throwable {
        throw withHeadline(failure);
    }

    private static Throwable withHeadline(final Throwable failure) {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        final AssertionError named = new AssertionError("[-Dseed=" + Seeds.seed() + "] " + waiting(failure) + failure, failure);
        // The summary takes the line of the test from the outermost stack trace.
        named.setStackTrace(failure.getStackTrace());
        return named;
    }

    /** The call of a method that waits for any condition, if the failure has happened in one. */
    private static String waiting(final Throwable failure) {
        // A timeout of JUnit has the place at which it interrupted the test as a suppressed exception.
        return Stream.concat(Stream.of(failure), Stream.of(failure.getSuppressed()))
            .flatMap(each -> Stream.of(each.getStackTrace()).filter(frame -> frame.getClassName().startsWith("io.bourse."))
                .dropWhile(frame -> !isWait(frame)).dropWhile(FailureHeadline::isWait))
            .findFirst().map(call -> "[waiting at " + call.getFileName() + ":" + call.getLineNumber() + source(call) + "] ")
            .orElse("");
    }

    private static boolean isWait(final StackTraceElement frame) {
        return WAITS.contains(frame.getMethodName());
    }

    /** The line of a call, or nothing if its source is not among the tests of this module. */
    private static String source(final StackTraceElement call) {
        final Path file = Path.of("src/test/java", call.getClassName().replace('.', '/')).resolveSibling(call.getFileName());
        try {
            return Files.readAllLines(file).stream().skip(call.getLineNumber() - 1).findFirst()
                .map(line -> ", " + line.strip()).orElse("");
        } catch (final IOException elsewhere) {
            return "";
        }
    }
}
