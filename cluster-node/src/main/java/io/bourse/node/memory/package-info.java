/**
 * The memory of a member and of its host or container. Begin with {@link io.bourse.node.memory.MemberMemory}.
 */
package io.bourse.node.memory;

