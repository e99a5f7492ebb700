/**
 * FIX 4.4, docs/clients/fix.md. QuickFIX/J handles the session layer, {@code FixConnection} logs a client on and
 * {@code FixSession} runs its session, with an {@code Inbox} and its {@code StoredProgress}. {@code Requests} sends requests to
 * the cluster as those of a client session. {@code Reports} formats the reports of the account as FIX messages, which
 * {@code ReportFlow} sends. {@code Queries} responds to what changes nothing, and {@code MarketData} sends books and trades.
 * They all read {@code Incoming} messages and write {@code Outgoing} ones, which leave through the {@code Outbox}.
 */
package io.bourse.gateway.api.fix;
