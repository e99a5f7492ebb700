/** Loads markets and books from the engine in bounded pieces. Start with {@link io.bourse.client.market.PieceRequester}. */
package io.bourse.client.market;
