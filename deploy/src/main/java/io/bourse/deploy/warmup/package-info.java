/**
 * Compiles the order path of a member or a gateway before it serves, on a scratch exchange in the same process.
 * Begin with {@link io.bourse.deploy.warmup.WarmUp}.
 */
package io.bourse.deploy.warmup;
