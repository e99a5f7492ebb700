package io.bourse.persistence;

/** Gives the tests of the gateway access to the migrations. */
public final class Schemas {
    private Schemas() {
    }

    /** Creates all tables in a database whose user needs no password. */
    public static void create(final String url, final String user) {
        Migrations.run(new Postgres(url, user, null));
    }
}
