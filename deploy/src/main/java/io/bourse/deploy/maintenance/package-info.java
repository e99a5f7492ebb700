/**
 * Snapshot, audit, restart, repair, replacement, backup and restore.
 * Begin with {@link io.bourse.deploy.maintenance.MemberMaintenance}.
 */
package io.bourse.deploy.maintenance;
