/**
 * Turns events into rows, exactly once. Begin with {@link io.bourse.persistence.write.PersistenceAgent}.
 */
package io.bourse.persistence.write;
