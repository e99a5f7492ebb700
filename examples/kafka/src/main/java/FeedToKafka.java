import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Copies the event feed into the first partition of a topic, exactly once. Each event has its cursor, and a run continues after
 * the last committed one, so the program may be killed at any time. See ../README.md of the examples.
 */
public final class FeedToKafka {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long SEARCH_OFFSETS = 10_000;
    private static final long RETRY_MS = 500;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
    private final List<String> gateways;
    private final JsonNode key;
    private int attempt;

    private FeedToKafka(final List<String> gateways, final JsonNode key) {
        this.gateways = gateways;
        this.key = key;
    }

    public static void main(final String[] arguments) throws Exception {
        if (arguments.length < 4) {
            throw new IllegalArgumentException("usage: FeedToKafka GATEWAY_URLS KEY_FILE BROKERS TOPIC [FIRST_CURSOR]");
        }
        final FeedToKafka feed = new FeedToKafka(List.of(arguments[0].split(",")), JSON.readTree(new File(arguments[1])));
        final TopicPartition partition = new TopicPartition(arguments[3], 0);
        final String name = "bourse-feed-" + partition.topic();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", arguments[2], "transactional.id", name),
            new StringSerializer(), new StringSerializer())) {
            // This ends the transaction of an earlier run, and shuts that run out if it is still alive.
            producer.initTransactions();
            // This waits for the topic, which a broker may create at this request.
            producer.partitionsFor(partition.topic());
            final String stored = lastCursor(arguments[2], partition);
            String cursor = stored == null && arguments.length > 4 ? arguments[4] : stored;
            while (true) {
                final JsonNode page = feed.read(cursor);
                if (!page.get("events").isEmpty()) {
                    commit(producer, partition, page);
                }
                cursor = page.get("cursor").asString();
            }
        }
    }

    private static void commit(
        final KafkaProducer<String, String> producer, final TopicPartition partition, final JsonNode page) {
        producer.beginTransaction();
        for (final JsonNode event : page.get("events")) {
            producer.send(new ProducerRecord<>(
                partition.topic(), partition.partition(), event.get("event_sequence").asString(), event.toString()));
        }
        producer.commitTransaction();
    }

    /** Null before the first commit. The offset of a group would not serve, because Kafka deletes that after seven days. */
    private static String lastCursor(final String brokers, final TopicPartition partition) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
            Map.of("bootstrap.servers", brokers, "isolation.level", "read_committed", "auto.offset.reset", "none"),
            new StringDeserializer(), new StringDeserializer())) {
            final List<TopicPartition> partitions = List.of(partition);
            consumer.assign(partitions);
            final long first = consumer.beginningOffsets(partitions).get(partition);
            // Markers and aborted records also have offsets, so the search goes back until it meets a committed record.
            for (long end = consumer.endOffsets(partitions).get(partition); end > first; end -= SEARCH_OFFSETS) {
                consumer.seek(partition, Math.max(first, end - SEARCH_OFFSETS));
                String last = null;
                while (consumer.position(partition) < end) {
                    for (final ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                        last = record.value();
                    }
                }
                if (last != null) {
                    return JSON.readTree(last).get("cursor").asString();
                }
            }
            if (first > 0) {
                throw new IllegalStateException("Kafka has deleted all events of " + partition.topic() + ", so they would be " +
                    "repeated; name a new topic, and as FIRST_CURSOR the cursor of the last event that your consumers have");
            }
            return null;
        }
    }

    /** Tries one gateway after the other until one responds with a page or rejects the request. */
    private JsonNode read(final String cursor) throws InterruptedException, GeneralSecurityException {
        final String target = "/api/v1/admin/events?limit=10000&wait_ms=5000" + (cursor == null ? "" : "&cursor=" + cursor);
        while (true) {
            try {
                final HttpResponse<String> response = http.send(signed(target), HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() == 200) {
                    return JSON.readTree(response.body());
                }
                if (response.statusCode() != 429 && response.statusCode() < 500) {
                    throw new IllegalStateException("the exchange has rejected the request: " + response.body());
                }
                System.err.println("trying again after " + response.body());
            } catch (final IOException lost) {
                System.err.println("trying again after " + lost);
            }
            attempt++;
            Thread.sleep(RETRY_MS);
        }
    }

    private HttpRequest signed(final String target) throws GeneralSecurityException {
        final String timestamp = Long.toString(System.currentTimeMillis());
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.get("api_secret").asString().getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
        final byte[] signature = mac.doFinal((timestamp + "\nGET\n" + target + "\n").getBytes(StandardCharsets.UTF_8));
        return HttpRequest.newBuilder(URI.create(gateways.get(attempt % gateways.size()) + target)).timeout(TIMEOUT)
            .header("X-API-KEY", key.get("api_key").asString()).header("X-TIMESTAMP", timestamp)
            .header("X-SIGNATURE", HexFormat.of().formatHex(signature)).build();
    }
}
