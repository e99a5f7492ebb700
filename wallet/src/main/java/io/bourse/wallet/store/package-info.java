/** The wallet's own records, in one SQLite file for each network. All quantities are in coins. */
package io.bourse.wallet.store;
