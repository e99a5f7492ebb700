package io.bourse.gateway;

import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;

/** Options that restore the behaviour of release 0.4.0. They are given to each gateway or to the command that starts all. */
public final class CompatibilityOptions {
    private static final String MONTH_INTERVAL = "--month-interval";
    private static final String CLIENT_ORDER_IDS = "--client-order-ids";

    @Option(names = MONTH_INTERVAL, defaultValue = "1M", paramLabel = "1M|1m",
        description = "Name of the monthly interval in /api/v1/klines. 1m, normally a minute, is for front ends written for " +
            "release 0.4.0. Default: ${DEFAULT-VALUE}")
    private String monthInterval;

    @Option(names = CLIENT_ORDER_IDS, defaultValue = "reuse", paramLabel = "reuse|once",
        description = "What a REST request does that has the client order id of an order that has ended. reuse: it enters a " +
            "new order; once: it gets the first response, which needs PostgreSQL. The same on all gateways. " +
            "Default: ${DEFAULT-VALUE}")
    private String clientOrderIds;

    /** The options that differ from their defaults, as arguments. */
    public List<String> arguments() {
        final List<String> arguments = new ArrayList<>();
        if (isMonth1m()) {
            arguments.add(MONTH_INTERVAL + "=" + monthInterval);
        }
        if (isClientOrderIdUsedOnce()) {
            arguments.add(CLIENT_ORDER_IDS + "=" + clientOrderIds);
        }
        return arguments;
    }

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if one is invalid; the message names the option
     */
    public void validate() {
        if (!"1M".equals(monthInterval) && !isMonth1m()) {
            throw new IllegalArgumentException(MONTH_INTERVAL + " must be 1M or 1m, not " + monthInterval);
        }
        if (!"reuse".equals(clientOrderIds) && !isClientOrderIdUsedOnce()) {
            throw new IllegalArgumentException(CLIENT_ORDER_IDS + " must be reuse or once, not " + clientOrderIds);
        }
    }

    /** Whether the bar interval 1m is a month. */
    boolean isMonth1m() {
        return "1m".equals(monthInterval);
    }

    boolean isClientOrderIdUsedOnce() {
        return "once".equals(clientOrderIds);
    }
}
