/**
 * The commands status and top.
 * Begin with {@link io.bourse.deploy.status.StatusCommand}.
 */
package io.bourse.deploy.status;
