/**
 * What FIX and the binary protocol share: client sessions, the reports of accounts, and market data. Begin with
 * {@code ClientSessions}. Events come through {@code SessionEvents} into {@code ReportLog} and {@code MarketFeed}, as frames of
 * the binary protocol, which each connection reads at its own speed. {@code ReportReplay} rebuilds older reports from the
 * members' recordings.
 */
package io.bourse.gateway.session;
