/**
 * The benchmark of all that users call. Begin with {@link io.bourse.benchmarks.interfaces.InterfacesCommand}.
 */
package io.bourse.benchmarks.interfaces;
