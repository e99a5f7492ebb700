package io.bourse.deploy.status;

import java.io.Console;
import java.io.PrintStream;
import java.util.List;

/** Repeatedly redraws a block of lines in a terminal. The last version remains visible. */
public final class LiveScreen {
    /** Disables line wrapping: a line wider than the terminal must stay one line. */
    private static final String NO_WRAP = "\033[?7l";
    private static final String WRAP = "\033[?7h";
    private static final String END_OF_LINE = "\033[K\n";
    private static final String CLEAR_BELOW = "\033[J";

    private final PrintStream out;
    private int height;

    public LiveScreen(final PrintStream out) {
        this.out = out;
    }

    /** Whether the output is a terminal rather than a file or a pipe. */
    public static boolean isWatched() {
        final Console console = System.console();
        return console != null && console.isTerminal();
    }

    /** Replaces the previous lines. */
    public void show(final List<String> lines) {
        final StringBuilder text = new StringBuilder(NO_WRAP);
        if (height > 0) {
            text.append("\033[").append(height).append('A');
        }
        lines.forEach(line -> text.append(line).append(END_OF_LINE));
        out.print(text.append(CLEAR_BELOW).append(WRAP));
        out.flush();
        height = lines.size();
    }
}
