/**
 * The failover demonstration.
 * Begin with {@link io.bourse.deploy.failover.FailoverCommand}.
 */
package io.bourse.deploy.failover;
