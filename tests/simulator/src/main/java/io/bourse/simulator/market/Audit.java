package io.bourse.simulator.market;

import io.bourse.derivatives.MarketView;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;

import java.util.List;
import java.util.function.BiConsumer;

/** Checks the promises that concern the state between two commands. */
final class Audit {

    /** What the funds had when they last held no position. Fees of earlier attempts must not hide the gain of a later one. */
    long settledFunds;

    private final Venue venue;
    private final BiConsumer<Finding, String> findings;

    Audit(final Venue venue, final BiConsumer<Finding, String> findings) {
        this.venue = venue;
        this.findings = findings;
    }

    /** Money is conserved, so whatever a group has not won from other traders is missing in the funds or owed by a bankrupt. */
    void checkFunds(final List<TruePrice> prices) {
        long left = 0;
        for (final int id : Venue.MARKETS) {
            final MarketView market = venue.market(id);
            left += market.fund().equity() + market.fund().lots() * (prices.get(id - 1).ticks - market.markTicks());
        }
        for (final WalletView wallet : venue.customers()) {
            left += Math.min(0, wallet.equity()) + wallet.positions().stream().mapToLong(it -> Math.min(0, it.isolatedEquity()))
                .sum();
        }
        if (left < settledFunds) {
            findings.accept(Finding.FUND_DRAINED, "the funds have lost " + (settledFunds - left) + " at a constant price");
        }
        if (Venue.MARKETS.stream().allMatch(id -> venue.market(id).fund().lots() == 0)) {
            settledFunds = left;
        }
    }

    /** Tries to take out what an account may. The others must be covered afterwards, unless they share a deficit. */
    void withdrawAll(final long account) {
        final RejectReason reason = venue.transfer(account, -venue.wallet(account).withdrawable());
        final long owed = venue.customers().stream().mapToLong(WalletView::liability).sum();
        final long held = venue.engine.available(venue.perpetuals.views().clearingAccountId(), Venue.QUOTE);
        final long shared = Venue.MARKETS.stream().map(venue::market).filter(it -> it.controls().sharesDeficit())
            .mapToLong(it -> -it.fund().equity()).sum();
        if (reason == null && owed > held + shared) {
            findings.accept(Finding.UNCOVERED_TRANSFER, "account " + account + " has left " + held + " for claims of " + owed);
        }
        if (reason == null) {
            checkStalePositions(account);
        }
    }

    /** The holder of a position in an open market tries to close a lot, and to add a cent of margin. */
    void tryProtection(final long account, final int market) {
        final long lots = venue.lots(account, market);
        if (lots == 0 || !venue.isOpen(market)) {
            return;
        }
        accept(venue.transfer(account, 1), account, "a transfer");
        final boolean lacksMargin = venue.position(account, market).stream()
            .anyMatch(it -> it.isIsolated() && it.isolatedEquity() < it.needs().positionMargin());
        if (lacksMargin && venue.wallet(account).withdrawable() > 0) {
            accept(venue.run(account, it -> venue.perpetuals.adjustMargin(it, market, 1)), account, "more margin");
        }
        final OrderRequest order = Venue.request(market, -Long.signum(lots), 0);
        order.flags = OrderFlags.REDUCE_ONLY;
        // A liquidation can have closed the position in the step that followed the transfer.
        if (venue.lots(account, market) != 0) {
            accept(venue.order(account, order), account, "a reduce-only order");
        }
    }

    /** Tries to move all that an account can spare into an isolated position, where its stale positions cannot reach it. */
    void isolateAll(final long account, final int market) {
        final long amount = venue.wallet(account).withdrawable();
        final RejectReason reason = venue.run(account, it -> venue.perpetuals.adjustMargin(it, market, amount));
        final boolean isNeeded = venue.position(account, market).stream()
            .anyMatch(it -> it.isolatedEquity() <= it.needs().positionMargin());
        if (reason == null && !isNeeded) {
            checkStalePositions(account);
        }
    }

    /** Money has left the wallet of an account. Nobody knows how much of their value its stale positions will need. */
    private void checkStalePositions(final long account) {
        final WalletView wallet = venue.wallet(account);
        final long staleValue = wallet.positions().stream()
            .filter(it -> !it.isIsolated() && venue.market(it.instrumentId()).isStale())
            .mapToLong(it -> Math.abs(it.lots()) * it.markTicks()).sum();
        final long maintenance = wallet.positions().stream().filter(it -> !it.isIsolated())
            .mapToLong(it -> it.needs().maintenance()).sum();
        if (wallet.equity() < Math.max(staleValue, maintenance)) {
            findings.accept(Finding.STALE_MARGIN_LEFT, "money has left " + wallet);
        }
    }

    private void accept(final RejectReason reason, final long account, final String request) {
        if (reason != null) {
            findings.accept(Finding.PROTECTION_REFUSED, "account " + account + " got " + reason + " for " + request);
        }
    }
}
