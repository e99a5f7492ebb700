/** Order books and candles for subscribers. Begin with {@code MarketFeed}. */
package io.bourse.gateway.trading.books;
