package io.bourse.persistence.write;

import io.bourse.persistence.database.Postgres;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Supplies connections that fail just before or just after a commit, so that the caller cannot know the outcome. */
final class BreakingConnections implements PersistenceAgent.Connector {
    private final Postgres database;
    private final Random random;
    private final List<Integer> choices = new ArrayList<>();
    private int brokenBefore;
    private int brokenAfter;

    BreakingConnections(final Postgres database, final long seed) {
        this.database = database;
        this.random = new Random(seed);
    }

    int brokenBefore() {
        return brokenBefore;
    }

    int brokenAfter() {
        return brokenAfter;
    }

    /** Of every five commits one breaks before and one after it happens, whatever the seed. */
    private synchronized int nextChoice() {
        if (choices.isEmpty()) {
            choices.addAll(List.of(0, 1, 2, 3, 4));
            Collections.shuffle(choices, random);
        }
        return choices.removeLast();
    }

    @Override
    public Connection open() throws SQLException {
        final Connection real = database.open("test");
        return (Connection) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{Connection.class}, (proxy, method, arguments) -> {
                final int choice = "commit".equals(method.getName()) ? nextChoice() : 0;
                if (choice == 1) {
                    brokenBefore++;
                    real.close();
                    throw new SQLException("broken before the commit", "08006");
                }
                try {
                    final Object result = method.invoke(real, arguments);
                    if (choice == 2) {
                        brokenAfter++;
                        real.close();
                        throw new SQLException("broken after the commit", "08006");
                    }
                    return result;
                } catch (final InvocationTargetException failure) {
                    throw failure.getCause();
                }
            });
    }
}
