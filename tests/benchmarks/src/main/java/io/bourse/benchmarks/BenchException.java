package io.bourse.benchmarks;

/** An error that the user can correct. Only its message is printed; it says what is wrong and what to do. */
final class BenchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BenchException(final String message) {
        super(message);
    }

    BenchException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
