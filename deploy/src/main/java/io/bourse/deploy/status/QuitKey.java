package io.bourse.deploy.status;

import io.bourse.deploy.process.Processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the key q from the terminal of this process. Other keys are ignored. */
final class QuitKey {
    /** Disables line buffering and echo of the terminal until this process ends. */
    QuitKey() {
        final String before = terminal("-g");
        if (!before.isEmpty()) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> terminal(before), "terminal-restore"));
            terminal("-icanon -echo");
        }
    }

    /** Waits for the key. Returns false after the timeout. */
    boolean await(final long timeoutMs) {
        return Processes.await(QuitKey::isPressed, timeoutMs);
    }

    private static boolean isPressed() {
        try {
            while (System.in.available() > 0) {
                if (System.in.read() == 'q') {
                    return true;
                }
            }
            return false;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs stty and returns its output. Empty if stty is missing; a key then takes effect only after Enter. */
    private static String terminal(final String words) {
        try {
            final Process stty = new ProcessBuilder(("stty " + words).split(" "))
                .redirectInput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            return new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).trim();
        } catch (final IOException noSuchProgram) {
            return "";
        }
    }
}
