package io.bourse.gateway.business.sheets;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cell of the header.
 *
 * @param words those outside of brackets, in small letters without accents
 * @param unit  what it has in brackets or as a currency sign, in capitals; empty for nothing
 */
public record Heading(int index, String text, List<String> words, String unit) {
    private static final Pattern UNIT = Pattern.compile("[(\\[][^)\\]]*[)\\]]|[\\p{Sc}%]");

    static Heading of(final int index, final String text) {
        final String plain = Normalizer.normalize(text, Normalizer.Form.NFKD).replaceAll("[\\p{M}\\p{Cf}]", "");
        final String unit = UNIT.matcher(plain).results().map(each -> each.group().replaceAll("[()\\[\\]]", "").strip())
            .collect(Collectors.joining(" ")).toUpperCase(Locale.ROOT).replaceFirst("^IN ", "");
        final List<String> words = Stream.of(UNIT.matcher(plain).replaceAll(" ").split("[^\\p{L}0-9]+|(?<=[a-z])(?=[A-Z])"))
            .filter(word -> !word.isEmpty()).map(word -> word.toLowerCase(Locale.ROOT)).toList();
        return new Heading(index, text.isEmpty() ? "#" + (index + 1) : text, words, currencyOf(unit));
    }

    /** The code of a currency sign. Any other text stays as it is. */
    public static String currencyOf(final String sign) {
        return switch (sign) {
            case "€", "EURO" -> "EUR";
            case "$" -> "USD";
            case "£" -> "GBP";
            default -> sign;
        };
    }

    /** Its words as one. */
    public String name() {
        return String.join("", words);
    }

    /** Whether its name suggests an id, a time or a way to reach somebody, which are no money although they have digits. */
    public boolean isLabel() {
        return !words.isEmpty() && words.getLast()
            .matches("(row|user|member|account|wallet|u|uu)?id|no|nr|number|index|row|line|at|on|date|time|timestamp|" +
                "(created|updated|modified)(at)?|year|phone|zip|level|version|decimals|precision");
    }

    String nameWithUnit() {
        return name() + unit.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}0-9]", "");
    }

    /** Whether an option means it, by its text or by its position such as {@code #3}. */
    boolean isCalled(final String given) {
        return given.strip().equals("#" + (index + 1)) || of(index, given).nameWithUnit().equals(nameWithUnit());
    }
}
