/**
 * Example programs for the binary protocol. The Javadoc of each class contains the command that runs it. Begin with
 * {@code QuotingLoop}.
 */
package io.bourse.client.examples;
