package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import io.bourse.accounts.Accounts;
import io.bourse.accounts.data.Row;
import io.bourse.config.Principal;
import io.bourse.derivatives.PerpetualViews;
import io.bourse.derivatives.Perpetuals;
import io.bourse.derivatives.PositionChange;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.MassQuoteRequest;
import io.bourse.schema.AccountsCommandDecoder;
import io.bourse.schema.BatchDecoder;
import io.bourse.schema.CommandHeaderDecoder;
import io.bourse.schema.GatewayLogonDecoder;
import io.bourse.schema.MassQuoteDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.QueryAccountsDecoder;
import io.bourse.schema.QueryAssetTotalsDecoder;
import io.bourse.schema.QueryAtRiskDecoder;
import io.bourse.schema.QueryBalancesDecoder;
import io.bourse.schema.QueryExchangeKindDecoder;
import io.bourse.schema.QueryLimitDecoder;
import io.bourse.schema.QueryOpenOrdersDecoder;
import io.bourse.schema.QueryOrderDecoder;
import io.bourse.schema.QueryOrderPreviewDecoder;
import io.bourse.schema.QueryPerpetualDecoder;
import io.bourse.schema.QueryPositionsDecoder;
import io.bourse.schema.QueryPriceCheckDecoder;
import io.bourse.schema.QueryProtectionDecoder;
import io.bourse.schema.QueryQuotesDecoder;
import io.bourse.schema.QueryStateHashDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SkipWhileConnectedDecoder;
import io.bourse.schema.WithDeadlineDecoder;
import io.bourse.schema.WithNonceDecoder;
import io.bourse.wire.MessageBatch;
import io.bourse.wire.PackedAscii;
import io.bourse.wire.RepeatingGroup;
import io.bourse.wire.RestoreGap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.BooleanSupplier;

/**
 * Decodes messages of gateways and calls the engine. The buffer is the log itself. Fields are read only after the length of
 * the message was checked, and only through a buffer that ends where the message ends: a read beyond it would return bytes of
 * the next message, which may differ between members.
 */
final class IngressAdapter {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int COMMAND_HEADER_LENGTH = CommandHeaderDecoder.ENCODED_LENGTH;
    private static final int NO_GATEWAY = 0;
    private static final long NO_DEADLINE = Long.MAX_VALUE;

    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer envelope = new UnsafeBuffer(0, 0);
    private final WithNonceDecoder withNonce = new WithNonceDecoder();
    private final WithDeadlineDecoder withDeadline = new WithDeadlineDecoder();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final CommandHeaderDecoder commandHeader = new CommandHeaderDecoder();
    private final GatewayLogonDecoder gatewayLogon = new GatewayLogonDecoder();
    private final QueryOrderDecoder queryOrder = new QueryOrderDecoder();
    private final QueryOpenOrdersDecoder queryOpenOrders = new QueryOpenOrdersDecoder();
    private final QueryQuotesDecoder queryQuotes = new QueryQuotesDecoder();
    private final QueryLimitDecoder queryLimit = new QueryLimitDecoder();
    private final QueryPriceCheckDecoder queryPrice = new QueryPriceCheckDecoder();
    private final QueryAssetTotalsDecoder queryAssetTotals = new QueryAssetTotalsDecoder();

    private final CommandHeader header = new CommandHeader();
    private final OrderCommandAdapter orderCommands;
    private final AccountCommandAdapter accountCommands;
    private final PrincipalMessages principalMessages;
    private final Accounts accounts;
    private final AccountsAdapter accountsMessages;
    private final Perpetuals perpetuals;
    private final PerpetualAdapter perpetualCommands;
    private final PerpetualReplies perpetualReplies;
    private final Engine engine;
    private final EventFrames events;
    private final ReplyPublisher replies;
    private final Egress egress;
    private final ServiceCounters counters;
    private int blockLength;
    private int version;
    /** What the envelopes of the current command have said. */
    private long deadlineNs;
    private boolean hasNonce;

