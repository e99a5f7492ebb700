package io.bourse.gateway.api.fix;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrderList;
import io.bourse.client.cluster.Protections;
import io.bourse.client.cluster.QuoteRequests;
import io.bourse.client.trading.TradingClient;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.orders.QuoteForm;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.OrderListType;
import io.bourse.schema.Side;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.field.BidPx;
import quickfix.field.BidSize;
import quickfix.field.DefBidSize;
import quickfix.field.DefOfferSize;
import quickfix.field.LastFragment;
import quickfix.field.ListExecInst;
import quickfix.field.ListExecInstType;
import quickfix.field.ListID;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.NoQuoteEntries;
import quickfix.field.NoQuoteSets;
import quickfix.field.NoRelatedSym;
import quickfix.field.OfferPx;
import quickfix.field.OfferSize;
import quickfix.field.OrdType;
import quickfix.field.QuoteCancelType;
import quickfix.field.QuoteSetID;
import quickfix.field.QuoteType;
import quickfix.field.SessionRejectReason;
import quickfix.field.Symbol;
import quickfix.field.TotNoOrders;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads the fields of requests in the units of the exchange. Methods throw a {@link RequestError} for an invalid value. */
final class RequestFields {
    /** User-defined fields of a MassQuote, because FIX 4.4 has none for the protection of market makers. */
    static final int WINDOW_MS = 20_001;
    static final int MAX_LOTS = 20_002;
    static final int MAX_FILLS = 20_003;
    static final int MAX_NET_LOTS = 20_008;

    private static final Set<Integer> PROTECTION = Set.of(WINDOW_MS, MAX_LOTS, MAX_FILLS, MAX_NET_LOTS);
    private static final Set<Integer> OF_ORDER = FixFlags.tagsAnd(OrderTerms.PREVENTION_MODE);
    private static final int LIST_WEIGHT = 20;
    private static final int DIGITS_MAX = 18;
    private static final LocalDateTime FIRST_TIME = Responses.time(0);
    private static final LocalDateTime LAST_TIME = Responses.time(Long.MAX_VALUE);

    private final Catalogue catalogue;

