package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import io.bourse.schema.Side;
import org.agrona.collections.LongHashSet;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

import static io.bourse.load.FixText.field;

/** Sends load through FIX 4.4, with one connection per account. */
final class FixLoadClient extends SocketLoadClient {
    /** Maximum number of unanswered logons. A gateway refuses logons of new users while it looks up 64 others. */
    private static final int LOGONS_PENDING_MAX = 32;
    private static final int BUFFER_LENGTH = 64 * 1024;

    private final FixText fix = new FixText();
    private final Account[] accounts;
    /** The accounts with messages that are not sent yet. */
    private final List<Account> senders = new ArrayList<>();
    /** The resting orders that sell, because a cancel must name the side. */
    private final LongHashSet sellIds = new LongHashSet();
    private final Instrument instrument;
    private int logonCount;

    private final class Account implements Connection {
        private final ByteBuffer in = ByteBuffer.allocate(BUFFER_LENGTH);
        private final StringBuilder unsent = new StringBuilder();
        private final SocketChannel channel;
        private int msgSeqNum;

        private Account(final URI address, final RestClient user) {
            channel = connect(address, this, false);
            send('A', FixText.logonFields(user));
        }

        /** Sends a message with the next poll. In {@code fields} each field ends with a vertical bar. */
        private void send(final char type, final String fields) {
            msgSeqNum++;
            if (unsent.isEmpty()) {
                senders.add(this);
            }
            unsent.append(fix.message(type, msgSeqNum, fields));
        }

        @Override
        public void read() throws IOException {
            final String text = receive(channel, in);
            final int length = FixText.split(text, this::onMessage);
            in.flip().position(length);
            in.compact();
        }

        private void onMessage(final String message) {
            switch (field(message, "35")) {
                case "A" -> logonCount++;
                case "1" -> send('0', "112=" + field(message, "112") + "|");
                case "3", "5", "j" -> throw new LoadException(
                    "the gateway rejects a FIX message: " + FixText.readable(message));
                case "8" -> onReport(message);
                case "9" -> response(message, false, 0);
                default -> {
                    // Heartbeats and other session messages.
                }
            }
        }

        /** Handles an execution report. The first report about a request is its response. */
        private void onReport(final String message) {
            switch (field(message, "150")) {
                case "0" -> {
                    final long orderId = "3".equals(field(message, "59")) ? 0 : Long.parseLong(field(message, "37"));
                    if ("2".equals(field(message, "54"))) {
                        sellIds.add(orderId);
                    }
                    response(message, true, orderId);
                }
                case "4" -> response(message, true, 0);
                case "8" -> response(message, false, 0);
                default -> {
                    // Later events of the order, such as fills.
                }
            }
        }
    }

    /**
     * Connects and logs on all accounts.
     *
     * @throws LoadException if the gateway does not accept all logons within a minute
     */
    FixLoadClient(final LoadMarket market, final RestClient[] users) throws IOException {
        instrument = market.instrument();
        accounts = new Account[users.length];
        for (int i = 0; i < accounts.length; i++) {
            accounts[i] = new Account(URI.create("fix://" + market.exchange().fixAddress()), users[i]);
            final int neededCount = i + 1 - LOGONS_PENDING_MAX;
            awaitLogon(() -> logonCount >= neededCount);
        }
        awaitLogon(() -> logonCount == accounts.length);
    }

    @Override
    public boolean send(final LoadRequest request, final long requestId) {
        final Account account = accounts[request.account];
        final String head = "11=" + requestId + "|55=" + instrument.symbol() + "|60=" + fix.now() + "|";
        if (request.orderId == 0) {
            account.send('D', head + "54=" + (request.side == Side.BUY ? 1 : 2) + "|38=" +
                instrument.quantityText(request.quantityLots) + "|40=2|44=" + instrument.priceText(request.priceTicks) +
                "|59=" + (request.isImmediate ? 3 : 1) + "|");
        } else {
            final boolean isSell = sellIds.remove(request.orderId);
            account.send('F', head + "54=" + (isSell ? 2 : 1) + "|38=1|41=-|37=" + request.orderId + "|");
        }
        return true;
    }

    /** The messages of an account share one write, as they do in the client of the binary protocol. */
    @Override
    public int poll(final Listener answers) {
        for (final Account account : senders) {
            write(account.channel, account.unsent.toString());
            account.unsent.setLength(0);
        }
        senders.clear();
        return super.poll(answers);
    }

    private void response(final String message, final boolean isAccepted, final long orderId) {
        final String id = field(message, "11");
        // Reports about orders that were cancelled at the end of an earlier session have no client order id of ours.
        if (!id.isEmpty()) {
            listener.onResponse(Long.parseLong(id), isAccepted, orderId);
        }
    }
}
