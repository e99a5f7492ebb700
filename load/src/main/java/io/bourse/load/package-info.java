/**
 * {@code ./bourse load}: sends orders to a running exchange, generated at a fixed rate or replayed from a file. Begin with
 * {@code LoadCommand}.
 */
package io.bourse.load;
