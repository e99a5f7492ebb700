package io.bourse.gateway.api.fix;

import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The standard fields that a request may have. Each is honoured or only describes something. All others are rejected, so that no
 * instruction is ignored. A test compares this table with the data dictionary and with docs/reference/fix-messages.md.
 */
record StandardFields(Set<Integer> honoured, Set<Integer> descriptive) {
    /** Higher tags are checked by {@link RequestFields#rejectUnknownFields}. */
    static final int FIRST_USER_DEFINED = 5_000;

    /** Accounts, parties, texts and the usual names of a security. */
    private static final StandardFields ANY =
        new StandardFields(Set.of(), Set.of(1, 22, 48, 58, 107, 167, 207, 354, 355, 453, 460, 461, 581, 660));

    /** The rest of the Instrument block. The Symbol alone selects the market. */
    private static final StandardFields SECURITY = ANY.describedBy(65, 106, 200, 201, 202, 206, 223, 224, 225, 226, 227, 228,
        231, 239, 240, 255, 348, 349, 350, 351, 454, 470, 471, 472, 541, 543, 667, 691, 762, 864, 873, 874, 875, 876, 947);

    private static final StandardFields ORDER = ANY
        .honouring(11, 18, 38, 40, 44, 54, 55, 59, 99, 110, 111, 126, 152, 211, 432, 836, 848)
        .describedBy(15, 21, 60, 75, 100, 229, 376, 526, 528, 582, 583);

    private static final Map<String, StandardFields> BY_TYPE = Map.ofEntries(
        Map.entry(MsgType.NEW_ORDER_SINGLE, ORDER),
        Map.entry(MsgType.ORDER_CANCEL_REPLACE_REQUEST, ORDER.honouring(37, 41).describedBy(66, 586)),
        Map.entry(MsgType.NEW_ORDER_LIST, ORDER.honouring(66, 68, 69, 73, 433, 893).describedBy(67, 390, 391, 394, 414, 415)),
        Map.entry(MsgType.ORDER_CANCEL_REQUEST, SECURITY.honouring(11, 37, 41, 54, 55)
            .describedBy(38, 60, 66, 152, 376, 468, 469, 516, 526, 583, 586, 711)),
        Map.entry(MsgType.ORDER_STATUS_REQUEST, SECURITY.honouring(11, 37, 790).describedBy(54, 55, 526, 583, 711)),
        Map.entry(MsgType.ORDER_MASS_CANCEL_REQUEST, SECURITY.honouring(11, 54, 55, 530).describedBy(60, 526)),
        Map.entry(MsgType.LIST_CANCEL_REQUEST, ANY.honouring(66).describedBy(60, 75, 229)),
        Map.entry(MsgType.LIST_STATUS_REQUEST, ANY.honouring(66)),
        Map.entry(MsgType.MASS_QUOTE, SECURITY.honouring(40, 55, 117, 132, 133, 134, 135, 293, 294, 295, 296, 302, 537)
            .describedBy(15, 60, 131, 299, 301, 304, 305, 307, 309, 311, 631, 893)),
        Map.entry(MsgType.QUOTE_CANCEL, SECURITY.honouring(55, 117, 295, 298).describedBy(711)),
        Map.entry(MsgType.QUOTE_STATUS_REQUEST, ANY.honouring(649).describedBy(55)),
        Map.entry(FuturesMessages.MARGIN_CHANGE_REQUEST, ANY.honouring(11, 55)),
        Map.entry(MsgType.MARKET_DATA_REQUEST, SECURITY.honouring(55, 146, 262, 263, 264, 265, 266, 267, 269).describedBy(711)),
        Map.entry(MsgType.SECURITY_LIST_REQUEST, ANY.honouring(55, 167, 263, 320, 559)),
        Map.entry(MsgType.SECURITY_STATUS_REQUEST, ANY.honouring(55, 263, 324)),
        Map.entry(MsgType.ORDER_MASS_STATUS_REQUEST, ANY.honouring(54, 55, 584, 585)),
        Map.entry(MsgType.TRADE_CAPTURE_REPORT_REQUEST, ANY.honouring(37, 55, 60, 75, 263, 568, 569, 580)),
        Map.entry(MsgType.REQUEST_FOR_POSITIONS, ANY.honouring(263, 710, 724).describedBy(60, 715)),
        Map.entry(MsgType.COLLATERAL_INQUIRY, ANY.honouring(909)));

    /** Throws a {@link RequestError} if a request has another field. The orders of a list are left to {@link #checkOrder}. */
    static void check(final Incoming request) {
        BY_TYPE.get(request.type()).checkAll(request);
    }

    /** The same for one new order, because a batch rejects its orders one by one. */
    static void checkOrder(final Fields order) {
        BY_TYPE.get(MsgType.NEW_ORDER_LIST).checkAll(order);
    }

    private void checkAll(final Fields fields) {
        fields.forEachTag(tag -> {
            if (!allows(tag)) {
                throw RequestCode.UNEXPECTED_FIELD.error("The field " + tag + " is not supported.");
            }
        });
        for (final int tag : fields.groupKeys()) {
            if (honoured.contains(tag) && tag != NoOrders.FIELD) {
                fields.getGroups(tag).forEach(this::checkAll);
            }
        }
    }

    private boolean allows(final int tag) {
        return tag >= FIRST_USER_DEFINED || honoured.contains(tag) || descriptive.contains(tag);
    }

    private StandardFields honouring(final Integer... tags) {
        return new StandardFields(union(honoured, tags), descriptive);
    }

    private StandardFields describedBy(final Integer... tags) {
        return new StandardFields(honoured, union(descriptive, tags));
    }

    private static Set<Integer> union(final Set<Integer> some, final Integer... more) {
        return Stream.concat(some.stream(), Stream.of(more)).collect(Collectors.toUnmodifiableSet());
    }
}
