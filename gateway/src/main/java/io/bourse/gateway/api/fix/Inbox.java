package io.bourse.gateway.api.fix;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.transport.limits.RequestBudget;
import io.netty.channel.ChannelHandlerContext;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageSessionUtils;
import quickfix.RejectLogon;
import quickfix.Session;
import quickfix.UnsupportedMessageType;
import quickfix.field.BeginSeqNo;
import quickfix.field.EndSeqNo;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Passes the received messages to QuickFIX/J, as fast as the budget of the connection and its waiting requests allow. A
 * cancel must not overtake the orders that it is meant to cancel, so the messages before it pass on credit.
 */
final class Inbox {
    private static final String MESSAGE_BEGIN = "8=" + FixSession.BEGIN_STRING + '\u0001';

    /** Bytes that may wait for a client beyond the socket's buffer. Reports pause much earlier, but responses cannot. */
    private static final int UNREAD_BYTES_MAX = 1024 * 1024;
    /** How far a client may be ahead of its budget while a cancel waits. */
    private static final long CREDIT_NS = TimeUnit.SECONDS.toNanos(10);
    /** Credit must leave room for other accounts in the gateway's queue of unsent requests. */
    private static final double CREDIT_RING_USAGE_MAX = 0.25;
    /** The longest time until the next look at a message that waits. */
    private static final long RECHECK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Messages after which the thread serves others, among them the cluster agent if it runs there. */
    private static final int MESSAGES_OF_TURN = 100;
    private static final long NEXT_TURN_NS = 1;
    private static final long UNTIL_WOKEN = Long.MAX_VALUE;

    private final EarlyMessages early;
    private final FixSession owner;
    private final Session session;
    private final ChannelHandlerContext context;
    private final Backlog received;
    private final ClusterRequests cluster;
    private final RequestBudget budget;
    private final RequestBudget cancelBudget;
    private final Requests requests;
    private final StoredProgress progress;

    /** Orders or quotes of the message that is being processed. */
    private int weight = 1;
    private int leftOfTurn = MESSAGES_OF_TURN;
    private long excusedBytes;
    private boolean isHandling;
    private boolean isThrottled;
    private boolean isShut;

    Inbox(
        final FixSession owner, final Session session, final ChannelHandlerContext context, final Backlog received,
        final FixServer server, final Requests requests, final StoredProgress progress, final EarlyMessages early) {
        this.early = early;
        this.owner = owner;
        this.session = session;
        this.context = context;
        this.received = received;
        cluster = server.cluster();
        budget = new RequestBudget(server.requestsPerSecond(), System.nanoTime());
        cancelBudget = new RequestBudget(RequestBudget.CANCEL_FACTOR * server.requestsPerSecond(), System.nanoTime());
        this.requests = requests;
        this.progress = progress;
    }

    /** The message that is being processed counts as this many requests. */
    void countAs(final int requestCount) {
        weight = requestCount;
    }

    /** What waits now was sent to a client that had read the rest, so it shows no slow reader. One book can have megabytes. */
    void excuseBacklog() {
        excusedBytes = context.channel().bytesBeforeWritable();
    }

    /** Ignores all later messages but a Logout. Their numbers are not consumed, so the next gateway asks for them. */
    void shut() {
        isShut = true;
    }

    /** Like {@link #readOn}, in a turn without an end. */
    void readAll() {
        leftOfTurn = Integer.MAX_VALUE;
        readOn();
    }

    /** Processes the received messages as long as there is room. If too many are left, reading from the connection stops. */
    void readOn() {
        // This method may be called again while a message is being processed.
        if (isHandling) {
            return;
        }
        isHandling = true;
        long waitNs = waitNs();
        while (waitNs <= 0) {
            final RequestBudget charged = received.isCancelNext() ? cancelBudget : budget;
            progress.onMessage(session.isLoggedOn());
            weight = 1;
            leftOfTurn--;
            receive(received.remove());
            charged.charge(System.nanoTime(), weight);
            progress.mark();
            waitNs = waitNs();
        }
        isHandling = false;
        if (waitNs != UNTIL_WOKEN) {
            recheckAfter(Math.min(waitNs, RECHECK_NS));
        }
        if (!owner.isClosed()) {
            context.channel().config().setAutoRead(!received.isFull());
            owner.flush();
        }
    }

