/** The wallet: joins chains to the exchange through the routes of a custodian. docs/operate/wallet.md describes it. */
package io.bourse.wallet;
