/**
 * Compares the logons and cancels of an old and large account with those of a new one. Begin with
 * {@link io.bourse.benchmarks.makers.MakersCommand}.
 */
package io.bourse.benchmarks.makers;
