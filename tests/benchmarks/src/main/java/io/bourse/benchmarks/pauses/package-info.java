/**
 * The benchmark of the slowest request on a large exchange. Begin with {@link io.bourse.benchmarks.pauses.PausesCommand}.
 */
package io.bourse.benchmarks.pauses;