    IngressAdapter(
        final Engine engine, final EventFrames events, final ReplyPublisher replies, final Egress egress,
        final ServiceCounters counters, final HousekeepingView view) {
        this.engine = engine;
        orderCommands = new OrderCommandAdapter(engine);
        accountCommands = new AccountCommandAdapter(engine);
        principalMessages = new PrincipalMessages(engine, events, replies, egress, view);
        perpetuals = new Perpetuals(engine, new PerpetualEventPublisher(events, this::warnOwner));
        perpetualCommands = new PerpetualAdapter(engine, perpetuals);
        accounts = new Accounts(engine, new RowPublisher(events), perpetualCommands::executeAgreed);
        accountsMessages = new AccountsAdapter(accounts, events, egress);
        perpetualReplies = new PerpetualReplies(engine, perpetuals, events, egress);
        this.events = events;
        this.replies = replies;
        this.egress = egress;
        this.counters = counters;
    }

    private void warnOwner(final PositionChange change) {
        final Row.Notice.Kind kind = switch (change.cause) {
            case MARGIN_CALL -> Row.Notice.Kind.MARGIN_CALL;
            case LIQUIDATION, TAKEOVER -> Row.Notice.Kind.LIQUIDATION;
            case DELEVERAGING -> Row.Notice.Kind.DELEVERAGING;
            default -> null;
        };
        if (kind != null) {
            final Instrument market = engine.instrument(change.instrumentId);
            accounts.warn(change.accountId, kind, PackedAscii.unpack(market.symbol0(), market.symbol1()));
        }
    }

    /** The state beside that of the engine. */
    Accounts accounts() {
        return accounts;
    }

    PerpetualViews perpetuals() {
        return perpetuals.views();
    }

    /** Handles a log entry of a session: one message, or a batch of them. */
    void onMessage(
        final ClientSession session, final long timestampNs, final long logPosition,
        final DirectBuffer buffer, final int offset, final int length) {
        onMessage(session, timestampNs, logPosition, buffer, offset, length, () -> true);
    }

    /** The same, for a replay that may end within a batch: {@code goesOn} is asked before each message of it. */
    void onMessage(
        final ClientSession session, final long timestampNs, final long logPosition,
        final DirectBuffer buffer, final int offset, final int length, final BooleanSupplier goesOn) {
        if (EarlierMessages.exists(BatchDecoder.TEMPLATE_ID, engine.rules()) && MessageBatch.isAt(buffer, offset, length)) {
            // Each command has a time of its own, by which the history tells what it has done.
            long nowNs = timestampNs;
            int next = offset + MessageBatch.FIRST;
            while (next < offset + length && goesOn.getAsBoolean()) {
                final int messageLength = MessageBatch.messageLength(buffer, next);
                onSingle(session, nowNs++, logPosition, buffer, next + MessageBatch.PREFIX_LENGTH, messageLength);
                next += MessageBatch.PREFIX_LENGTH + messageLength;
            }
        } else {
            onSingle(session, timestampNs, logPosition, buffer, offset, length);
        }
        events.end();
    }

    /**
     * Any message leads to a command result, a reply, an update of a member's or consumer's status, or is counted as dropped.
     */
    private void onSingle(
        final ClientSession session, final long timestampNs, final long logPosition,
        final DirectBuffer buffer, final int offset, final int length) {
        if (session == null || !readHeaders(session, buffer, offset, length)) {
            if (session == null || !principalMessages.onMessage(session, logPosition, buffer, offset, length)) {
                counters.droppedMessages.increment();
            }
            return;
        }
        header.timestampNs = timestampNs;
        header.logPosition = logPosition;
        final int templateId = header.commandTemplateId;
        final boolean isWhole = isWhole(templateId);
        if (templateId == GatewayLogonDecoder.TEMPLATE_ID) {
            if (isWhole) {
                onGatewayLogon(session);
            } else {
                counters.droppedMessages.increment();
            }
        } else if (SchemaVersions.isQuery(templateId)) {
            if (isWhole) {
                // A reply follows the events of the commands before it.
                events.end();
                onQuery(session, templateId);
            } else {
                counters.droppedMessages.increment();
            }
        } else if (header.gatewayId == NO_GATEWAY) {
            accountsMessages.executeAndReply(session, header, message, blockLength);
        } else {
            onSequenced(session, templateId, isWhole);
        }
        message.wrap(0, 0);
    }

