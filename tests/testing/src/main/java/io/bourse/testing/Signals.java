package io.bourse.testing;

import java.io.IOException;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Sends the signals that Java does not offer, such as STOP and CONT. */
public final class Signals {
    private Signals() {
    }

    /** Fails the test if the process has ended. */
    public static void signal(final String name, final ProcessHandle process) throws IOException, InterruptedException {
        final String command = "kill -" + name + " " + process.pid();
        assertEquals(0, new ProcessBuilder("/bin/sh", "-c", command).start().waitFor(), command);
    }
}
