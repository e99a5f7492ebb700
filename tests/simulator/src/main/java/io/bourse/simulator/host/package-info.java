/**
 * The virtual clock and the processes that run on it. Begin with {@link io.bourse.simulator.host.Scheduler}.
 * {@link io.bourse.simulator.host.JdkCalls} lists the calls for time, randomness and threads that are redirected here.
 */
package io.bourse.simulator.host;