    /**
     * Handles the deadline that {@link Engine#nextDeadlineNs} returned, or {@link ExchangeService#RESTORED}. No gateway sent a
     * command, so there is no reply. The result for gateway 0 only ends the transaction for readers of the stream.
     */
    void onTimer(final long correlationId, final long timestampNs, final long logPosition) {
        header.timestampNs = timestampNs;
        header.logPosition = logPosition;
        header.inSequence = 0;
        header.correlationId = 0;
        header.accountId = 0;
        header.gatewayId = NO_GATEWAY;
        header.clientSessionId = 0;
        header.commandTemplateId = 0;
        events.begin(logPosition);
        if (correlationId == ExchangeService.RESTORED || correlationId == ExchangeService.RESTORED_WITHOUT_HALT) {
            final long lastEventSequence = events.eventSequence();
            final long skippedId = RestoreGap.lastId(Math.max(timestampNs, engine.timestampNs()));
            events.skipThrough(skippedId);
            principalMessages.onRestored();
            accounts.onRestored(header, new Row.Restore(skippedId, lastEventSequence),
                correlationId == ExchangeService.RESTORED ? perpetuals::onRestored : () -> { });
        } else {
            engine.onTimer(header);
        }
        events.end();
        if (events.resultCount() != 1) {
            throw new IllegalStateException("timer ended with " + events.resultCount() + " results");
        }
    }

    /** Handles the end of a session with the cluster; {@code others} are the sessions that are still open. */
    void onSessionClose(final ClientSession session, final Iterable<? extends ClientSession> others, final long timestampNs) {
        final int gatewayId = session == null ? NO_GATEWAY : Principal.GATEWAY.numberIn(session.encodedPrincipal());
        if (gatewayId == NO_GATEWAY) {
            return;
        }
        egress.unsubscribe(session);
        for (final ClientSession other : others) {
            if (other.id() != session.id() && Principal.GATEWAY.numberIn(other.encodedPrincipal()) == gatewayId) {
                return;
            }
        }
        engine.gatewayClosed(gatewayId, timestampNs);
    }

    /** Returns false if the message cannot be attributed to its gateway, or to an operator's tool. */
    private boolean readHeaders(final ClientSession session, final DirectBuffer buffer, final int offset, final int length) {
        if (length < HEADER_LENGTH + COMMAND_HEADER_LENGTH) {
            return false;
        }
        message.wrap(buffer, offset, length);
        final int templateId = readMessageHeader();
        if (templateId == SchemaVersions.UNKNOWN) {
            return false;
        }
        commandHeader.wrap(message, HEADER_LENGTH);
        header.inSequence = commandHeader.inSequence();
        header.correlationId = commandHeader.correlationId();
        header.accountId = commandHeader.accountId();
        header.gatewayId = commandHeader.gatewayId();
        header.clientSessionId = commandHeader.clientSessionId();
        header.commandTemplateId = templateId;
        if (AccountsAdapter.isOfAccounts(templateId) && Principal.kindOf(session.encodedPrincipal()) == Principal.ADMIN) {
            return header.gatewayId == NO_GATEWAY && header.clientSessionId == 0;
        }
        // A gateway may send messages in its own name only.
        return header.gatewayId > NO_GATEWAY &&
            header.gatewayId == Principal.GATEWAY.numberIn(session.encodedPrincipal());
    }

    private void onGatewayLogon(final ClientSession session) {
        gatewayLogon.wrap(message, HEADER_LENGTH, blockLength, version);
        final long gatewayEpoch = gatewayLogon.gatewayEpoch();
        events.begin(header.logPosition);
        final boolean isLoggedOn = engine.gatewayLogon(header, gatewayEpoch);
        events.end();
        final long lastInSequence = engine.lastInSequence(header.gatewayId);
        final ResultCode refusal = lastInSequence < 0 ? ResultCode.LIMIT_REACHED : ResultCode.INVALID_STATE;
        replies.gatewayLogon(
            session, header.correlationId, gatewayEpoch, lastInSequence, isLoggedOn ? ResultCode.OK : refusal);
    }

