/**
 * The data folder, the file of a host, and the options that select them.
 * Begin with {@link io.bourse.deploy.config.DataFolder}.
 */
package io.bourse.deploy.config;
