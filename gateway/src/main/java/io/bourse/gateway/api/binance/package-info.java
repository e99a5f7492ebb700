/**
 * The routes of {@code /api/v3} and its streams, which published client libraries speak. Begin with
 * {@link io.bourse.gateway.api.binance.CompatibleApi}.
 */
package io.bourse.gateway.api.binance;
