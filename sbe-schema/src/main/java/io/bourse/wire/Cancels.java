package io.bourse.wire;

import io.bourse.trading.CancelAllOrdersDecoder;
import io.bourse.trading.CancelOrderBatchDecoder;
import io.bourse.trading.CancelOrderDecoder;
import io.bourse.trading.CancelOrderListDecoder;
import io.bourse.trading.MassCancelDecoder;
import io.bourse.trading.MassQuoteDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rule for which requests count as cancels, and therefore go first: those that cancel orders, the countdown that stands for
 * one, and a mass quote without a quantity above zero. A gateway must know this before it spends time on a request, so the rule
 * reads the bytes of each protocol as they have arrived. An instance belongs to one thread.
 */
public final class Cancels {
    private static final Pattern FIX_TYPE = Pattern.compile("\u000135=([^\u0001]*)");
    /** A size that is not zero, or the window of a protection. */
    private static final Pattern FIX_QUOTING = Pattern.compile("\u0001((134|135|293|294)=[0.]*[^0.\u0001]|20001=)");
    /** A quantity that is not zero, or an escape that could hide its name. */
    private static final Pattern JSON_QUOTING = Pattern.compile("_quantity\"\\s*+:\\s*+(?!null|\"?0[0.]*+[\",}\\s])|\\\\");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MassQuoteDecoder massQuote = new MassQuoteDecoder();

    /** Applies the rule to a complete message of the binary protocol, whose header is at an offset. */
    public boolean includesBinary(final DirectBuffer message, final int offset) {
        return switch (header.wrap(message, offset).templateId()) {
            case CancelOrderDecoder.TEMPLATE_ID, CancelOrderBatchDecoder.TEMPLATE_ID, CancelOrderListDecoder.TEMPLATE_ID,
                MassCancelDecoder.TEMPLATE_ID, CancelAllOrdersDecoder.TEMPLATE_ID -> true;
            case MassQuoteDecoder.TEMPLATE_ID -> hasNoQuantity(massQuote.wrapAndApplyHeader(message, offset, header).quotes());
            default -> false;
        };
    }

    /** Applies the rule to the text of a FIX message. */
    public static boolean includesFix(final String message) {
        final Matcher type = FIX_TYPE.matcher(message);
        return type.find() && switch (type.group(1)) {
            case "F", "K", "q", "Z" -> true;
            case "i" -> !FIX_QUOTING.matcher(message).find();
            default -> false;
        };
    }

    /** Applies the rule to an HTTP request that needs the scope TRADE. */
    public static boolean includesHttp(final String method, final String path, final byte[] body) {
        if ("DELETE".equals(method) || path.endsWith("/cancel") || path.endsWith("/countdown") ||
            path.endsWith("/countdownCancelAll")) {
            return true;
        }
        return path.endsWith("/quotes") && !JSON_QUOTING.matcher(new String(body, StandardCharsets.ISO_8859_1)).find();
    }

    private static boolean hasNoQuantity(final MassQuoteDecoder.QuotesDecoder quotes) {
        while (quotes.hasNext()) {
            quotes.next();
            if (quotes.bidQuantity() > 0 || quotes.askQuantity() > 0) {
                return false;
            }
        }
        return true;
    }
}
