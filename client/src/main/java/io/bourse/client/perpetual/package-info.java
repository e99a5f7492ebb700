/** What the members report about perpetual futures. Prices are ticks, quantities are lots, and amounts are minor units. */
package io.bourse.client.perpetual;
