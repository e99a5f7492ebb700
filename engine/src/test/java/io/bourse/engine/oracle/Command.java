package io.bourse.engine.oracle;

/**
 * A command as data, the only input shared by engine and oracle. {@link CommandKind} defines the field order. NEW_ORDER and
 * REPLACE begin with the same order fields. {@code session} is the client session, or 0 for none, and {@code request} is the
 * request number within it.
 */
public record Command(CommandKind kind, long timestampNs, long accountId, long[] fields, int session, long request) {
    static final int INSTRUMENT = 0;
    static final int SIDE = 1;
    static final int TYPE = 2;
    static final int TIME_IN_FORCE = 3;
    static final int PRICE = 4;
    static final int QUANTITY = 5;
    static final int AMOUNT = 6;
    static final int STOP = 7;
    static final int TRAILING = 8;
    static final int DISPLAY = 9;
    static final int EXPIRES = 10;
    static final int PREVENTION = 11;
    static final int SESSION = 12;
    static final int ON_DISCONNECT = 13;
    /** In that field: the order has no session, and may be a retry. */
    static final int MAY_BE_RETRY = 2;
    static final int ID = 14;
    static final int MINIMUM = 18;
    static final int PEG_OFFSET = 19;
    static final int PRICING = 20;
    static final int ORDER_FIELDS = 21;
    static final int ORIGINAL = 21;
    static final int MODE = 26;
    /** Index of the mode that a CREATE_ACCOUNT from the log of a production exchange also sets. */
    static final int FIRST_PREVENTION = 3;
    /** Index of the new client order id in an AMEND_AND_RENAME. */
    static final int NEW_ID = 7;
    /** Index of the first rule in a CHANGE_INSTRUMENT. */
    static final int RULES = 2;
    /** Index of the first order in a NEW_ORDER_LIST. */
    static final int LIST_ORDERS = 4;
    static final int LIST_ORDER_FIELDS = 14;
    static final int LIST_AMOUNT = 46;
    static final int LIST_SESSION = 47;
    static final int LIST_INSTRUMENT = 48;
    static final int LIST_TYPE = 49;
    static final int LIST_ON_DISCONNECT = 50;
    /** Index of the first quote in a MASS_QUOTE. A command may have more quotes than its kind declares. */
    public static final int QUOTES = 2;
    public static final int QUOTE_FIELDS = 5;
    static final int QUOTE_SESSION = 0;
    static final int QUOTE_SET = 1;
    private static final int[] LISTED =
        {ID, ID + 1, ID + 2, ID + 3, PRICE, QUANTITY, STOP, DISPLAY, EXPIRES, TRAILING, SIDE, TYPE, TIME_IN_FORCE, PREVENTION};

    /** Creates a command without a client session. */
    public Command(final CommandKind kind, final long timestampNs, final long accountId, final long[] fields) {
        this(kind, timestampNs, accountId, fields, 0, 0);
    }

    /** Session commands use either of two gateways. All other commands use the first. */
    int gatewayId() {
        return (kind == CommandKind.OPEN_SESSION || kind == CommandKind.END_SESSION) && (timestampNs & 1) == 1
            ? EngineDriver.OTHER_GATEWAY_ID : EngineDriver.GATEWAY_ID;
    }

    /** Returns one order of a NEW_ORDER_LIST as a NEW_ORDER. */
    Command order(final int index) {
        final long[] order = new long[ORDER_FIELDS];
        for (int i = 0; i < LISTED.length; i++) {
            order[LISTED[i]] = fields[LIST_ORDERS + index * LIST_ORDER_FIELDS + i];
        }
        order[INSTRUMENT] = fields[LIST_INSTRUMENT];
        order[AMOUNT] = index == 0 ? fields[LIST_AMOUNT] : 0;
        order[SESSION] = fields[LIST_SESSION];
        order[ON_DISCONNECT] = fields[LIST_ON_DISCONNECT];
        return new Command(CommandKind.NEW_ORDER, timestampNs, accountId, order, session, request);
    }

    /** Copies an order into a list. Shared fields are taken from the first order. */
    static void setOrder(final long[] list, final int index, final long[] order) {
        for (int i = 0; i < LISTED.length; i++) {
            list[LIST_ORDERS + index * LIST_ORDER_FIELDS + i] = order[LISTED[i]];
        }
        if (index == 0) {
            list[LIST_INSTRUMENT] = order[INSTRUMENT];
            list[LIST_AMOUNT] = order[AMOUNT];
            list[LIST_SESSION] = order[SESSION];
            list[LIST_ON_DISCONNECT] = order[ON_DISCONNECT];
        }
    }

    long field(final int index) {
        return fields[index];
    }

    int intField(final int index) {
        return (int) fields[index];
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        text.append(kind).append(" at=").append(timestampNs).append(" account=").append(accountId);
        if (session != 0) {
            text.append(" via=").append(session).append('#').append(request);
        }
        for (int i = 0; i < Math.min(fields.length, kind.fieldCount()); i++) {
            if (fields[i] != 0) {
                text.append(' ').append(kind.fieldName(i)).append('=').append(fields[i]);
            }
        }
        return text.toString();
    }

    /** Whether it can reach the engine under the rules of a level. The service drops what an earlier release did not know. */
    boolean existsAt(final int level) {
        return switch (kind) {
            case PLAY_MONEY, DECLARE_KIND, REMOVE_ASSET, REMOVE_INSTRUMENT, SET_LIMIT, CHANGE_MAX_PRICE, AMEND_AND_RENAME ->
                level >= 9;
            case DEFAULT_PREVENTION -> level >= 10;
            case RESET_PROTECTION -> level >= 12 || field(4) == 0;
            default -> true;
        };
    }

    /** A field of an order as far as it is its content, which the mark of a retry is not. */
    long content(final int index) {
        return index == ON_DISCONNECT && field(index) == MAY_BE_RETRY ? 0 : field(index);
    }
}
