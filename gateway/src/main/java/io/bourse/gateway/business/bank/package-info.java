/**
 * Reads the statements of a bank, recognises their bookings, and compares the account with the ledger.
 * Begin with {@link io.bourse.gateway.business.bank.StatementImport}.
 */
package io.bourse.gateway.business.bank;
