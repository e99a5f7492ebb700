/**
 * Loads the exchange with its calls for time, randomness and threads redirected. This is the only package that the loaded
 * classes share with their caller.
 */
package io.bourse.simulator.loader;
