/**
 * The typed reports that FIX, the Binance streams and the native stream format. Begin with {@code ReportParser}, which reads
 * new and replayed reports alike. {@code OrderTracker} follows the open orders of an account through them, and
 * {@code AccountFeeds} does so for the accounts that have a WebSocket subscriber.
 */
package io.bourse.gateway.reports;
