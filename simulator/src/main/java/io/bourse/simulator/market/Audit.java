package io.bourse.simulator.market;

import io.bourse.derivatives.MarketView;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Checks the promises that concern the state between two commands. */
final class Audit {
    /** By then, a reopening and the wait for the book are over. */
    private static final int BANKRUPT_SECONDS_MAX = 20;

    /** What the funds had when they last held no position. Fees of earlier attempts must not hide the gain of a later one. */
    long settledFunds;

    private final Map<List<Long>, Integer> bankruptSeconds = new HashMap<>();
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
    }

    /** The holder of a position in an open market tries to close a lot, and to add a cent of margin. */
    void tryProtection(final long account, final int market) {
        final long lots = venue.lots(account, market);
        if (lots == 0 || !venue.isOpen(market)) {
            return;
        }
        accept(venue.transfer(account, 1), account, "a transfer");
        if (venue.position(account, market).orElseThrow().isIsolated() && venue.wallet(account).withdrawable() > 0) {
            accept(venue.run(account, it -> venue.perpetuals.adjustMargin(it, market, 1)), account, "more margin");
        }
        final OrderRequest order = Venue.request(market, -Long.signum(lots), 0);
        order.flags = OrderFlags.REDUCE_ONLY;
        accept(venue.order(account, order), account, "a reduce-only order");
    }

    /** A loss must not be left to grow in an open market. */
    void checkBankrupts() {
        for (final WalletView wallet : venue.customers()) {
            for (final int market : Venue.MARKETS) {
                final boolean waits = wallet.positions().stream().anyMatch(it -> it.instrumentId() == market && it.lots() != 0 &&
                    (it.isIsolated() ? it.isolatedEquity() : wallet.equity()) < 0 && venue.isOpen(market));
                final List<Long> key = List.of(wallet.accountId(), (long) market);
                bankruptSeconds.put(key, waits ? bankruptSeconds.getOrDefault(key, 0) + 1 : 0);
                if (bankruptSeconds.get(key) > BANKRUPT_SECONDS_MAX) {
                    findings.accept(Finding.LEFT_BANKRUPT, "market " + market + " does not liquidate " + wallet);
                }
            }
        }
    }

    private void accept(final RejectReason reason, final long account, final String request) {
        if (reason != null) {
            findings.accept(Finding.PROTECTION_REFUSED, "account " + account + " got " + reason + " for " + request);
        }
    }
}
