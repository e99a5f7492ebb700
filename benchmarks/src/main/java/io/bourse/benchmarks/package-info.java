/**
 * Benchmarks ({@code ./bourse bench}), see docs/evaluate/performance.md. Begin with {@code Bench}.
 */
package io.bourse.benchmarks;
