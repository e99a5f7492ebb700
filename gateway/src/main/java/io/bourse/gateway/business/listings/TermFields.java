package io.bourse.gateway.business.listings;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.ControlledPerpetual;
import io.bourse.client.perpetual.PerpetualSafeguards;
import io.bourse.client.perpetual.PerpetualTerm;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The terms of a perpetual as fields of requests and responses. */
public final class TermFields {
    private static final String BRACKETS = "brackets";
    private static final String WEIGHTS = "source_weights";
    private static final String BRACKET = "[0-9]+(\\.[0-9]+)?:[0-9]{1,3}:[0-9]{1,6}";

    private TermFields() {
    }

    public static Field[] with(final Field... others) {
        final Stream<Field> terms = Stream.of(PerpetualTerm.values()).map(it -> isAmount(it) || isQuantity(it) ?
            Field.decimal(it.field()) : Field.integer(it.field()));
        return Stream.of(Stream.of(others), Stream.of(Field.text(BRACKETS), Field.text(WEIGHTS)), terms, SafeguardFields.fields())
            .flatMap(it -> it).toArray(Field[]::new);
    }

    public static Map<String, String> texts(final Instrument instrument, final ControlledPerpetual it) {
        return texts(instrument, it.market().terms(), it.controls().safeguards());
    }

    public static Map<String, String> texts(
        final Instrument instrument, final PerpetualTerms terms, final PerpetualSafeguards safeguards) {
        final Map<String, String> texts = new LinkedHashMap<>();
        texts.put(BRACKETS, terms.brackets().stream().map(it -> instrument.quoteText(it.floor()) + ':' + it.leverageMax() + ':' +
            it.maintenancePpm()).collect(Collectors.joining(",")));
        texts.put(WEIGHTS, terms.weights().stream().map(String::valueOf).collect(Collectors.joining(",")).replaceAll("(,0)+$",
            ""));
        for (final PerpetualTerm term : PerpetualTerm.values()) {
            final long value = terms.values().get(term);
            texts.put(term.field(), isAmount(term) ? instrument.quoteText(value) : isQuantity(term) ?
                instrument.quantityText(value) : Long.toString(value));
        }
        texts.putAll(SafeguardFields.texts(instrument, safeguards));
        return texts;
    }

    /** The terms with the changes that a request names. The members check their ranges. */
    public static PerpetualTerms read(final Parameters parameters, final Instrument instrument, final PerpetualTerms present) {
        final Map<PerpetualTerm, Long> values = new EnumMap<>(present.values());
        values.replaceAll((term, otherwise) -> value(parameters, instrument, term, otherwise));
        return new PerpetualTerms(values, weights(parameters, present.weights()), brackets(parameters, instrument,
            present.brackets()));
    }

    static long value(final Parameters parameters, final Instrument instrument, final PerpetualTerm term, final long otherwise) {
        if (isAmount(term)) {
            return ListingFields.steps(parameters, term.field(), instrument.quote(), 1, otherwise);
        }
        return isQuantity(term) ? ListingFields.steps(parameters, term.field(), instrument.base(), instrument.lotBaseUnits(),
            otherwise) : parameters.number(term.field(), otherwise);
    }

    public static List<Integer> weights(final Parameters parameters, final List<Integer> otherwise) {
        if (parameters.text(WEIGHTS) == null) {
            return otherwise;
        }
        final String text = parameters.text(WEIGHTS).replace(" ", "");
        if (!text.matches("[0-9]{1,4}(,[0-9]{1,4}){0,7}")) {
            throw TradingCode.INVALID_SETTING.error("The source_weights must be up to 8 whole numbers, separated by commas.");
        }
        return Stream.of(text.split(",")).map(Integer::valueOf).toList();
    }

    public static List<PerpetualTerms.Bracket> brackets(
        final Parameters parameters, final Instrument instrument, final List<PerpetualTerms.Bracket> otherwise) {
        if (parameters.text(BRACKETS) == null) {
            return otherwise;
        }
        final String text = parameters.text(BRACKETS).replace(" ", "");
        if (!text.matches(BRACKET + "(," + BRACKET + "){0,15}")) {
            throw TradingCode.INVALID_BRACKETS.error(
                "Write up to 16 brackets as floor:leverage:maintenance_ppm, such as 0:20:25000,50000:10:50000.");
        }
        try {
            return Stream.of(text.split(",")).map(it -> it.split(":")).map(it -> new PerpetualTerms.Bracket(
                instrument.quote().parseAmount(it[0]), Integer.parseInt(it[1]), Integer.parseInt(it[2]))).toList();
        } catch (final NumberFormatException wrong) {
            throw TradingCode.INVALID_BRACKETS.error("A floor is not possible: " + wrong.getMessage() + ".");
        }
    }

    private static boolean isAmount(final PerpetualTerm term) {
        return term == PerpetualTerm.MAX_POSITION_NOTIONAL || term == PerpetualTerm.IMPACT_NOTIONAL;
    }

    private static boolean isQuantity(final PerpetualTerm term) {
        return switch (term) {
            case MAX_OPEN_INTEREST, FUND_MAX_QUANTITY, FUND_SALE_MAX_QUANTITY, FUND_SALE_ALL_QUANTITY -> true;
            default -> false;
        };
    }
}
