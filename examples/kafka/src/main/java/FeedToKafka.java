import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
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
 * Copies the event feed into the first partition of a topic, exactly once. A page and its cursor are committed in one
 * transaction, so the program may be killed at any time. See ../README.md of the examples.
 */
public final class FeedToKafka {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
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
            final String stored = storedCursor(arguments[2], name, partition);
            String cursor = stored == null && arguments.length > 4 ? arguments[4] : stored;
            while (true) {
                final JsonNode page = feed.read(cursor);
                if (!page.get("cursor").asString().equals(cursor)) {
                    commit(producer, name, partition, page);
                }
                cursor = page.get("cursor").asString();
            }
        }
    }

    /** The cursor is the metadata of a group's offset, because Kafka can commit an offset within a transaction. */
    private static void commit(
        final KafkaProducer<String, String> producer, final String group, final TopicPartition partition, final JsonNode page) {
        producer.beginTransaction();
        for (final JsonNode event : page.get("events")) {
            producer.send(new ProducerRecord<>(
                partition.topic(), partition.partition(), event.get("event_sequence").asString(), event.toString()));
        }
        producer.sendOffsetsToTransaction(
            Map.of(partition, new OffsetAndMetadata(0, page.get("cursor").asString())), new ConsumerGroupMetadata(group));
        producer.commitTransaction();
    }

    /** Null before the first commit. */
    private static String storedCursor(final String brokers, final String group, final TopicPartition partition)
        throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            final OffsetAndMetadata stored = admin.listConsumerGroupOffsets(group,
                new ListConsumerGroupOffsetsOptions().requireStable(true)).partitionsToOffsetAndMetadata().get().get(partition);
            return stored == null ? null : stored.metadata();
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
