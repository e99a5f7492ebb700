/**
 * Work of operators on the database: rebuild, export, archiving and import. Begin with
 * {@link io.bourse.persistence.admin.Rebuild}.
 */
package io.bourse.persistence.admin;
