package io.bourse.client.cluster;

import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.schema.MassQuoteEncoder;
import io.bourse.schema.MassQuoteEncoder.QuotesEncoder;
import io.bourse.schema.QueryProtectionEncoder;
import io.bourse.schema.QueryQuotesEncoder;
import io.bourse.schema.ResetProtectionEncoder;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Requests of market makers. Futures complete as described in {@link ClusterRequests}. */
public final class QuoteRequests {
    /** Maximum number of quotes in a mass quote. */
    public static final int QUOTES_MAX = 15;

    private final ClusterRequests requests;

    /** Sends through the session of these requests. */
    public QuoteRequests(final ClusterRequests requests) {
        this.requests = requests;
    }

    /** Replaces 1 to {@link #QUOTES_MAX} quotes of a quote set. The outcome lists the rejected sides. */
    public CompletableFuture<Outcome> massQuote(final long accountId, final int quoteSetId, final List<Quote> quotes) {
        final int groupLength = QuotesEncoder.sbeHeaderSize() + quotes.size() * QuotesEncoder.sbeBlockLength();
        final boolean onlyCancels = quotes.stream().allMatch(quote -> quote.bidLots() == 0 && quote.askLots() == 0);
        final RequestKind kind = onlyCancels ? RequestKind.CANCEL : RequestKind.COMMAND;
        return requests.command(accountId, kind, MassQuoteEncoder.BLOCK_LENGTH + groupLength,
            new MassQuoteEncoder()::wrapAndApplyHeader, message -> {
                final QuotesEncoder group = message.sessionId(0).quoteSetId(quoteSetId).quotesCount(quotes.size());
                quotes.forEach(quote -> quote.encode(group.next()));
            });
    }

    /** Enables a quote set and sets how much it may trade within a window of up to an hour. */
    public CompletableFuture<Outcome> resetProtection(
        final long accountId, final int quoteSetId, final Protections.Limits limits) {
        return requests.command(accountId, limits.blockLength(), new ResetProtectionEncoder()::wrapAndApplyHeader,
            message -> limits.encode(message.quoteSetId(quoteSetId)));
    }

    /** Queries the quote sets of an account. */
    public CompletableFuture<Protections> protections(final long accountId) {
        return requests.query(accountId, Protections.class, QueryProtectionEncoder.BLOCK_LENGTH,
            new QueryProtectionEncoder()::wrapAndApplyHeader);
    }

    /** Like {@link ClusterRequests#openOrders} for the sides of quotes. */
    public CompletableFuture<OrderPage> quotes(final long accountId, final int instrumentId, final long afterOrderId) {
        return requests.query(accountId, OrderPage.class, QueryQuotesEncoder.BLOCK_LENGTH,
            new QueryQuotesEncoder()::wrapAndApplyHeader, message -> {
                message.afterOrderId(afterOrderId).instrumentId(instrumentId);
            });
    }

    /** A two-sided quote. A quantity of 0 cancels the side. */
    public record Quote(int instrumentId, long bidPriceTicks, long bidLots, long askPriceTicks, long askLots) {
        /** Writes it as an entry of a mass quote. */
        public void encode(final QuotesEncoder entry) {
            entry.bidPriceTicks(bidPriceTicks).bidQuantityLots(bidLots).askPriceTicks(askPriceTicks).askQuantityLots(askLots)
                .instrumentId(instrumentId);
        }
    }
}
