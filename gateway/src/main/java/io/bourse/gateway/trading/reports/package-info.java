/**
 * The reports of accounts. {@code ReportLog} keeps the newest as frames of the binary protocol, which each connection reads at
 * its own speed, and {@code ReportReplay} rebuilds older ones from the members' recordings. {@code ReportParser} turns both into
 * typed reports for the text protocols.
 */
package io.bourse.gateway.trading.reports;