    private void onSequenced(final ClientSession session, final int templateId, final boolean isWhole) {
        final long lastInSequence = engine.lastInSequence(header.gatewayId);
        if (lastInSequence < 0 || header.inSequence != lastInSequence + 1) {
            counters.outOfSequenceMessages.increment();
            replies.sequence(session, header.correlationId, header.inSequence, lastInSequence);
            return;
        }
        events.begin(header.logPosition);
        if (templateId == SkipWhileConnectedDecoder.TEMPLATE_ID) {
            skipWhileConnected();
        } else if (isWhole && unwrap()) {
            admitAndExecute();
        } else {
            counters.malformedMessages.increment();
            engine.rejectMalformed(header);
        }
        if (events.resultCount() != 1 || engine.lastInSequence(header.gatewayId) != header.inSequence) {
            throw new IllegalStateException("command ended with " + events.resultCount() + " results: templateId=" +
                templateId + " inSequence=" + header.inSequence + " gatewayId=" + header.gatewayId +
                " lastInSequence=" + engine.lastInSequence(header.gatewayId));
        }
        events.endCommand();
    }

    private void skipWhileConnected() {
        if (!engine.isConnected(header)) {
            engine.rejectMalformed(header);
        } else if (engine.admit(header)) {
            engine.rejectMalformed(header);
        }
    }

    private boolean isWhole(final int templateId) {
        final int length = message.capacity();
        return blockLength >= SchemaVersions.blockLength(templateId, version) && length >= HEADER_LENGTH + blockLength &&
            (templateId != MassQuoteDecoder.TEMPLATE_ID || RepeatingGroup.isComplete(message, HEADER_LENGTH + blockLength, length,
                MassQuoteDecoder.QuotesDecoder.sbeBlockLength(), MassQuoteRequest.QUOTES_MAX));
    }

    /** Reads the envelopes of a command: first WithDeadline, then WithNonce. Returns false if no whole command is in them. */
    private boolean unwrap() {
        deadlineNs = NO_DEADLINE;
        if (header.commandTemplateId == WithDeadlineDecoder.TEMPLATE_ID) {
            deadlineNs = withDeadline.wrap(message, HEADER_LENGTH, blockLength, version).deadlineNs();
            if (!openEnvelope()) {
                return false;
            }
        }
        hasNonce = header.commandTemplateId == WithNonceDecoder.TEMPLATE_ID;
        if (hasNonce) {
            withNonce.wrap(envelope, HEADER_LENGTH, blockLength, version);
            return openEnvelope();
        }
        return true;
    }

    /** Moves on to the message that follows the current one, which stays readable in {@link #envelope}. */
    private boolean openEnvelope() {
        final int offset = HEADER_LENGTH + blockLength;
        envelope.wrap(message);
        if (envelope.capacity() - offset < HEADER_LENGTH) {
            return false;
        }
        message.wrap(envelope, offset, envelope.capacity() - offset);
        final int templateId = readMessageHeader();
        if (!mayBeEnclosed(templateId)) {
            return false;
        }
        header.commandTemplateId = templateId;
        return isWhole(templateId);
    }

    private boolean mayBeEnclosed(final int templateId) {
        return switch (templateId) {
            case SchemaVersions.UNKNOWN, GatewayLogonDecoder.TEMPLATE_ID, WithDeadlineDecoder.TEMPLATE_ID,
                SkipWhileConnectedDecoder.TEMPLATE_ID -> false;
            case WithNonceDecoder.TEMPLATE_ID -> header.commandTemplateId == WithDeadlineDecoder.TEMPLATE_ID;
            default -> !SchemaVersions.isQuery(templateId);
        };
    }

