/**
 * A Java client for the binary protocol, docs/clients/binary-protocol.md. Begin with {@link
 * io.bourse.client.trading.TradingClient}; examples are in {@code io.bourse.client.examples}. The package depends only on Agrona
 * and the generated codecs of {@code io.bourse.trading}.
 */
package io.bourse.client.trading;
