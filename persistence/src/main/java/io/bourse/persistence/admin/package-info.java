/**
 * Work of operators on the database: rebuild, export, archiving, import and measurements. Begin with
 * {@link io.bourse.persistence.admin.Rebuild}.
 */
package io.bourse.persistence.admin;
