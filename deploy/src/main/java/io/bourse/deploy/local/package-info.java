/**
 * A whole exchange on one machine, in one process or in many.
 * Begin with {@link io.bourse.deploy.local.AllInOne}.
 */
package io.bourse.deploy.local;
