/** Nodes and keys: one implementation of {@link io.bourse.wallet.chain.Chain} for each kind of chain. */
package io.bourse.wallet.chain;
