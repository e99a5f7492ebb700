/** The engine for programs that embed it: names, decimals and typed results in place of ids, ticks and listeners. */
package io.bourse.embedded;

