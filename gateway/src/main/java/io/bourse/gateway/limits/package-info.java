/** Counts what clients use, for all doors. Begin with {@link io.bourse.gateway.limits.Workers}. */
package io.bourse.gateway.limits;
