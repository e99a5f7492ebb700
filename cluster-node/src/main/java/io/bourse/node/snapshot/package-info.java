/**
 * Writes the snapshots of a large state without pausing it. Begin with {@link io.bourse.node.snapshot.BackgroundSnapshots}.
 */
package io.bourse.node.snapshot;
