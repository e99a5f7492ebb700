/**
 * The deterministic rules of linear perpetual futures, as an extension of the engine. {@link io.bourse.derivatives.Perpetuals}
 * has the commands and the wiring.
 *
 * <p>A {@code Trader} has a {@code Position} in each {@code Market} that it uses, and a {@code Margin} backs each position.
 * {@code PerpetualClearing} connects them to matching, through {@code OrderChecks} and {@code Fills}. {@code PerpetualWork}
 * runs everything that needs no request: {@code MarkPrice}, {@code Funding}, {@code Watch}, {@code RestingStops} and
 * {@code Liquidations}, which reduces positions through {@code ForcedFills}. The classes whose names begin with
 * {@code Earlier} override these rules while the log of an earlier release is replayed.
 */
package io.bourse.derivatives;
