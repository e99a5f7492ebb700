/** The stand-ins for PostgreSQL and Redis together with the consumers that write them. Begin with {@code Store}. */
package io.bourse.simulator.store;
