/**
 * Example programs for the binary protocol. The Javadoc of each class contains the command that runs it. Begin with
 * {@code DropCopy}. A complete market maker is in {@code examples/java}.
 */
package io.bourse.client.examples;
