/**
 * Configures, starts and supervises members, gateways and consumers.
 * Begin with {@link io.bourse.deploy.roles.RoleConfiguration}.
 */
package io.bourse.deploy.roles;
