/**
 * Configuration that all processes of a cluster share: addresses and ports, options, durability, principals and their keys.
 * Begin with {@link io.bourse.config.ClusterOptions}.
 */
package io.bourse.config;
