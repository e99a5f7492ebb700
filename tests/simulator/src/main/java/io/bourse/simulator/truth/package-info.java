/**
 * What has really happened, read from the members' events without any code of the gateway, and the checks of what clients are
 * told against it. Begin with {@code Truth}.
 */
package io.bourse.simulator.truth;