    RequestFields(final Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    /** Causes a Reject for a user-defined field that would be ignored. QuickFIX/J can only accept all of them or none. */
    static void rejectUnknownFields(final Incoming message) {
        final String type = message.type();
        rejectUnknownFields(message, RequestNumber.isNumbered(type), switch (type) {
            case MsgType.MASS_QUOTE -> PROTECTION;
            case FuturesMessages.MARGIN_CHANGE_REQUEST -> Set.of(FuturesField.MARGIN_ACTION.tag(),
                FuturesField.MARGIN_VALUE.tag());
            case MsgType.NEW_ORDER_SINGLE -> OF_ORDER;
            case MsgType.NEW_ORDER_LIST, MsgType.ORDER_CANCEL_REPLACE_REQUEST ->
                Set.of(OrderTerms.PREVENTION_MODE);
            default -> Set.of();
        });
    }

    private static void rejectUnknownFields(final Fields fields, final boolean isRequest, final Set<Integer> known) {
        fields.forEachTag(tag -> {
            if (tag >= StandardFields.FIRST_USER_DEFINED && !known.contains(tag) && !(isRequest && tag == Deadlines.DEADLINE)) {
                throw new FieldException(SessionRejectReason.INVALID_TAG_NUMBER, tag);
            }
        });
        for (final int tag : fields.groupKeys()) {
            for (final Fields entry : fields.getGroups(tag)) {
                rejectUnknownFields(entry, isRequest, tag == NoOrders.FIELD ? OF_ORDER : Set.of());
            }
        }
    }

    /** A field that must have one of these values; the first one if it is missing. */
    static String choice(final Fields fields, final int tag, final String... values) {
        final String value = fields.getOptionalString(tag).orElse(values[0]);
        if (!List.of(values).contains(value)) {
            throw TradingCode.INVALID_SETTING.error("The field " + tag + " must be " + String.join(" or ", values) + ".");
        }
        return value;
    }

    /** How many requests a message counts as: one for each order or quote, and more for each list or book. */
    static int weight(final Incoming message) {
        if (Queries.TYPES.contains(message.type()) || MsgType.QUOTE_CANCEL.equals(message.type())) {
            return LIST_WEIGHT * Math.max(1, message.getGroupCount(NoRelatedSym.FIELD));
        }
        int count = message.getGroupCount(NoOrders.FIELD);
        for (final Fields set : message.getGroups(NoQuoteSets.FIELD)) {
            count += set.getGroupCount(NoQuoteEntries.FIELD);
        }
        return Math.max(1, count);
    }

    OrderForm order(final Fields order) throws FieldNotFound {
        return OrderTerms.read(order, instrument(order));
    }

    /** A number of FIX, which may begin or end with its point, as the other protocols write it. */
    static String decimal(final Fields fields, final int tag) throws FieldNotFound {
        return decimal(fields.getString(tag));
    }

    private static String decimal(final String text) {
        final String begun = text.startsWith(".") ? "0" + text : text;
        return text.endsWith(".") ? begun + "0" : begun;
    }

    static LocalDate date(final Fields fields, final int tag) throws FieldNotFound {
        try {
            return LocalDate.parse(fields.getString(tag), DateTimeFormatter.BASIC_ISO_DATE);
        } catch (final DateTimeParseException wrong) {
            throw RequestCode.BAD_NUMBER.error("The field " + tag + " must be a date such as 20261231.");
        }
    }

    /** A time in UTC as ns since the epoch, limited to the range of these. */
    static long timeNs(final LocalDateTime time) {
        if (time.isBefore(FIRST_TIME)) {
            return 0;
        }
        return time.isAfter(LAST_TIME) ? Long.MAX_VALUE : ChronoUnit.NANOS.between(FIRST_TIME, time);
    }

    /** The orders of a NewOrderList. A mode of self-trade prevention before them applies to those that have none. */
    static List<Fields> orders(final Incoming list) throws FieldNotFound {
        choice(list, ListExecInstType.FIELD, "1");
        choice(list, LastFragment.FIELD, "Y");
        final List<Fields> orders = list.getGroups(NoOrders.FIELD);
        if (orders.isEmpty() || orders.size() > TradingClient.BATCH_MAX || orders.size() != list.getInt(TotNoOrders.FIELD)) {
            throw invalidList("NoOrders (73) must be 1 to " + TradingClient.BATCH_MAX + " and equal to TotNoOrders (68).");
        }
        for (final Fields order : orders) {
            if (list.isSetField(OrderTerms.PREVENTION_MODE) && !order.isSetField(OrderTerms.PREVENTION_MODE)) {
                order.setString(OrderTerms.PREVENTION_MODE, list.getString(OrderTerms.PREVENTION_MODE));
            }
        }
        return orders;
    }

    /** A NewOrderList whose orders depend on each other. */
    NewOrderList list(final Incoming list) throws FieldNotFound {
        final String name = list.getString(ListExecInst.FIELD);
        if (!name.matches("OCO|OTO|OTOCO")) {
            throw invalidList("ListExecInst (69) must be OCO, OTO or OTOCO.");
        }
        final OrderListType type = OrderListType.valueOf(name);
        final List<Fields> orders = orders(list);
        if (orders.size() != (type == OrderListType.OTOCO ? 3 : 2)) {
            throw invalidList("NoOrders (73) must be 2 for OCO and OTO, and 3 for OTOCO.");
        }
        final int instrumentId = instrument(orders.getFirst()).instrumentId();
        final List<ClusterRequests.ListedOrder> listed = new ArrayList<>();
        for (final Fields order : orders) {
            if (instrument(order).instrumentId() != instrumentId) {
                throw invalidList("All orders must have the same Symbol (55).");
            }
            listed.add(order(order).listed());
            if (listed.getLast().order().cancelOnDisconnect() != listed.getFirst().order().cancelOnDisconnect()) {
                throw invalidList("All orders or none must have the ExecInst (18) Q.");
            }
        }
        return new NewOrderList(instrumentId, type, listId(list), listed);
    }

    static String listId(final Incoming message) throws FieldNotFound {
        OrderForm.checkClientOrderId(message.getString(ListID.FIELD));
        return message.getString(ListID.FIELD);
    }

    private static RequestError invalidList(final String text) {
        return TradingCode.INVALID_ORDER_LIST.error(text);
    }

    static int quoteSetId(final Incoming massQuote) {
        return (int) number(quoteSet(massQuote), QuoteSetID.FIELD, Integer.MAX_VALUE);
    }

    /** The limits that a MassQuote sets; null if it has quotes instead. */
    static Protections.Limits protection(final Incoming massQuote) {
        if (PROTECTION.stream().noneMatch(massQuote::isSetField)) {
            return null;
        }
        if (quoteSet(massQuote).getGroups(NoQuoteEntries.FIELD).stream()
            .anyMatch(entry -> Stream.of(Symbol.FIELD, BidPx.FIELD, OfferPx.FIELD).anyMatch(entry::isSetField))) {
            throw RequestCode.UNEXPECTED_FIELD.error("A MassQuote that sets the protection must have no Symbol (55) or price.");
        }
        return new Protections.Limits(TimeUnit.MILLISECONDS.toNanos(number(massQuote, WINDOW_MS, Integer.MAX_VALUE)),
            number(massQuote, MAX_LOTS, Long.MAX_VALUE), (int) number(massQuote, MAX_FILLS, Integer.MAX_VALUE),
            number(massQuote, MAX_NET_LOTS, Long.MAX_VALUE));
    }

    QuoteForm quotes(final Incoming massQuote) throws FieldNotFound {
        final List<Fields> entries = quoteSet(massQuote).getGroups(NoQuoteEntries.FIELD);
        if (entries.isEmpty() || entries.size() > QuoteRequests.QUOTES_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("NoQuoteEntries (295) must be 1 to " + QuoteRequests.QUOTES_MAX + ".");
        }
        choice(massQuote, QuoteType.FIELD, "1");
        final QuoteForm quotes = new QuoteForm();
        for (final Fields entry : entries) {
            final Instrument instrument = instrument(entry);
            choice(entry, OrdType.FIELD, "2");
            massQuote.getOptionalString(DefBidSize.FIELD).ifPresent(size -> setDefault(entry, BidPx.FIELD, BidSize.FIELD, size));
            massQuote.getOptionalString(DefOfferSize.FIELD)
                .ifPresent(size -> setDefault(entry, OfferPx.FIELD, OfferSize.FIELD, size));
            quotes.add(instrument, side(entry, BidPx.FIELD, BidSize.FIELD), side(entry, OfferPx.FIELD, OfferSize.FIELD));
        }
        return quotes;
    }

    private static void setDefault(final Fields entry, final int priceTag, final int quantityTag, final String quantity) {
        if (entry.isSetField(priceTag) && !entry.isSetField(quantityTag)) {
            entry.setString(quantityTag, quantity);
        }
    }

    static boolean cancelsAllQuotes(final Incoming quoteCancel) {
        return "4".equals(choice(quoteCancel, QuoteCancelType.FIELD, "4", "1"));
    }

    /** The instruments of a QuoteCancel; empty for all. */
    Set<Integer> quotedInstruments(final Incoming quoteCancel) throws FieldNotFound {
        final Set<Integer> instrumentIds = new HashSet<>();
        if (!cancelsAllQuotes(quoteCancel)) {
            for (final Fields entry : quoteCancel.getGroups(NoQuoteEntries.FIELD)) {
                instrumentIds.add(instrument(entry).instrumentId());
            }
            if (instrumentIds.isEmpty()) {
                throw new FieldNotFound(Symbol.FIELD);
            }
        }
        return instrumentIds;
    }

    private static QuoteForm.Texts side(final Fields entry, final int priceTag, final int quantityTag) {
        return new QuoteForm.Texts(entry.getOptionalString(priceTag).map(RequestFields::decimal),
            entry.getOptionalString(quantityTag).map(RequestFields::decimal));
    }

    private static Fields quoteSet(final Incoming massQuote) {
        if (massQuote.getGroupCount(NoQuoteSets.FIELD) != 1) {
            throw RequestCode.OUT_OF_RANGE.error("NoQuoteSets (296) must be 1.");
        }
        return massQuote.getGroups(NoQuoteSets.FIELD).getFirst();
    }

    /** A whole number; 0 if the field is missing. */
    static long number(final Fields fields, final int tag, final long max) {
        final long number = wholeNumber(fields.getOptionalString(tag).orElse("0"));
        if (number < 0 || number > max) {
            throw RequestCode.OUT_OF_RANGE.error("The field " + tag + " is not a whole number, or is too large.");
        }
        return number;
    }

    /** The value of 1 to 18 digits; -1 for any other text. */
    static long wholeNumber(final String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return -1;
            }
        }
        return text.isEmpty() || text.length() > DIGITS_MAX ? -1 : Long.parseLong(text);
    }

    Instrument instrument(final Fields message) throws FieldNotFound {
        return catalogue.find(message.getString(Symbol.FIELD)).orElseThrow(
            () -> catalogue.unknown(TradingCode.UNKNOWN_SYMBOL, "There is no such market."));
    }

    static Side side(final Fields message) throws FieldNotFound {
        return switch (message.getChar(quickfix.field.Side.FIELD)) {
            case quickfix.field.Side.BUY -> Side.BUY;
            case quickfix.field.Side.SELL -> Side.SELL;
            default -> throw TradingCode.INVALID_SIDE.error("Side (54) must be 1 or 2.");
        };
    }
}
