package io.bourse.benchmarks.failover;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import io.bourse.load.LoadGenerator;
import io.bourse.load.LoadMarket;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** A customer who buys from the makers and sells to them in turn, with one signed REST request at a time. */
final class RestTaker extends SteadyClient {
    private final List<String> acknowledgedIds = new ArrayList<>();
    private final LoadBalancer balancer;
    private final RestClient user;
    private final LoadMarket market;

    RestTaker(
        final LoadBalancer balancer, final RestClient user, final LoadMarket market, final int perSecond,
        final LoadGenerator.Observer observer) {
        super(perSecond, observer);
        this.balancer = balancer;
        this.user = user;
        this.market = market;
    }

    String userId() {
        return user.userId();
    }

    /** The client order ids of its acknowledged orders. Read them only after {@link #awaitEnd}. */
    List<String> acknowledgedIds() {
        return acknowledgedIds;
    }

    @Override
    void run() {
        for (long number = 0; !isClosed(); number++) {
            while (waitNs() > 0) {
                LockSupport.parkNanos(waitNs());
            }
            final long dueNs = takeDueNs();
            final boolean isAccepted = trade(number);
            if (isAccepted) {
                acknowledgedIds.add(clientOrderId(number));
            }
            onResponse(dueNs, isAccepted);
        }
    }

    private static String clientOrderId(final long number) {
        return "t" + number;
    }

    /** A load balancer tries the other gateway only if the request cannot have reached the first one. */
    private boolean trade(final long number) {
        final Instrument instrument = market.instrument();
        final boolean isBuy = number % 2 == 0;
        final Map<String, String> order = Map.of("market", instrument.symbol(), "side", isBuy ? "BUY" : "SELL",
            "time_in_force", "IOC", "quantity", instrument.quantityText(market.unitLots()),
            "client_order_id", clientOrderId(number),
            "price", instrument.priceText(market.middleTicks() + (isBuy ? Quote.REACH_TICKS : -Quote.REACH_TICKS)));
        for (long attempt = number; attempt <= number + 1; attempt++) {
            try {
                return user.at(balancer.url(attempt)).post("/api/v1/order", order).isOk();
            } catch (final UncheckedIOException failure) {
                if (!(failure.getCause() instanceof ConnectException)) {
                    return false;
                }
            }
        }
        return false;
    }
}
