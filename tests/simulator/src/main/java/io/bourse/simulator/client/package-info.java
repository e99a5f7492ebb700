/**
 * The model clients of the four protocols. Each sends random requests as real bytes, follows the documented recovery, and builds
 * its view only from what it is told. Begin with {@code ModelClient}.
 */
package io.bourse.simulator.client;
