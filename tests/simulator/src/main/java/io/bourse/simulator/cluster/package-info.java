/**
 * The stand-ins for Aeron Cluster and Aeron Archive, around the real service of each member. Begin with {@code ReplicatedLog}.
 */
package io.bourse.simulator.cluster;
