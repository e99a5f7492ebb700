/** The rules for deposits, withdrawals, transfers and their addresses, and the webhook of a custodian. */
package io.bourse.gateway.business.custody;
