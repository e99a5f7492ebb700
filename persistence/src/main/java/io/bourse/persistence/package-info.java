/**
 * The process that projects the event stream into PostgreSQL. Begin with {@link io.bourse.persistence.Persistence}.
 */
package io.bourse.persistence;
