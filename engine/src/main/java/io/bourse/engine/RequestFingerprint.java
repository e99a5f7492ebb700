package io.bourse.engine;

import io.bourse.engine.collection.Hashing;

/**
 * 64-bit hash of the content of a request, to distinguish a repeated request from another one with the same client order id. It
 * is part of the state, so it depends only on the fields. A client that constructs a collision harms only itself.
 */
final class RequestFingerprint {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private RequestFingerprint() {
    }

    /** Hash of a new order: every field but the session. The client order id is compared separately. */
    static long of(final OrderRequest request) {
        return add(add(fields(request), request.instrumentId), request.side);
    }

    /** Hash of a replace: the ids of the original and the mode instead of instrument and side, which a replace ignores. */
    static long of(final OrderRequest request, final long originalOrderId, final ClientOrderId clientOrderId, final int mode) {
        return add(add(add(fields(request), originalOrderId), clientOrderId), mode);
    }

    /** Hash of a list of orders: every field of its orders but the session, including client order ids. */
    static long of(final OrderListRequest list, final OrderListType type) {
        long hash = add(GOLDEN, type.code());
        for (int i = 0; i < type.orderCount(); i++) {
            final OrderRequest request = list.orders[i];
            hash = add(hash, of(request));
            hash = add(hash, request.clientOrderId);
        }
        return hash;
    }

    /** The key of a request with this hash in {@link Retries}. */
    static long keyOf(final OrderRequest request, final long content) {
        return request.mayBeRetry && !request.clientOrderId.isEmpty() ? add(content, request.clientOrderId) : Retries.NO_KEY;
    }

    /** The same for a list, which needs an id of its own or of any order. */
    static long keyOf(final OrderListRequest list, final OrderListType type) {
        boolean isNamed = !list.clientListId.isEmpty();
        for (int i = 0; i < type.orderCount(); i++) {
            isNamed |= !list.orders[i].clientOrderId.isEmpty();
        }
        return isNamed && list.orders[0].mayBeRetry ? add(of(list, type), list.clientListId) : Retries.NO_KEY;
    }

    private static long fields(final OrderRequest request) {
        long hash = add(GOLDEN, request.orderType);
        hash = add(hash, request.timeInForce);
        hash = add(hash, request.priceTicks);
        hash = add(hash, request.quantityLots);
        hash = add(hash, request.quoteAmount);
        hash = add(hash, request.stopPriceTicks);
        hash = add(hash, request.trailingDeltaBasisPoints);
        hash = add(hash, request.displayLots);
        hash = add(hash, request.expireTimeNs);
        hash = add(hash, request.selfTradePrevention);
        // Orders without these fields keep the hash that they have in older snapshots.
        if ((request.minimumLots | request.pricing | request.pegOffsetLevels) != 0) {
            hash = add(add(add(hash, request.minimumLots), request.pricing), request.pegOffsetLevels);
        }
        if (request.flags != 0) {
            hash = add(hash, ~request.flags);
        }
        for (int slot = 0; slot < Labels.SLOTS && !request.labels.isEmpty(); slot++) {
            hash = add(hash, request.labels.get(slot));
        }
        return add(hash, request.cancelOnDisconnect ? 1 : 0);
    }

    private static long add(final long hash, final ClientOrderId id) {
        return add(add(add(add(hash, id.word0()), id.word1()), id.word2()), id.word3());
    }

    private static long add(final long hash, final long value) {
        return Hashing.mix((hash ^ value) * GOLDEN + GOLDEN);
    }
}
