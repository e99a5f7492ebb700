/**
 * The commands of {@code ./bourse}. Start reading with {@code local.AllInOne} for {@code up} and {@code local.LocalCluster} for
 * {@code cluster up}.
 */
package io.bourse.deploy;
