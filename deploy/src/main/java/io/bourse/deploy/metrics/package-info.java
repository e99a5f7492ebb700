/**
 * The Prometheus endpoint, traces and the counters of Aeron.
 * Begin with {@link io.bourse.deploy.metrics.MetricsEndpoint}.
 */
package io.bourse.deploy.metrics;
