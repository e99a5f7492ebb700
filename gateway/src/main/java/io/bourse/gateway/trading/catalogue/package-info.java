/** The assets and markets, and how far the stores lag behind the cluster. */
package io.bourse.gateway.trading.catalogue;
