package io.bourse.benchmarks.failover;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import io.bourse.load.FixText;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;
import io.bourse.schema.CloseReason;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static io.bourse.load.FixText.field;

/**
 * A market maker with FIX and no grace period. When its connection ends, it logs on at the next gateway with new sequence
 * numbers, and repeats the quotes that have no response.
 */
final class FixMaker extends SteadyClient {
    private static final int BUFFER_LENGTH = 64 * 1024;
    /** A gateway stops reading at 1,000 unanswered requests. */
    private static final int PENDING_MAX = 500;
    private static final long RECONNECT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final String QUOTE_SET = "296=1|302=" + Quote.SET_ID + "|304=1|295=1|299=1|";

    private enum State { LOGGING_ON, QUOTING, ENDED }

    private final Map<String, Long> dueNsByQuoteId = new LinkedHashMap<>();
    private final byte[] buffer = new byte[BUFFER_LENGTH];
    private final FixText fix = new FixText();
    private final List<String> gateways;
    private final RestClient user;
    private final Quote quote;
    private Socket socket;
    private State state;
    private int msgSeqNum;
    private long quoteCount;
    private long lastExecId;

    FixMaker(
        final List<String> gateways, final RestClient user, final Quote quote, final int perSecond,
        final LoadGenerator.Observer observer) {
        super(perSecond, observer);
        this.gateways = gateways;
        this.user = user;
        this.quote = quote;
    }

    @Override
    void run() {
        for (int attempt = 0; !isClosed(); attempt++) {
            final URI gateway = URI.create("fix://" + gateways.get(attempt % gateways.size()));
            try (Socket opened = new Socket(gateway.getHost(), gateway.getPort())) {
                socket = opened;
                socket.setTcpNoDelay(true);
                trade();
            } catch (final IOException gatewayIsGone) {
                LockSupport.parkNanos(RECONNECT_PAUSE_NS);
            }
        }
    }

    private void trade() throws IOException {
        msgSeqNum = 0;
        state = State.LOGGING_ON;
        send('A', FixText.logonFields(user));
        String text = "";
        while (state != State.ENDED && !isClosed()) {
            while (state == State.QUOTING && waitNs() == 0 && dueNsByQuoteId.size() < PENDING_MAX) {
                quoteCount++;
                dueNsByQuoteId.put("q" + quoteCount, takeDueNs());
                sendQuote("q" + quoteCount);
            }
            text += receive();
            final List<String> messages = new ArrayList<>();
            final int length = FixText.split(text, messages::add);
            text = text.substring(length);
            for (final String message : messages) {
                onMessage(message);
            }
        }
    }

    private String receive() throws IOException {
        socket.setSoTimeout((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs())));
        try {
            final int length = socket.getInputStream().read(buffer);
            if (length < 0) {
                throw new IOException("the gateway has closed the connection");
            }
            return new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
        } catch (final SocketTimeoutException quoteIsDue) {
            return "";
        }
    }

    private void onMessage(final String message) throws IOException {
        switch (field(message, "35")) {
            case "A" -> onLogon();
            case "1" -> send('0', "112=" + field(message, "112") + "|");
            case "5" -> {
                state = State.ENDED;
                send('5', "");
            }
            case "b" -> onAcknowledgement(message);
            case "8" -> onReport(message);
            case "3" -> throw new LoadException("the gateway rejects a FIX message: " + FixText.readable(message));
            default -> {
                // Heartbeats, and notices about requests of an earlier connection, which were repeated.
            }
        }
    }

    private void onLogon() throws IOException {
        state = State.QUOTING;
        send('i', "117=limits|20001=1000|20003=" + Quote.FILLS_PER_SECOND_MAX + "|" + QUOTE_SET);
        for (final String quoteId : dueNsByQuoteId.keySet()) {
            sendQuote(quoteId);
        }
    }

    private void onAcknowledgement(final String message) {
        final Long dueNs = dueNsByQuoteId.remove(field(message, "117"));
        if (dueNs != null) {
            onResponse(dueNs, "0".equals(field(message, "297")));
        }
    }

    /** Reports may come again after a Logon. */
    private void onReport(final String message) {
        // The ExecID of a rejection may have a suffix.
        final long execId = Long.parseLong(field(message, "17").split("-")[0]);
        final boolean isCancel = "4".equals(field(message, "150")) && !CloseReason.REPLACED.name().equals(field(message, "58"));
        if (execId > lastExecId && isCancel) {
            onQuoteCancelled();
        }
        lastExecId = Math.max(lastExecId, execId);
    }

    private void sendQuote(final String quoteId) throws IOException {
        quote.next();
        final Instrument market = quote.instrument();
        final String quantity = market.quantityText(quote.quantityLots());
        send('i', "117=" + quoteId + "|" + QUOTE_SET + "55=" + market.symbol() + "|132=" + market.priceText(quote.bidTicks()) +
            "|133=" + market.priceText(quote.askTicks()) + "|134=" + quantity + "|135=" + quantity + "|");
    }

    private void send(final char type, final String fields) throws IOException {
        msgSeqNum++;
        socket.getOutputStream().write(fix.message(type, msgSeqNum, fields).getBytes(StandardCharsets.US_ASCII));
    }
}
