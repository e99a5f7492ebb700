package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.system.Observed.StoredTrade;

import java.util.List;

/** A trader of a campaign. It uses any interface of the exchange and records all answers. It runs until it is stopped. */
interface ChaosTrader extends Runnable {
    /** Stops sending requests. {@link #run} returns when every request is answered or has timed out. */
    void stop();

    /** Like {@link #stop}, but does not wait for the answers that are missing. */
    default void abandon() {
        stop();
    }

    /** All orders sent. Must be called after the end. */
    List<Attempt> orders();

    /** All cancels sent. Must be called after the end. */
    List<Attempt> cancels();

    /** Observations that are wrong regardless of the faults. May be called at any time. */
    List<String> complaints();

    /** Differences between the trades reported to this trader and the stored ones. The exchange must be idle. */
    default List<String> differences(final List<StoredTrade> trades) {
        return List.of();
    }

    /** A REST client of the same user. */
    RestClient client();
}
