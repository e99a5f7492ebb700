/**
 * What clients notice of planned maintenance and of a crash. Begin with {@link io.bourse.benchmarks.failover.FailoverCommand}.
 */
package io.bourse.benchmarks.failover;
