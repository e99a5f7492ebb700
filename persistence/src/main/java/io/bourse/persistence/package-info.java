/**
 * Stores the event stream in PostgreSQL. {@link io.bourse.persistence.PersistenceAgent} writes it; gateways read it
 * through {@link io.bourse.persistence.History} and {@link io.bourse.gateway.users.Overview}.
 */
package io.bourse.persistence;
