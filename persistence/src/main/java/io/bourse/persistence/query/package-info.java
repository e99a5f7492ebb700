/**
 * What gateways read. Begin with {@link io.bourse.persistence.query.History} and {@link io.bourse.persistence.query.Overview}.
 */
package io.bourse.persistence.query;
