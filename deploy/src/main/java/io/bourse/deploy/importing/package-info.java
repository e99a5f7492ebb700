/** Reads the files of an exchange that moves to Bourse: users, balances and bars. */
package io.bourse.deploy.importing;
