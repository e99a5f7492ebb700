package io.bourse.deploy.process;

import java.util.List;

/**
 * Records that a role has ended by itself. The supervisor writes it for other commands and removes it when the role is
 * restarted.
 *
 * @param ends     number of consecutive ends without a successful run in between
 * @param isLasting whether the role stays stopped until it is started manually
 * @param text     message for the operator
 */
public record RoleExit(int ends, boolean isLasting, String text) {
    /** After this many consecutive ends the role is considered unable to start. */
    private static final int FAILED_ENDS = 3;

    /** Whether the role has failed permanently, so that waiting for it is pointless. */
    public boolean hasFailed() {
        return isLasting || ends >= FAILED_ENDS;
    }

    public String asText() {
        return ends + "\n" + isLasting + "\n" + text + "\n";
    }

    public static RoleExit parse(final List<String> lines) {
        return new RoleExit(Integer.parseInt(lines.get(0)), Boolean.parseBoolean(lines.get(1)), lines.get(2));
    }
}
