package io.bourse.load;

import io.bourse.client.orderflow.OrderFlow;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Hashes the canonical text of reports, which has one line for each, ordered by message and then by kind of report. */
public final class CanonicalText implements BookReports {
    private final MessageDigest digest = OrderFlow.newSha256();
    private final List<StringBuilder> linesByKind = Stream.generate(StringBuilder::new).limit(Kind.values().length).toList();
    private long sequence = -1;
    private long reports;
    private boolean isFirstLine = true;

    @Override
    public void onReport(
        final Kind kind, final long at, final int side, final long orderId, final long takerId, final long priceTicks,
        final long quantityLots) {
        if (at != sequence) {
            flush();
            sequence = at;
        }
        reports++;
        final String id = Long.toUnsignedString(orderId);
        linesByKind.get(kind.ordinal()).append("\n" + kind.ordinal() + "," + at + ",").append(switch (kind) {
            case ORDER_ACK, MODIFY_ACK -> side + "," + id + "," + priceTicks + "," + quantityLots;
            case TRADE -> priceTicks + "," + quantityLots + "," + id + "," + Long.toUnsignedString(takerId);
            case CANCEL_ACK -> side + "," + id + "," + priceTicks;
            case CANCEL_REJECT, MODIFY_REJECT -> id;
        });
    }

    public long reports() {
        return reports;
    }

    /** Ends the text, and returns its SHA-256 in lower-case hex. */
    public String finish() {
        flush();
        return HexFormat.of().formatHex(digest.digest());
    }

    private void flush() {
        for (final StringBuilder lines : linesByKind) {
            if (!lines.isEmpty()) {
                digest.update(lines.substring(isFirstLine ? 1 : 0).getBytes(StandardCharsets.US_ASCII));
                isFirstLine = false;
                lines.setLength(0);
            }
        }
    }
}
