package io.bourse.gateway.api.rest;

import io.bourse.gateway.trading.reports.Frame;
import io.bourse.gateway.trading.reports.OrderTracker;
import io.bourse.gateway.trading.reports.Report;
import io.bourse.gateway.trading.reports.ReportParser;
import io.bourse.gateway.trading.reports.ReportReplay;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.trading.SessionCode;
import io.netty.channel.Channel;

import java.util.concurrent.CompletableFuture;

/** Sends the reports of a {@link ReportReplay} to a reader that resumes the stream {@code user}. */
final class MissedMessages implements ReportReplay.Receiver {
    /** After this many reports the replay waits until the client has taken them. */
    private static final int REPORTS_PER_WAIT = 256;

    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final ReportParser parser = new ReportParser();
    private final OrderTracker tracker = new OrderTracker(OrderTracker.ALL_OPEN, this::send);
    private final UserMessages messages;
    private final UserReader reader;
    private final ReportReplay.Range range;

    /** The write for which the next report waits; null for none. */
    private CompletableFuture<Void> written;

    MissedMessages(final UserMessages messages, final UserReader reader, final ReportReplay.Range range) {
        this.messages = messages;
        this.reader = reader;
        this.range = range;
    }

    /** Completes when the first report was found, and fails if it was not. */
    CompletableFuture<Void> begun() {
        return begun;
    }

    @Override
    public boolean hasRoom() {
        return written == null || written.isDone() && reader.session().channel().isWritable();
    }

    @Override
    public boolean onReport(final long number, final Frame frame, final int tailLength) {
        final Channel channel = reader.session().channel();
        begun.complete(null);
        tracker.onReport(parser.parse(frame.bytes(), frame.length(), tailLength));
        written = (number + 1) % REPORTS_PER_WAIT == 0 ? CompletableFuture.runAsync(channel::flush, channel.eventLoop()) : null;
        return number < range.lastNumber();
    }

    @Override
    public void onEnded(final SessionCode failure, final long oldestNumber) {
        if (failure == null) {
            tracker.onCommandEnd();
            reader.continueAt(range.lastNumber() + 1);
        } else if (begun.isDone()) {
            reader.fail((failure == SessionCode.TOO_SLOW ? "too slow" : failure.name()) + ": reconnect and resume again");
        } else if (failure == SessionCode.REPORTS_GONE) {
            begun.completeExceptionally(RequestCode.REPORTS_GONE.error("The report " + range.firstNumber() + " is no longer " +
                "retained; the oldest one is " + oldestNumber + ". Subscribe without next_report, and query your orders."));
        } else {
            begun.completeExceptionally(ServerCode.BUSY.error("No member delivers the earlier reports now. Try again."));
        }
    }

    private void send(final Report report) {
        messages.of(report).forEach(reader::send);
    }
}
