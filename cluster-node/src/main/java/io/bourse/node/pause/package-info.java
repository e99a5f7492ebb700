/**
 * Shows operators why a member has paused. Begin with {@link io.bourse.node.pause.Pauses}.
 */
package io.bourse.node.pause;
