package io.bourse.gateway.business.listings;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.PerpetualSafeguard;
import io.bourse.client.perpetual.PerpetualSafeguards;
import io.bourse.derivatives.Safeguards;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.wire.SourceTail;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The safeguards of a perpetual as fields of requests and responses. */
public final class SafeguardFields {
    static final String ANY_KEY = "any";
    static final String FIRST_KEY = "first";

    private static final String KEYS = "source_keys";
    /** The terms are public, so they show the id of a key after this prefix instead of the key. */
    private static final String ID_PREFIX = "id:";

    private SafeguardFields() {
    }

    public static Stream<Field> fields() {
        final Stream<Field> keys = Stream.of(Field.text(KEYS), Field.flag(IndexQuorum.WAIVER));
        return Stream.concat(keys, Stream.of(PerpetualSafeguard.values()).map(it -> switch (it) {
            case LIQUIDATION_STEP_NOTIONAL -> Field.decimal(it.field());
            case ISOLATED_ONLY -> Field.flag(it.field());
            default -> Field.integer(it.field());
        }));
    }

    /** The first 64 bits of a hash. Keys are random, so nobody can choose one with the id of another. */
    public static long keyId(final String apiKey) {
        return IdempotencyIds.of("feeder", "", apiKey).getMostSignificantBits();
    }

    public static Map<String, String> texts(final Instrument instrument, final PerpetualSafeguards safeguards) {
        final Map<String, String> texts = new LinkedHashMap<>();
        texts.put(KEYS, keysText(safeguards));
        for (final PerpetualSafeguard safeguard : PerpetualSafeguard.values()) {
            final long value = safeguards.values().get(safeguard);
            texts.put(safeguard.field(), switch (safeguard) {
                case LIQUIDATION_STEP_NOTIONAL -> instrument.quoteText(value);
                case ISOLATED_ONLY -> Boolean.toString(value != 0);
                default -> Long.toString(value);
            });
        }
        return texts;
    }

    private static String keysText(final PerpetualSafeguards safeguards) {
        final String keys = safeguards.keyIds().stream().map(id -> id == Safeguards.ANY_KEY ? ANY_KEY :
            id == Safeguards.FIRST_KEY ? FIRST_KEY : ID_PREFIX + Long.toHexString(id))
            .collect(Collectors.joining(",")).replaceAll("(," + ANY_KEY + ")+$", "");
        return keys.isEmpty() ? ANY_KEY : keys;
    }

    /**
     * The safeguards with the changes that a request names. The members check their ranges.
     *
     * @param unnamedKeyId what a source gets for which new keys have no entry
     */
    public static PerpetualSafeguards read(
        final Parameters parameters, final Instrument instrument, final PerpetualSafeguards present, final long unnamedKeyId,
        final Users users) {
        final Map<PerpetualSafeguard, Long> values = new EnumMap<>(present.values());
        values.replaceAll((it, otherwise) -> parameters.text(it.field()) == null ? otherwise : switch (it) {
            case LIQUIDATION_STEP_NOTIONAL -> ListingFields.amount(parameters, it.field(), null, instrument.quote());
            case ISOLATED_ONLY -> Boolean.parseBoolean(parameters.text(it.field())) ? 1L : 0L;
            default -> parameters.number(it.field(), otherwise);
        });
        if (parameters.text(KEYS) == null || parameters.text(KEYS).equals(keysText(present))) {
            return new PerpetualSafeguards(values, present.keyIds());
        }
        final List<String> keys = List.of(parameters.text(KEYS).replace(" ", "").split(",", -1));
        if (keys.size() > SourceTail.SOURCES) {
            throw TradingCode.INVALID_SETTING.error("The source_keys must have up to 8 entries, separated by commas.");
        }
        return new PerpetualSafeguards(values, IntStream.range(0, SourceTail.SOURCES)
            .mapToObj(i -> i < keys.size() ? parseKey(keys.get(i), users) : unnamedKeyId).toList());
    }

    /** A mistyped key would lock its source out, so it must exist. */
    private static long parseKey(final String text, final Users users) {
        if (ANY_KEY.equals(text)) {
            return Safeguards.ANY_KEY;
        }
        if (FIRST_KEY.equals(text)) {
            return Safeguards.FIRST_KEY;
        }
        if (text.matches(ID_PREFIX + "[0-9a-f]{1,16}")) {
            return Long.parseUnsignedLong(text.substring(ID_PREFIX.length()), 16);
        }
        if (users.apiKeys().key(text).filter(key -> key.terms().scopes().contains(Users.Scope.INDEX)).isEmpty()) {
            throw TradingCode.INVALID_SETTING.error("Each of the source_keys must be the API key of a feeder, first or any.");
        }
        return keyId(text);
    }
}
