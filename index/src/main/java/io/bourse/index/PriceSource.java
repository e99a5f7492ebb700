package io.bourse.index;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.bourse.config.ClusterOptions;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An HTTP address that responds with a price in JSON.
 *
 * @param market the symbol of the perpetual
 * @param source its place in the source weights of that market, from 1
 * @param url the address
 * @param price the JSON pointer to the price
 * @param time the JSON pointer to the time of the price, or null to use the time of the response
 * @param requestsPerSecond the rate limit of its host, or null
 * @param frozenAfterSeconds the time without a change of the price after which it no longer counts; null for the default
 */
record PriceSource(
    String market, int source, String url, String price, String time,
    @JsonProperty("requests_per_second") Double requestsPerSecond,
    @JsonProperty("frozen_after_seconds") Integer frozenAfterSeconds) {
    static final Duration AGE_MAX = Duration.ofSeconds(10);

    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);
    private static final double RATE_MIN = 0.2;
    private static final int FROZEN_SECONDS = 60;
    /** The time of a source may be that of its response, so it does not prove that the pair still trades. */
    private static final int FROZEN_SECONDS_WITH_TIME = 600;
    /** The longest time for which an unchanged price of an index source can count, in seconds. */
    private static final int FROZEN_SECONDS_MAX = 3_600;
    private static final int NUMBER_MAX = 8;
    private static final int MILLISECOND_DIGITS = 13;
    /** A step of a pointer that selects the element of an array by a field or position, such as {@code [0=tBTCUSD]}. */
    private static final Pattern SELECTOR = Pattern.compile("/\\[([^=\\]]+)=([^\\]]*)]");
    /** The fields in which venues name a pair. */
    private static final List<String> SYMBOL_FIELDS = List.of("symbol", "instId", "product_id", "currency_pair", "pair", "market",
        "instrument_name");
    /** An entry that is an array begins with its pair, as at Bitfinex. Numbers and times do not match. */
    private static final Pattern SYMBOL = Pattern.compile("[0-9]*[A-Za-z]{2}.*");
    /** A shorter name of an asset would also be found in texts that are no symbols. */
    private static final int ASSET_LENGTH_MIN = 3;

    record Quotation(BigDecimal price, Instant time) {
    }

    PriceSource {
        require(market, "[A-Z0-9_]+-PERP", "market must be a symbol such as BTC_USDC-PERP");
        ClusterOptions.requireRange("source", source, 1, NUMBER_MAX, "");
        require(url, "https?://[!-~]+", "url must begin with https:// or http:// and have no blanks or special characters");
        HttpRequest.newBuilder(URI.create(url));
        require(price, "(/.*)?", "price must be a JSON pointer such as /data/0/last");
        require(Objects.requireNonNullElse(time, "/"), "/.*", "time must be a JSON pointer such as /data/0/ts");
        if (requestsPerSecond != null && !(requestsPerSecond >= RATE_MIN)) {
            throw new IllegalArgumentException("requests_per_second must be at least " + RATE_MIN);
        }
        frozenAfterSeconds =
            Objects.requireNonNullElse(frozenAfterSeconds, time == null ? FROZEN_SECONDS : FROZEN_SECONDS_WITH_TIME);
        ClusterOptions.requireRange("frozen_after_seconds", frozenAfterSeconds, 1, FROZEN_SECONDS_MAX, "");
    }

    /** The host and port, whose rate limit all its addresses share. */
    String host() {
        final URI uri = URI.create(url);
        return uri.getHost().toLowerCase(Locale.ROOT) + ':' + uri.getPort();
    }

    /** @throws IOException if the reply has no current price */
    Quotation read(final Venue.Reply reply) throws IOException {
        final JsonNode body = reply.body();
        final Instant stated = time == null ? reply.made() : time(body);
        if (stated.isAfter(Instant.now().plus(CLOCK_TOLERANCE))) {
            throw new IOException("its time is in the future; check the clock of this host");
        }
        final Instant earliest = stated.isAfter(reply.made()) ? reply.made() : stated;
        if (earliest.isBefore(Instant.now().minus(AGE_MAX))) {
            throw new IOException("its price is more than " + AGE_MAX.toSeconds() + " s old");
        }
        return new Quotation(positive(body, price), earliest);
    }

    /**
     * The pair that the response names beside the price, or an empty text.
     *
     * @throws IOException if a position leads to another pair, which may have moved there before the feeder started
     */
    String symbolIn(final JsonNode body) throws IOException {
        final boolean isByPosition = !SELECTOR.matcher(price).find();
        for (JsonPointer at = JsonPointer.compile(resolved(body, price)); at != null; at = at.head()) {
            final JsonNode parent = at.head() == null ? MissingNode.getInstance() : body.at(at.head());
            final Optional<String> symbol = symbolOf(body.at(at), parent.isArray());
            if (isByPosition && parent.isArray() && symbol.filter(this::namesBase).isEmpty() &&
                parent.valueStream().flatMap(entry -> symbolOf(entry, true).stream()).anyMatch(this::namesBase)) {
                throw anotherPair();
            }
            if (symbol.isPresent()) {
                return symbol.get();
            }
        }
        return "";
    }

    static IOException anotherPair() {
        return new IOException(
            "its pointer leads to another pair; select the pair with a step such as [symbol=BTCUSDC] or [0=tBTCUSD]");
    }

    /** In an entry of a list, any field can name the pair. */
    private Optional<String> symbolOf(final JsonNode node, final boolean isEntry) {
        return texts(SYMBOL_FIELDS.stream().map(node::path)).findFirst()
            .or(() -> texts(Stream.of(node.path(0))).filter(SYMBOL.asMatchPredicate()).findFirst())
            .or(() -> texts(node.valueStream()).filter(text -> isEntry && namesBase(text)).findFirst());
    }

    private boolean namesBase(final String symbol) {
        final String base = market.split("[_-]")[0];
        return base.length() >= ASSET_LENGTH_MIN && symbol.toUpperCase(Locale.ROOT).replace("XBT", "BTC").contains(base);
    }

    private static Stream<String> texts(final Stream<JsonNode> nodes) {
        return nodes.filter(JsonNode::isString).map(JsonNode::asString);
    }

    /** Leaves out the address, which may hold a key. */
    @Override
    public String toString() {
        return "source " + source + " of " + market;
    }

    /** A number is in seconds, milliseconds, microseconds or nanoseconds, which its length tells apart. */
    private Instant time(final JsonNode body) throws IOException {
        try {
            return Instant.parse(body.at(resolved(body, time)).asString(""));
        } catch (final DateTimeParseException notIso) {
            final BigDecimal number = positive(body, time);
            return Instant.ofEpochMilli(number.movePointRight(MILLISECOND_DIGITS - number.precision() + number.scale())
                .longValue());
        }
    }

    private static BigDecimal positive(final JsonNode body, final String pointer) throws IOException {
        final String text = body.at(resolved(body, pointer)).asString("");
        final BigDecimal number = text.matches("[0-9]{1,20}(\\.[0-9]{1,30})?([eE][-+]?[0-9]{1,2})?") ? new BigDecimal(text) :
            BigDecimal.ZERO;
        if (number.signum() == 0) {
            throw new IOException("its response has no positive number at " + pointer);
        }
        return number;
    }

    /** Replaces each selector with the position of its element, or with one that no array has. */
    private static String resolved(final JsonNode body, final String pointer) {
        final Matcher selector = SELECTOR.matcher(pointer);
        if (!selector.find()) {
            return pointer;
        }
        final String before = pointer.substring(0, selector.start());
        final JsonNode array = body.at(before);
        final int position = IntStream.range(0, array.size())
            .filter(i -> array.path(i).at('/' + selector.group(1)).asString("").equals(selector.group(2))).findFirst().orElse(-1);
        return resolved(body, before + '/' + position + pointer.substring(selector.end()));
    }

    private static void require(final String value, final String pattern, final String message) {
        if (value == null || !value.matches(pattern)) {
            throw new IllegalArgumentException(message);
        }
    }
}
