/** The commands around the wallet: its keys, and its demonstration on a local chain. */
package io.bourse.deploy.coins;
