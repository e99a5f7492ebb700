package io.bourse.gateway.transport.cache;

import io.bourse.client.StoreVersions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * A store whose parts, the topics, have versions. It is asked one question at a time, for all requests that have arrived since
 * the previous one. A request uses an earlier answer only while the store's writer has promised not to write, so the cache is
 * never behind the store. Thread-safe.
 *
 * @param <T> names a topic
 */
public final class WatchedStore<T> {
    /** Requests that wait for the next question. Further ones read the store themselves, within the budget of their client. */
    static final int WAITING_MAX = 8_192;

    private record Promise(String version, long eventSequence, long untilNs) {
    }

    /** A topic is asked for only after it was read, so the markets limit their number. */
    private final Map<Object, Promise> promises = new ConcurrentHashMap<>();
    private final Class<T> topicType;
    private final Function<List<T>, CompletableFuture<StoreVersions>> reader;
    private final LongPredicate isFresh;
    private Question next = new Question();
    private boolean isAsking;
    private volatile boolean isFailing;

    /**
     * @param reader  reads the versions of some topics, without blocking and within a limited time
     * @param isFresh whether data that is current to an event may be served
     */
    public WatchedStore(
        final Class<T> topicType, final Function<List<T>, CompletableFuture<StoreVersions>> reader, final LongPredicate isFresh) {
        this.topicType = topicType;
        this.reader = reader;
        this.isFresh = isFresh;
    }

    /** Notes that the response which this thread encodes depends on a topic. */
    public void onRead(final T topic) {
        Inputs.onRead(this, topic);
    }

    /** The present versions of some topics; null if the store is stale or fails, or too many requests wait. */
    CompletableFuture<List<String>> versions(final List<Object> topics) {
        final List<String> promised = promised(topics);
        if (promised != null) {
            return CompletableFuture.completedFuture(promised);
        }
        final CompletableFuture<List<String>> versions;
        final boolean wasAsking;
        synchronized (this) {
            if (next.requestCount == WAITING_MAX) {
                return CompletableFuture.completedFuture(null);
            }
            next.requestCount++;
            versions = next.waiting.computeIfAbsent(topics, _ -> new CompletableFuture<>());
            wasAsking = isAsking;
            isAsking = true;
        }
        if (!wasAsking) {
            takeNext().ask();
        }
        return isFailing ? CompletableFuture.completedFuture(null) : versions;
    }

    /** Returns null unless every version is known to be current. */
    private List<String> promised(final List<Object> topics) {
        final long nowNs = System.nanoTime();
        final List<String> versions = new ArrayList<>();
        for (final Object topic : topics) {
            final Promise promise = promises.get(topic);
            if (promise == null || nowNs - promise.untilNs >= 0 || !isFresh.test(promise.eventSequence)) {
                return null;
            }
            versions.add(promise.version);
        }
        return versions;
    }

    private synchronized Question takeNext() {
        final Question taken = next;
        next = new Question();
        isAsking = taken.requestCount > 0;
        return taken;
    }

    private synchronized Question giveUp() {
        final Question taken = takeNext();
        isAsking = false;
        return taken;
    }

    private final class Question {
        private final Map<List<Object>, CompletableFuture<List<String>>> waiting = new LinkedHashMap<>();
        private final Map<Object, Integer> indexByTopic = new LinkedHashMap<>();
        private int requestCount;
        private long askedNs;

        private void ask() {
            if (requestCount > 0) {
                askedNs = System.nanoTime();
                waiting.keySet().forEach(all -> all.forEach(topic -> indexByTopic.putIfAbsent(topic, indexByTopic.size())));
                CompletableFuture.completedFuture(indexByTopic.keySet().stream().map(topicType::cast).toList())
                    .thenCompose(reader).whenComplete(this::onAnswer);
            }
        }

        private void onAnswer(final StoreVersions answer, final Throwable failure) {
            isFailing = failure != null;
            if (failure != null) {
                // Each request reads the store itself and gets its error. Those who came meanwhile wait for no second timeout.
                List.of(this, giveUp()).forEach(each -> each.waiting.values().forEach(versions -> versions.complete(null)));
                return;
            }
            final boolean isUsable = answer.eventSequence() > 0 && isFresh.test(answer.eventSequence());
            if (isUsable && answer.quietNs() > 0) {
                indexByTopic.forEach((topic, index) -> promises.put(
                    topic, new Promise(answer.versions().get(index), answer.eventSequence(), askedNs + answer.quietNs())));
            }
            takeNext().ask();
            waiting.forEach((topics, versions) -> versions.complete(isUsable ? versionsOf(topics, answer) : null));
        }

        private List<String> versionsOf(final List<Object> topics, final StoreVersions answer) {
            final List<String> versions = new ArrayList<>(topics.size());
            topics.forEach(topic -> versions.add(answer.versions().get(indexByTopic.get(topic))));
            return versions;
        }
    }
}
