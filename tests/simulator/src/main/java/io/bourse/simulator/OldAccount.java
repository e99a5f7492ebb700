package io.bourse.simulator;

import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.simulator.client.Market;
import io.bourse.simulator.client.Veteran;
import io.bourse.simulator.client.Workload;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Gives the account of the {@link Veteran} its past, through the operator's session and while nobody else trades. */
final class OldAccount implements Veteran.Past {
    /** They fill about 30 pages of a response. */
    private static final int OPEN_ORDERS = 1_200;
    /** With the entries, their reports are more than a gateway of the simulation keeps in memory. */
    private static final int AMENDS = 8_000;
    private static final int OLD_ORDERS = 3;
    private static final int REQUESTS_AT_ONCE = 200;
    private static final int PRICE_LEVELS = 50;

    private final Exchange exchange;
    private final long accountId;
    private final long takerId;
    private int filledCount;
    private boolean isChanging;

    OldAccount(final Exchange exchange, final long accountId, final long takerId) {
        this.exchange = exchange;
        this.accountId = accountId;
        this.takerId = takerId;
    }

    @Override
    public void grow() {
        send(OLD_ORDERS, i -> enter(accountId, Market.SOL_USDC, Side.SELL, Workload.MIDDLE, oldName(i)));
        send(OPEN_ORDERS, i -> enter(accountId, Market.ETH_USDC, Side.BUY, 1 + i % PRICE_LEVELS, "bulk-" + i));
        send(AMENDS, _ -> amendAnyOrder());
    }

    @Override
    public String fillOldOrder() {
        RequestErrors.awaitOk(enter(takerId, Market.SOL_USDC, Side.BUY, Workload.MIDDLE, ""));
        filledCount++;
        return oldName(filledCount - 1);
    }

    @Override
    public void beginChanges() {
        isChanging = true;
        exchange.scheduler.running().threads().start(() -> {
            while (isChanging) {
                amendAnyOrder().join();
            }
        });
    }

    @Override
    public void cancelAll() {
        isChanging = false;
        exchange.cancelAll(accountId).join();
    }

    @Override
    public long stepCount() {
        return exchange.gateways.stream().mapToLong(gateway -> gateway.transport().stepCount()).sum();
    }

    /** It is a number, which every protocol can carry. */
    private static String oldName(final int index) {
        return Integer.toString(1 + index);
    }

    private CompletableFuture<Outcome> amendAnyOrder() {
        final String name = "bulk-" + exchange.scheduler.random().nextInt(OPEN_ORDERS);
        return exchange.requests().amendOrder(accountId, 0, name, exchange.scheduler.random().nextInt(1, PRICE_LEVELS), 1);
    }

    private CompletableFuture<Outcome> enter(
        final long ownerId, final Market market, final Side side, final long priceTicks, final String name) {
        return exchange.requests().newOrder(ownerId, market.id(), side, NewOrder.limit(TimeInForce.GTC, priceTicks, 1, name));
    }

    private static void send(final int count, final IntFunction<CompletableFuture<Outcome>> request) {
        for (int first = 0; first < count; first += REQUESTS_AT_ONCE) {
            final List<CompletableFuture<Outcome>> sent =
                IntStream.range(first, Math.min(count, first + REQUESTS_AT_ONCE)).mapToObj(request).toList();
            sent.forEach(RequestErrors::awaitOk);
        }
    }
}
