/**
 * The simulation of the wallet: the real wallet and exchange, a chain in memory, customers and an operator. Begin with
 * {@link io.bourse.simulator.custody.WalletSimulation}.
 */
package io.bourse.simulator.custody;
