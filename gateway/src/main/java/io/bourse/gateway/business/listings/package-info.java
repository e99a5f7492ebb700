/** Turns the fields of a new market into its definition, proposes terms, and runs the stress test. */
package io.bourse.gateway.business.listings;
