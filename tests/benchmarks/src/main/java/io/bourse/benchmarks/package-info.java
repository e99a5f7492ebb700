/**
 * Benchmarks ({@code ./bourse bench}), see docs/contribute/benchmarks.md. Begin with {@code Bench}.
 */
package io.bourse.benchmarks;
