package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import io.bourse.config.Principal;
import io.bourse.engine.Engine;
import io.bourse.schema.ConsumerProgressDecoder;
import io.bourse.schema.EventFormat;
import io.bourse.schema.FollowEventsDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.QueryMarketPieceDecoder;
import io.bourse.schema.RequestMarketSnapshotDecoder;
import io.bourse.schema.SetEventFormatDecoder;
import io.bourse.schema.StorageReportDecoder;
import io.bourse.wire.MarketPieces;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Decodes the messages that have no command header. The session's principal identifies the sender. */
final class PrincipalMessages {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final ConsumerProgressDecoder consumerProgress = new ConsumerProgressDecoder();
    private final StorageReportDecoder storageReport = new StorageReportDecoder();
    private final RequestMarketSnapshotDecoder snapshotRequest = new RequestMarketSnapshotDecoder();
    private final QueryMarketPieceDecoder pieceQuery = new QueryMarketPieceDecoder();
    private final MarketPiecePublisher pieces;
    private final Engine engine;
    private final EventFrames events;
    private final ReplyPublisher replies;
    private final HousekeepingView view;

    PrincipalMessages(final Engine engine, final EventFrames events, final ReplyPublisher replies, final Egress egress,
        final HousekeepingView view) {
        this.replies = replies;
        this.engine = engine;
        this.events = events;
        this.view = view;
        pieces = new MarketPiecePublisher(engine, events, egress);
    }

    /** Returns false if the message is of another kind or incomplete, or if its sender may not send it. */
    boolean onMessage(
        final ClientSession session, final long logPosition, final DirectBuffer buffer, final int offset, final int length) {
        if (length < HEADER_LENGTH) {
            return false;
        }
        message.wrap(buffer, offset, length);
        messageHeader.wrap(message, 0);
        if (messageHeader.schemaId() != MessageHeaderDecoder.SCHEMA_ID || length < HEADER_LENGTH + messageHeader.blockLength() ||
            !EarlierMessages.exists(messageHeader.templateId(), engine.rules())) {
            return false;
        }
        return switch (messageHeader.templateId()) {
            case ConsumerProgressDecoder.TEMPLATE_ID ->
                messageHeader.blockLength() >= ConsumerProgressDecoder.BLOCK_LENGTH && onConsumerProgress(session);
            case StorageReportDecoder.TEMPLATE_ID ->
                messageHeader.blockLength() >= StorageReportDecoder.BLOCK_LENGTH && onStorageReport(session);
            case RequestMarketSnapshotDecoder.TEMPLATE_ID -> onRequestMarketSnapshot(session, logPosition);
            case QueryMarketPieceDecoder.TEMPLATE_ID ->
                messageHeader.blockLength() >= QueryMarketPieceDecoder.BLOCK_LENGTH && onQueryMarketPiece(session);
            case FollowEventsDecoder.TEMPLATE_ID -> onFollowEvents(session);
            case SetEventFormatDecoder.TEMPLATE_ID ->
                messageHeader.blockLength() >= SetEventFormatDecoder.BLOCK_LENGTH && onSetEventFormat(session);
            default -> false;
        };
    }

    void onRestored() {
        view.forgetConsumers();
    }

    private boolean onConsumerProgress(final ClientSession session) {
        consumerProgress.wrap(message, HEADER_LENGTH, messageHeader.blockLength(), messageHeader.version());
        final long nextPosition = consumerProgress.nextPosition();
        if (nextPosition < 0) {
            return false;
        }
        return switch (Principal.kindOf(session.encodedPrincipal())) {
            case MARKET_DATA -> {
                view.marketDataPosition(nextPosition);
                yield true;
            }
            case PERSISTENCE -> {
                view.persistencePosition(nextPosition);
                yield true;
            }
            case null, default -> false;
        };
    }

    private boolean onStorageReport(final ClientSession session) {
        if (Principal.kindOf(session.encodedPrincipal()) != Principal.MEMBER) {
            return false;
        }
        storageReport.wrap(message, HEADER_LENGTH, messageHeader.blockLength(), messageHeader.version());
        return engine.storage(
            Principal.MEMBER.numberIn(session.encodedPrincipal()), storageReport.memberCount(), storageReport.isLow() == 1);
    }

    private boolean onRequestMarketSnapshot(final ClientSession session, final long logPosition) {
        if (!mayReadMarkets(session)) {
            return false;
        }
        if (isReplacedByPieces()) {
            return true;
        }
        events.begin(logPosition);
        new MarketSnapshotPublisher(events).publish(engine);
        events.end();
        return true;
    }

    private boolean isReplacedByPieces() {
        if (messageHeader.blockLength() < RequestMarketSnapshotDecoder.BLOCK_LENGTH) {
            return false;
        }
        snapshotRequest.wrapAndApplyHeader(message, 0, messageHeader);
        return snapshotRequest.reserved() == MarketPieces.ONLY_WITHOUT_PIECES &&
            EarlierMessages.exists(QueryMarketPieceDecoder.TEMPLATE_ID, engine.rules());
    }

    private boolean onQueryMarketPiece(final ClientSession session) {
        return mayReadMarkets(session) && pieces.publish(session, pieceQuery.wrapAndApplyHeader(message, 0, messageHeader));
    }

    private static boolean mayReadMarkets(final ClientSession session) {
        final Principal sender = Principal.kindOf(session.encodedPrincipal());
        return sender == Principal.MARKET_DATA || sender == Principal.GATEWAY;
    }

    private boolean onFollowEvents(final ClientSession session) {
        if (Principal.kindOf(session.encodedPrincipal()) != Principal.GATEWAY) {
            return false;
        }
        replies.liveFeed(session);
        return true;
    }

    /** Only the logs of releases before 0.13 have this message. */
    private boolean onSetEventFormat(final ClientSession session) {
        if (Principal.kindOf(session.encodedPrincipal()) != Principal.ADMIN) {
            return false;
        }
        final EventFormat wanted = new SetEventFormatDecoder().wrapAndApplyHeader(message, 0, messageHeader).format();
        if (wanted == EventFormat.SBE_UNKNOWN) {
            return false;
        }
        if (wanted != EventFormat.NULL_VAL && wanted.value() <= EarlierEventFormats.newest(engine.rules()).value()) {
            events.format(wanted);
        }
        return true;
    }
}
