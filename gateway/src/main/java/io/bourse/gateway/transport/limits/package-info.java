/** Rate limits and budgets of clients, for all protocols. Begin with {@link io.bourse.gateway.transport.limits.Workers}. */
package io.bourse.gateway.transport.limits;
