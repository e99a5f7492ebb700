/**
 * The deterministic simulator: the real members, gateways and trading client on a virtual clock, with random faults. Begin with
 * {@code Simulation}.
 */
package io.bourse.simulator;
