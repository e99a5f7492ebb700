/** Blockchains in memory that respond to the JSON-RPC requests of the wallet as anvil and litecoind do. */
package io.bourse.simulator.chain;
