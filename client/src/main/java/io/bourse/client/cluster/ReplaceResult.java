package io.bourse.client.cluster;

import io.bourse.schema.ResultCode;

import java.util.List;

/** What a request to replace an order has done. */
public sealed interface ReplaceResult {
    /** The original is cancelled, and the new order is entered. The changes are empty for a repeated request. */
    record Replaced(OrderResult order, List<Outcome.Change> changes) implements ReplaceResult {
    }

    /** The original is cancelled, but the new order was rejected. */
    record CancelledOnly(ResultCode reason, List<Outcome.Change> changes) implements ReplaceResult {
    }

    /** Nothing has changed. */
    record Rejected(ResultCode reason) implements ReplaceResult {
    }
}
