package io.bourse.system;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/** Faults by which PostgreSQL loses what it had committed. A copy of its folder at one instant is a standby or a backup. */
final class DatabaseLosses {
    private final ChaosExchange exchange;
    private final ChaosProcess server;
    private final Path data;
    private final Path backup;

    DatabaseLosses(final ChaosExchange exchange) {
        this.exchange = exchange;
        server = exchange.process(ChaosExchange.POSTGRES);
        data = exchange.folder().resolve("postgres");
        backup = exchange.folder().resolve("postgres-backup");
    }

    /** Takes the backup to which {@link #restore} goes back. */
    void backUp() {
        copyTo(backup);
    }

    String failOver(final int lagMs) {
        final Path standby = exchange.folder().resolve("postgres-standby");
        copyTo(standby);
        Await.pause(TimeUnit.MILLISECONDS.toNanos(lagMs));
        replaceBy(standby);
        Shell.run("rm", "-r", standby.toString());
        return "to a standby that is " + lagMs + " ms behind";
    }

    String restore() {
        replaceBy(backup);
        return "from the backup before the first trader";
    }

    String drop() {
        try {
            exchange.createDatabase();
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
        return "the database is replaced by an empty one";
    }

    private void copyTo(final Path copy) {
        server.signal("STOP");
        try {
            Shell.run("cp", "-a", data.toString(), copy.toString());
        } finally {
            server.signal("CONT");
        }
    }

    private void replaceBy(final Path copy) {
        server.stop("QUIT");
        Shell.run("find", data.toString(), "-mindepth", "1", "-delete");
        Shell.run("cp", "-a", copy + "/.", data.toString());
        Shell.run("rm", data.resolve("postmaster.pid").toString());
        server.hold(false);
    }
}