    /** A late command uses up its request number, but not its nonce: the client may retry a request that did nothing. */
    private void admitAndExecute() {
        if (!engine.admit(header)) {
            return;
        }
        if (engine.isLate(header, deadlineNs)) {
            orderCommands.rejectLate(header, message, blockLength, version);
            return;
        }
        if (!hasNonce || engine.admitOnce(header, withNonce.nonceAccountId(), withNonce.nonce(), withNonce.timestampMs())) {
            execute();
        }
    }

    /** Returns the template id; {@link SchemaVersions#UNKNOWN} if the message is not one of a gateway. */
    private int readMessageHeader() {
        messageHeader.wrap(message, 0);
        blockLength = messageHeader.blockLength();
        version = messageHeader.version();
        final int templateId = messageHeader.templateId();
        return messageHeader.schemaId() != MessageHeaderDecoder.SCHEMA_ID || blockLength < COMMAND_HEADER_LENGTH ||
            SchemaVersions.blockLength(templateId, version) == SchemaVersions.UNKNOWN ||
            !EarlierMessages.exists(templateId, engine.rules()) ? SchemaVersions.UNKNOWN : templateId;
    }

    private void execute() {
        if (header.commandTemplateId == AccountsCommandDecoder.TEMPLATE_ID) {
            accountsMessages.execute(header, message, blockLength);
        } else if (!orderCommands.execute(header, message, blockLength, version) &&
            !accountCommands.execute(header, message, blockLength, version) && !perpetualCommands.execute(header, message)) {
            throw new IllegalStateException("templateId=" + header.commandTemplateId);
        }
    }

    private void onQuery(final ClientSession session, final int templateId) {
        switch (templateId) {
            case QueryBalancesDecoder.TEMPLATE_ID -> replies.balances(session, header);
            case QueryOrderDecoder.TEMPLATE_ID -> {
                queryOrder.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.advanceTime(header.timestampNs);
                replies.order(
                    session, header, queryOrder.orderId(), ClientOrderIds.decode(queryOrder.clientOrderId(), clientOrderId));
            }
            case QueryOpenOrdersDecoder.TEMPLATE_ID -> {
                queryOpenOrders.wrap(message, HEADER_LENGTH, blockLength, version);
                replies.openOrders(session, header, queryOpenOrders.afterOrderId(), queryOpenOrders.instrumentId());
            }
            case QueryQuotesDecoder.TEMPLATE_ID -> {
                queryQuotes.wrap(message, HEADER_LENGTH, blockLength, version);
                replies.quotes(session, header, queryQuotes.afterOrderId(), queryQuotes.instrumentId());
            }
            case QueryProtectionDecoder.TEMPLATE_ID -> replies.protection(session, header);
            case QueryAssetTotalsDecoder.TEMPLATE_ID -> {
                queryAssetTotals.wrap(message, HEADER_LENGTH, blockLength, version);
                replies.assetTotals(session, header, queryAssetTotals.assetId());
            }
            case QueryStateHashDecoder.TEMPLATE_ID -> replies.stateHash(session, header, accounts);
            case QueryExchangeKindDecoder.TEMPLATE_ID -> replies.exchangeKind(session, header);
            case QueryLimitDecoder.TEMPLATE_ID ->
                replies.limit(session, header, queryLimit.wrap(message, HEADER_LENGTH, blockLength, version).whichRaw());
            case QueryPriceCheckDecoder.TEMPLATE_ID -> {
                queryPrice.wrap(message, HEADER_LENGTH, blockLength, version);
                replies.priceCheck(session, header, queryPrice.instrumentId(), queryPrice.priceTicks());
            }
            case QueryAccountsDecoder.TEMPLATE_ID -> accountsMessages.find(session, header, message, blockLength);
            case QueryPositionsDecoder.TEMPLATE_ID -> perpetualReplies.positions(session, header, message);
            case QueryPerpetualDecoder.TEMPLATE_ID -> perpetualReplies.perpetual(session, header, message);
            case QueryOrderPreviewDecoder.TEMPLATE_ID -> perpetualReplies.preview(session, header, message);
            case QueryAtRiskDecoder.TEMPLATE_ID -> perpetualReplies.atRisk(session, header);
            default -> throw new IllegalStateException("templateId=" + templateId);
        }
    }
}
