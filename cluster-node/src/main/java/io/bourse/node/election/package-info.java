/**
 * Short elections, and the handover of leadership. Aeron's Raft alone decides who leads and what is committed; this package only
 * chooses when its steps happen. Start at {@link io.bourse.node.election.Leadership}.
 */
package io.bourse.node.election;
