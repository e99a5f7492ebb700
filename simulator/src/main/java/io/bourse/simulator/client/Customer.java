package io.bourse.simulator.client;

/**
 * An account with its key.
 *
 * @param deposit the minor units of every asset with which it begins
 */
public record Customer(long accountId, String apiKey, String apiSecret, long deposit) {
}
