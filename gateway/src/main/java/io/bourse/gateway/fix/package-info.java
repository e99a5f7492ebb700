/**
 * FIX 4.4, docs/clients/fix.md. QuickFIX/J handles the session layer, {@code FixConnection} logs a client on and
 * {@code FixSession} runs its session. {@code Requests} sends requests to the cluster as those of a client session.
 * {@code Reports} converts the reports of the account, from the same log as for the binary protocol, to FIX messages, which
 * {@code ReportFlow} sends. {@code Queries} answers what changes nothing, and {@code MarketData} sends books and trades.
 */
package io.bourse.gateway.fix;
