/**
 * Commands that query, export, rebuild and reconcile the history.
 * Begin with {@link io.bourse.deploy.history.ReconcileCommand}.
 */
package io.bourse.deploy.history;
