/**
 * Connects Aeron Cluster and the engine: decodes the log, publishes events, responds to gateways, writes and loads snapshots.
 * Begin with {@code ExchangeService}.
 */
package io.bourse.service;
