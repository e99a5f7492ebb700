/** The proof of liabilities: a Merkle sum tree for each asset. docs/operate/reserves.md has the hashes. */
package io.bourse.gateway.business.reserves;
