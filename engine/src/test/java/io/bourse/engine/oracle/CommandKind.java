package io.bourse.engine.oracle;

import java.util.ArrayList;
import java.util.List;

/**
 * Every command of the engine with the names of its fields, in order. {@code #} marks fields of 32 bits and {@code ?} flags:
 * the rest has 64 bits.
 */
public enum CommandKind {
    LOGON("#gateway", "epoch"),
    MALFORMED(),
    NEW_ORDER("#instrument", "#side", "#type", "#tif", "price", "quantity", "amount", "stop", "#trailing", "display",
        "expires", "#stp", "session", "?cod", "id0", "id1", "id2", "id3", "minimum", "#pegOffset", "#pricing"),
    NEW_ORDER_LIST(fieldsOfList()),
    CANCEL_ORDER_LIST("list"),
    MASS_QUOTE("session", "#set", "bid1", "bidLots1", "ask1", "askLots1", "#instrument1",
        "bid2", "bidLots2", "ask2", "askLots2", "#instrument2", "bid3", "bidLots3", "ask3", "askLots3", "#instrument3"),
    RESET_PROTECTION("window", "lots", "#fills", "#set", "net"),
    CANCEL("order", "id0", "id1", "id2", "id3"),
    CANCEL_UNFILLED("order", "id0", "id1", "id2", "id3"),
    CANCEL_ALL("#instrument", "#side", "session"),
    AMEND("order", "id0", "id1", "id2", "id3", "price", "quantity"),
    AMEND_AND_RENAME("order", "id0", "id1", "id2", "id3", "price", "quantity", "new0", "new1", "new2", "new3"),
    REPLACE("#instrument", "#side", "#type", "#tif", "price", "quantity", "amount", "stop", "#trailing", "display",
        "expires", "#stp", "session", "?cod", "id0", "id1", "id2", "id3", "minimum", "#pegOffset", "#pricing",
        "original", "original0", "original1", "original2", "original3", "#mode"),
    OPEN_SESSION("#session"),
    END_SESSION("session"),
    GATEWAY_CLOSED("#gateway"),
    DEAD_MAN_TIMER("timeout"),
    BLOCK_ACCOUNT("account", "#blocked"),
    BLOCK_SESSION("account", "session", "#blocked"),
    ACCOUNT_SETTINGS("account", "group", "#tier", "#maxOrders", "maxNotional"),
    FEE_RATES("#instrument", "#tier", "#maker", "#taker"),
    TRANSFER("to", "#asset", "amount", "high", "low"),
    TIMER(),
    DEPOSIT("#asset", "amount", "high", "low"),
    PLAY_MONEY("#asset", "amount", "high", "low"),
    DECLARE_KIND("#kind"),
    WITHDRAW("#asset", "amount", "high", "low", "?settle"),
    FINISH_WITHDRAWAL("withdrawal", "#outcome"),
    CREATE_ACCOUNT("high", "low", "master"),
    FEE_ASSET("#inQuote"),
    DEFAULT_PREVENTION("#mode"),
    USE_NONCE("nonce", "timestamp"),
    DEFINE_ASSET("symbol0", "symbol1", "#decimals"),
    DEFINE_INSTRUMENT("symbol0", "symbol1", "tick", "lot", "min", "max", "maxPrice", "minNotional", "maxNotional",
        "#base", "#quote", "#maker", "#taker", "#range", "#band", "#bandMode", "reference", "#state", "#window"),
    CHANGE_INSTRUMENT("#instrument", "effective", "price-step", "quantity-step", "min", "max", "min-notional", "max-notional",
        "maker", "taker", "range", "band", "band-mode", "window", "interruption"),
    CHANGE_MAX_PRICE("#instrument", "max-price", "price-step", "quantity-step", "min", "max", "min-notional", "max-notional",
        "maker", "taker", "range", "band", "band-mode", "window", "interruption"),
    REFERENCE_PRICE("#instrument", "price"),
    INSTRUMENT_STATE("#instrument", "#state"),
    REMOVE_ASSET("#asset"),
    REMOVE_INSTRUMENT("#instrument"),
    SET_LIMIT("#limit", "#value"),
    STORAGE("#member", "#members", "?low"),
    RULES("#level"),
    /** Any command with a deadline. If it is not late, it counts as malformed. */
    WITH_DEADLINE("deadline", "id0", "id1", "id2", "id3", "?order");

    static final CommandKind[] VALUES = values();

    private final String[] names;
    private final char[] widths;

    CommandKind(final String... fields) {
        names = new String[fields.length];
        widths = new char[fields.length];
        for (int i = 0; i < fields.length; i++) {
            final char first = fields[i].charAt(0);
            final boolean marked = first == '#' || first == '?';
            widths[i] = marked ? first : ' ';
            names[i] = marked ? fields[i].substring(1) : fields[i];
        }
    }

    /** As in the schema: the fields of three orders, those that they share, and the type of the list. */
    private static String[] fieldsOfList() {
        final List<String> fields = new ArrayList<>(List.of("list0", "list1", "list2", "list3"));
        for (final String order : List.of("first", "second", "third")) {
            for (final String field : List.of("id0", "id1", "id2", "id3", "price", "quantity", "stop", "display", "expires")) {
                fields.add(order + "." + field);
            }
            for (final String field : List.of("trailing", "side", "type", "tif", "stp")) {
                fields.add("#" + order + "." + field);
            }
        }
        fields.addAll(List.of("amount", "session", "#instrument", "#listType", "?cod"));
        return fields.toArray(String[]::new);
    }

    /** Fields without the header. */
    public int fieldCount() {
        return names.length;
    }

    String fieldName(final int index) {
        return names[index];
    }

    /** Truncates a value to the width of the field. */
    long fit(final int index, final long value) {
        return widths[index] == '#' ? (int) value : widths[index] == '?' ? value & 1 : value;
    }
}
