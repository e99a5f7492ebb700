package io.bourse.gateway.transport.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The parts of a store that a response is made of.
 *
 * @param store null if the response reads none
 * @param names null if the response cannot be shared
 */
record Topics(WatchedStore<?> store, List<Object> names) {
    static final Topics UNWATCHED = new Topics(null, null);

    /** Their present versions; null if the request must read the store itself. */
    CompletableFuture<List<String>> versions() {
        return store == null ? CompletableFuture.completedFuture(names == null ? null : List.of()) : store.versions(names);
    }

    int count() {
        return names == null ? 0 : names.size();
    }
}
