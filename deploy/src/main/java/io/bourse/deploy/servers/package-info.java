/**
 * The embedded PostgreSQL and Redis, and connections to them.
 * Begin with {@link io.bourse.deploy.servers.Servers}.
 */
package io.bourse.deploy.servers;
