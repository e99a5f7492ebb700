/**
 * Runs the engine's perpetuals through crashes, outages and attacks, and judges the outcomes. Begin with
 * {@link io.bourse.simulator.market.MarketSimulation}.
 */
package io.bourse.simulator.market;
