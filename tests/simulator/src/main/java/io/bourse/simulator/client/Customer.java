package io.bourse.simulator.client;

import io.bourse.schema.SelfTradePrevention;

/**
 * An account with its key.
 *
 * @param deposit           the minor units of every asset with which it begins
 * @param defaultPrevention the self-trade prevention of its orders that name none
 */
public record Customer(long accountId, String apiKey, String apiSecret, long deposit, SelfTradePrevention defaultPrevention) {
}
