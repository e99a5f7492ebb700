/**
 * Makes the consensus module of Aeron 1.51.0 keep the promises of Raft. It depends on private parts of exactly that version.
 * Begin with {@link io.bourse.node.consensus.ConsensusGuard}.
 */
package io.bourse.node.consensus;
