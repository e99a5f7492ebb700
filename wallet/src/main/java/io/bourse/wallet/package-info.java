/** The wallet: joins chains to the exchange through the routes of a custodian. docs/WALLET.md describes it. */
package io.bourse.wallet;
