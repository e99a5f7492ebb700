/**
 * Starts, identifies and restarts processes, and reads their logs.
 * Begin with {@link io.bourse.deploy.process.Processes}.
 */
package io.bourse.deploy.process;