    /** How long the next message must wait; 0 or less if it may be processed now. */
    private long waitNs() {
        if (received.isEmpty() || owner.isClosed()) {
            return UNTIL_WOKEN;
        }
        if (leftOfTurn <= 0) {
            return NEXT_TURN_NS;
        }
        final long usualNs = (received.isCancelNext() ? cancelBudget : budget).waitNs(System.nanoTime());
        final boolean hasRoom = owner.isEnding() || requests.hasRoom();
        if (hasRoom && usualNs <= 0) {
            return 0;
        }
        if (!received.hasCancel() || !requests.hasRoomForCancel()) {
            return hasRoom ? usualNs : UNTIL_WOKEN;
        }
        if (received.isCancelNext() && usualNs > 0) {
            return usualNs;
        }
        return cluster.ringUsage() > CREDIT_RING_USAGE_MAX ? RECHECK_NS : usualNs - CREDIT_NS;
    }

    private void recheckAfter(final long waitNs) {
        if (!isThrottled) {
            isThrottled = true;
            context.executor().schedule(() -> {
                isThrottled = false;
                leftOfTurn = MESSAGES_OF_TURN;
                readOn();
            }, waitNs, TimeUnit.NANOSECONDS);
        }
    }

    private void receive(final String text) {
        if (!text.startsWith(MESSAGE_BEGIN)) {
            owner.end("Incorrect BeginString (8): it must be " + FixSession.BEGIN_STRING);
            return;
        }
        try {
            final Message message = MessageSessionUtils.parse(session, text);
            if ((isShut || owner.isEnding()) && !MsgType.LOGOUT.equals(message.getHeader().getString(MsgType.FIELD))) {
                return;
            }
            if (message.getHeader().isSetField(MsgSeqNum.FIELD)) {
                early.onReceived(message.getHeader().getInt(MsgSeqNum.FIELD), session.getExpectedTargetNum());
            }
            if (early.areTooMany(session.getExpectedTargetNum())) {
                owner.end("Messages from " + session.getExpectedTargetNum() + " on are missing");
            } else if (hasTooMuchUnread()) {
                owner.end("The client does not read its answers");
            } else {
                session.next(message);
                askForMissing();
            }
        } catch (final InvalidMessage garbled) {
            // The session protocol ignores it. The next message shows the gap.
            if (!session.isLoggedOn()) {
                owner.disconnect();
            }
        } catch (final FieldNotFound | IncorrectDataFormat | IncorrectTagValue | RejectLogon | UnsupportedMessageType malformed) {
            owner.end("Malformed message: " + malformed.getMessage());
        } catch (final FieldException unfit) {
            owner.end("Malformed message: field " + unfit.getField() + " is not a number, or is too large");
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Netty gives the largest number for a connection that has ended. */
    private boolean hasTooMuchUnread() {
        return context.channel().bytesBeforeWritable() > UNREAD_BYTES_MAX + excusedBytes && context.channel().isActive();
    }

    /** QuickFIX/J does not see that a gap fill has responded to its ResendRequest, and never asks for a gap right behind that. */
    private void askForMissing() {
        final int expected = session.getExpectedTargetNum();
        if (early.isUnrequested(expected) && session.isLoggedOn()) {
            final Outgoing request = new Outgoing(MsgType.RESEND_REQUEST);
            request.setInt(BeginSeqNo.FIELD, expected);
            request.setInt(EndSeqNo.FIELD, 0);
            owner.send(request);
        }
    }

    /** QuickFIX/J would count from 1 to the number to drop early messages, which can block the event loop for a minute. */
    void skipTo(final int msgSeqNum) {
        early.dequeueMessagesUpTo(msgSeqNum);
        try {
            session.setNextTargetMsgSeqNum(msgSeqNum);
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
