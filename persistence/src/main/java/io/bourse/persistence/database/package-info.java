/**
 * What writers and readers share: connections, migrations and the layout of the tables. Begin with
 * {@link io.bourse.persistence.database.Postgres}.
 */
package io.bourse.persistence.database;
