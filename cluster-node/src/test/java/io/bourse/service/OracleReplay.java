package io.bourse.service;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.bourse.config.Principal;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.oracle.Command;
import io.bourse.engine.oracle.CommandKind;
import io.bourse.engine.oracle.Lockstep;
import io.bourse.schema.AccountCreatedDecoder;
import io.bourse.schema.AccountsCommandDecoder;
import io.bourse.schema.AmendAndRenameOrderDecoder;
import io.bourse.schema.AmendOrderDecoder;
import io.bourse.schema.AssetDefinedDecoder;
import io.bourse.schema.AssetRemovedDecoder;
import io.bourse.schema.BlockAccountDecoder;
import io.bourse.schema.BlockSessionDecoder;
import io.bourse.schema.CancelAllDecoder;
import io.bourse.schema.CancelOrderDecoder;
import io.bourse.schema.CancelOrderListDecoder;
import io.bourse.schema.CancelUnfilledOrderDecoder;
import io.bourse.schema.ChangeInstrumentDecoder;
import io.bourse.schema.ChangeMaxPriceDecoder;
import io.bourse.schema.CommandHeaderDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.CreateAccountDecoder;
import io.bourse.schema.DeclareExchangeKindDecoder;
import io.bourse.schema.DefineAssetDecoder;
import io.bourse.schema.DefineInstrumentDecoder;
import io.bourse.schema.DepositAppliedDecoder;
import io.bourse.schema.DepositDecoder;
import io.bourse.schema.DepositPlayMoneyDecoder;
import io.bourse.schema.EndSessionDecoder;
import io.bourse.schema.FinishWithdrawalDecoder;
import io.bourse.schema.GatewayLogonDecoder;
import io.bourse.schema.InstrumentRulesDecoder;
import io.bourse.schema.ListedOrderDecoder;
import io.bourse.schema.MassQuoteDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.NewOrderDecoder;
import io.bourse.schema.NewOrderListDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.QueryOrderDecoder;
import io.bourse.schema.RemoveInstrumentDecoder;
import io.bourse.schema.ReplaceOrderDecoder;
import io.bourse.schema.RequestWithdrawalDecoder;
import io.bourse.schema.ResetProtectionDecoder;
import io.bourse.schema.SelfTradePreventionSetDecoder;
import io.bourse.schema.SetAccountSettingsDecoder;
import io.bourse.schema.SetDeadManTimerDecoder;
import io.bourse.schema.SetFeeAssetDecoder;
import io.bourse.schema.SetFeeRatesDecoder;
import io.bourse.schema.SetInstrumentStateDecoder;
import io.bourse.schema.SetLimitDecoder;
import io.bourse.schema.SetReferencePriceDecoder;
import io.bourse.schema.SetSelfTradePreventionDecoder;
import io.bourse.schema.SkipWhileConnectedDecoder;
import io.bourse.schema.StorageReportDecoder;
import io.bourse.schema.TransferAppliedDecoder;
import io.bourse.schema.TransferDecoder;
import io.bourse.schema.UseNonceDecoder;
import io.bourse.schema.WithDeadlineDecoder;
import io.bourse.schema.WithNonceDecoder;
import io.bourse.schema.WithdrawalFinishedDecoder;
import io.bourse.schema.WithdrawalRequestedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.MessageBatch;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Plays the log of a cluster, from its beginning, through the engine and through the oracle. It decodes the messages itself,
 * so that a fault of the adapters would show as well.
 */
public final class OracleReplay {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int CLUSTER_BODY = io.aeron.cluster.codecs.MessageHeaderDecoder.ENCODED_LENGTH;

    private final io.aeron.cluster.codecs.MessageHeaderDecoder clusterHeader =
        new io.aeron.cluster.codecs.MessageHeaderDecoder();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final Map<Long, byte[]> principals = new HashMap<>();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final Lockstep lockstep = new Lockstep(EngineLimits.defaults());
    private final EventPacketReader packet = new EventPacketReader();
    /** Of each command of the next entry. */
    private final Deque<Optional<Command>> effects = new ArrayDeque<>();
    private Command effect;
    private String difference = "";
    private long commandCount;
    private RuleLevel ruleLevel = RuleLevel.oldest();

    /**
     * Takes a packet that the service has published for the next entry. The oracle does not know the rules of accounts: it
     * repeats the command of the engine that their events show.
     */
    public void onEvents(final DirectBuffer buffer, final int length) {
        packet.wrap(buffer, 0, length);
        while (packet.next()) {
            final DirectBuffer frame = packet.frame();
            switch (EventFrame.templateId(frame, 0)) {
                case AccountCreatedDecoder.TEMPLATE_ID -> {
                    final var it = new AccountCreatedDecoder().wrapAndApplyHeader(frame, 0, messageHeader);
                    effect(CommandKind.CREATE_ACCOUNT, 0, it.externalId().high(), it.externalId().low(), it.masterAccountId());
                }
                case SelfTradePreventionSetDecoder.TEMPLATE_ID ->
                    onPrevention(new SelfTradePreventionSetDecoder().wrapAndApplyHeader(frame, 0, messageHeader));
                case DepositAppliedDecoder.TEMPLATE_ID -> {
                    final var it = new DepositAppliedDecoder().wrapAndApplyHeader(frame, 0, messageHeader);
                    final var id = it.idempotencyId();
                    effect(CommandKind.DEPOSIT, it.accountId(), it.assetId(), it.amount(), id.high(), id.low());
                }
                case TransferAppliedDecoder.TEMPLATE_ID -> {
                    final var it = new TransferAppliedDecoder().wrapAndApplyHeader(frame, 0, messageHeader);
                    final var id = it.idempotencyId();
                    effect(CommandKind.TRANSFER, it.accountId(), it.toAccountId(), it.assetId(), it.amount(), id.high(),
                        id.low());
                }
                case WithdrawalRequestedDecoder.TEMPLATE_ID -> {
                    final var it = new WithdrawalRequestedDecoder().wrapAndApplyHeader(frame, 0, messageHeader);
                    final var id = it.idempotencyId();
                    effect(CommandKind.WITHDRAW, it.accountId(), it.assetId(), it.amount(), id.high(), id.low(), 0);
                }
                case AssetDefinedDecoder.TEMPLATE_ID -> {
                    final var it = new AssetDefinedDecoder().wrapAndApplyHeader(frame, 0, messageHeader);
                    effect(CommandKind.DEFINE_ASSET, 0, it.symbol().word0(), it.symbol().word1(), it.decimals());
                }
                case AssetRemovedDecoder.TEMPLATE_ID -> effect(
                    CommandKind.REMOVE_ASSET, 0, new AssetRemovedDecoder().wrapAndApplyHeader(frame, 0, messageHeader).assetId());
                case CommandResultDecoder.TEMPLATE_ID -> {
                    effects.add(Optional.ofNullable(effect));
                    effect = null;
                }
                case WithdrawalFinishedDecoder.TEMPLATE_ID ->
                    onFinished(new WithdrawalFinishedDecoder().wrapAndApplyHeader(frame, 0, messageHeader));
                default -> {
                    // Other events follow from these, or from what was due.
                }
            }
        }
    }

    private void onFinished(final WithdrawalFinishedDecoder it) {
        if (effect == null) {
            effect(CommandKind.FINISH_WITHDRAWAL, 0, it.withdrawalId(), it.outcomeRaw());
        } else {
            // It was settled at once.
            effect.fields()[effect.fields().length - 1] = 1;
        }
    }

    /** A production exchange gives a new account its mode in the same command. */
    private void onPrevention(final SelfTradePreventionSetDecoder it) {
        if (effect != null) {
            final long[] created = effect.fields();
            effect(CommandKind.CREATE_ACCOUNT, 0, created[0], created[1], created[2], it.modeRaw());
        }
    }

    /** An order belongs to a session, may be a retry, or neither. Other values mean nothing. */
    private static long origin(final int value) {
        return value == 1 || value == 2 ? value : 0;
    }

    private void effect(final CommandKind kind, final long accountId, final long... fields) {
        effect = new Command(kind, 0, accountId, fields);
    }

    /** Replays one log entry. Entries after the first difference are ignored. */
    public void onEntry(final DirectBuffer buffer, final int offset, final int length) {
        clusterHeader.wrap(buffer, offset);
        switch (clusterHeader.templateId()) {
            case SessionOpenEventDecoder.TEMPLATE_ID -> {
                final SessionOpenEventDecoder open = new SessionOpenEventDecoder();
                open.wrap(buffer, offset + CLUSTER_BODY, clusterHeader.blockLength(), clusterHeader.version());
                open.skipResponseChannel();
                final byte[] principal = new byte[open.encodedPrincipalLength()];
                open.getEncodedPrincipal(principal, 0, principal.length);
                principals.put(open.clusterSessionId(), principal);
            }
            case SessionCloseEventDecoder.TEMPLATE_ID -> {
                final SessionCloseEventDecoder close = new SessionCloseEventDecoder();
                close.wrap(buffer, offset + CLUSTER_BODY, clusterHeader.blockLength(), clusterHeader.version());
                onClose(principals.remove(close.clusterSessionId()), close.timestamp());
            }
            case TimerEventDecoder.TEMPLATE_ID -> execute(0, new Command(CommandKind.TIMER, new TimerEventDecoder()
                .wrap(buffer, offset + CLUSTER_BODY, clusterHeader.blockLength(), clusterHeader.version()).timestamp(), 0,
                new long[0]));
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                final NewLeadershipTermEventDecoder term = new NewLeadershipTermEventDecoder()
                    .wrap(buffer, offset + CLUSTER_BODY, clusterHeader.blockLength(), clusterHeader.version());
                ruleLevel = ApplicationVersion.ruleLevel(term.appVersion());
                lockstep.execute(0, new Command(CommandKind.RULES, term.timestamp(), 0, new long[] {ruleLevel.code()}));
            }
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> {
                final SessionMessageHeaderDecoder session = new SessionMessageHeaderDecoder();
                session.wrap(buffer, offset + CLUSTER_BODY, clusterHeader.blockLength(), clusterHeader.version());
                onMessages(principals.get(session.clusterSessionId()), session.timestamp(), new UnsafeBuffer(
                    buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH));
            }
            default -> {
                // Snapshot entries contain no command.
            }
        }
        effect = null;
        effects.clear();
    }

    /** Describes the first difference and its command. Empty if there is none. */
    public String difference() {
        return difference;
    }

    /** Commands that both have executed. */
    public long commandCount() {
        return commandCount;
    }

    /** Returns the engine's state hash. */
    public long stateHash() {
        return lockstep.stateHash();
    }

    /** Reports a gateway as closed when its last session closes. */
    private void onClose(final byte[] principal, final long timestampNs) {
        if (principal != null && Principal.kindOf(principal) == Principal.GATEWAY &&
            principals.values().stream().noneMatch(other -> Arrays.equals(other, principal))) {
            execute(0, new Command(CommandKind.GATEWAY_CLOSED, timestampNs, 0,
                new long[] {Principal.GATEWAY.numberIn(principal)}));
        }
    }

    private void onMessages(final byte[] principal, final long timestampNs, final DirectBuffer entry) {
        if (!MessageBatch.isAt(entry, 0, entry.capacity())) {
            message.wrap(entry);
            onMessage(principal, timestampNs);
            return;
        }
        int next = MessageBatch.FIRST;
        for (int index = 0; next < entry.capacity(); index++) {
            final int length = MessageBatch.messageLength(entry, next);
            message.wrap(entry, next + MessageBatch.PREFIX_LENGTH, length);
            onMessage(principal, timestampNs + index);
            next += MessageBatch.PREFIX_LENGTH + length;
        }
    }

    private void onMessage(final byte[] principal, final long timestampNs) {
        if (principal == null || message.capacity() < BODY) {
            return;
        }
        messageHeader.wrap(message, 0);
        if (messageHeader.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return;
        }
        final int templateId = messageHeader.templateId();
        if (templateId == StorageReportDecoder.TEMPLATE_ID && Principal.kindOf(principal) == Principal.MEMBER) {
            final StorageReportDecoder report = new StorageReportDecoder();
            report.wrap(message, BODY, messageHeader.blockLength(), messageHeader.version());
            execute(0, new Command(CommandKind.STORAGE, timestampNs, 0,
                new long[] {Principal.MEMBER.numberIn(principal), report.memberCount(), report.isLow()}));
        } else if (templateId == AccountsCommandDecoder.TEMPLATE_ID && Principal.kindOf(principal) == Principal.ADMIN) {
            execute(0, new Command(CommandKind.TIMER, timestampNs, 0, new long[0]));
        } else if (templateId == QueryOrderDecoder.TEMPLATE_ID && Principal.kindOf(principal) == Principal.GATEWAY) {
            lockstep.lookUp(timestampNs);
        } else if (Principal.kindOf(principal) == Principal.GATEWAY && !SchemaVersions.isQuery(templateId) &&
            EarlierMessages.firstLevel(templateId).code() <= ruleLevel.code() &&
            SchemaVersions.blockLength(templateId, messageHeader.version()) != SchemaVersions.UNKNOWN) {
            onCommand(Principal.GATEWAY.numberIn(principal), templateId, timestampNs);
        }
    }

    private void onCommand(final int gatewayId, final int templateId, final long timestampNs) {
        if (message.capacity() < BODY + SchemaVersions.blockLength(templateId, messageHeader.version()) ||
            messageHeader.version() != MessageHeaderDecoder.SCHEMA_VERSION) {
            throw new IllegalArgumentException("not a whole message of this version: templateId=" + templateId);
        }
        final CommandHeaderDecoder header = new CommandHeaderDecoder().wrap(message, BODY);
        if (header.gatewayId() != gatewayId) {
            return;
        }
        if (templateId == GatewayLogonDecoder.TEMPLATE_ID) {
            final GatewayLogonDecoder logon = new GatewayLogonDecoder().wrapAndApplyHeader(message, 0, messageHeader);
            execute(gatewayId, new Command(
                CommandKind.LOGON, timestampNs, 0, new long[] {gatewayId, logon.gatewayEpoch()}));
        } else if (lockstep.lastInSequence(gatewayId) >= 0 &&
            header.inSequence() == lockstep.lastInSequence(gatewayId) + 1) {
            effect = effects.isEmpty() ? null : effects.remove().orElse(null);
            onSequenced(gatewayId, templateId, timestampNs);
        }
    }

    private void onSequenced(final int gatewayId, final int templateId, final long timestampNs) {
        final CommandHeaderDecoder header = new CommandHeaderDecoder().wrap(message, BODY);
        if (templateId == WithNonceDecoder.TEMPLATE_ID) {
            onNonce(gatewayId, timestampNs);
        } else if (templateId == WithDeadlineDecoder.TEMPLATE_ID) {
            onDeadline(gatewayId, timestampNs);
        } else if (templateId == SkipWhileConnectedDecoder.TEMPLATE_ID) {
            final boolean isConnected = lockstep.isConnected(header.accountId(), header.clientSessionId(), gatewayId);
            execute(gatewayId, new Command(CommandKind.MALFORMED, timestampNs, header.accountId(), new long[0],
                isConnected ? header.clientSessionId() : 0, header.correlationId()));
        } else {
            final Command command = command(templateId, timestampNs, header.accountId());
            execute(gatewayId, new Command(command.kind(), timestampNs, command.accountId(), command.fields(),
                header.clientSessionId(), header.correlationId()));
        }
    }

    private void onDeadline(final int gatewayId, final long timestampNs) {
        final long deadlineNs = new WithDeadlineDecoder().wrapAndApplyHeader(message, 0, messageHeader).deadlineNs();
        final int offset = BODY + WithDeadlineDecoder.BLOCK_LENGTH;
        message.wrap(new UnsafeBuffer(message), offset, message.capacity() - offset);
        if (lockstep.isLate(timestampNs, deadlineNs)) {
            final CommandHeaderDecoder header = new CommandHeaderDecoder().wrap(message, BODY);
            execute(gatewayId, new Command(CommandKind.WITH_DEADLINE, timestampNs, header.accountId(),
                new long[] {deadlineNs, 0, 0, 0, 0, 0}, header.clientSessionId(), header.correlationId()));
        } else {
            onSequenced(gatewayId, messageHeader.wrap(message, 0).templateId(), timestampNs);
        }
    }

    /** A refused nonce has the effect of a UseNonce command. An accepted one has none beside that of its command. */
    private void onNonce(final int gatewayId, final long timestampNs) {
        final WithNonceDecoder it = new WithNonceDecoder().wrapAndApplyHeader(message, 0, messageHeader);
        final Command nonce =
            new Command(CommandKind.USE_NONCE, timestampNs, it.nonceAccountId(), new long[] {it.nonce(), it.timestampMs()});
        if (lockstep.admitOnce(nonce)) {
            final int offset = BODY + WithNonceDecoder.BLOCK_LENGTH;
            final long accountId = it.header().accountId();
            message.wrap(new UnsafeBuffer(message), offset, message.capacity() - offset);
            final Command command = command(messageHeader.wrap(message, 0).templateId(), timestampNs, accountId);
            execute(gatewayId, new Command(command.kind(), timestampNs, command.accountId(), command.fields()));
        } else {
            execute(gatewayId, nonce);
        }
    }

    private void execute(final int gatewayId, final Command command) {
        if (difference.isEmpty()) {
            commandCount++;
            final String found = lockstep.execute(gatewayId, command);
            difference = found == null ? "" : "command " + commandCount + " of gateway " + gatewayId + ": " + found;
        }
    }

    private Command command(final int templateId, final long timestampNs, final long accountId) {
        return switch (templateId) {
            case NewOrderDecoder.TEMPLATE_ID -> new Command(CommandKind.NEW_ORDER, timestampNs, accountId, newOrder());
            case CancelOrderDecoder.TEMPLATE_ID -> new Command(CommandKind.CANCEL, timestampNs, accountId, cancel());
            case CancelUnfilledOrderDecoder.TEMPLATE_ID ->
                new Command(CommandKind.CANCEL_UNFILLED, timestampNs, accountId, cancel());
            case NewOrderListDecoder.TEMPLATE_ID ->
                new Command(CommandKind.NEW_ORDER_LIST, timestampNs, accountId, newOrderList());
            case MassQuoteDecoder.TEMPLATE_ID -> new Command(CommandKind.MASS_QUOTE, timestampNs, accountId, massQuote());
            case ResetProtectionDecoder.TEMPLATE_ID -> {
                final ResetProtectionDecoder it = new ResetProtectionDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                yield new Command(CommandKind.RESET_PROTECTION, timestampNs, accountId,
                    new long[] {it.windowNs(), it.maxLots(), it.maxFills(), it.quoteSetId(), 0});
            }
            case CancelOrderListDecoder.TEMPLATE_ID -> new Command(CommandKind.CANCEL_ORDER_LIST, timestampNs, accountId,
                new long[] {new CancelOrderListDecoder().wrapAndApplyHeader(message, 0, messageHeader).orderListId()});
            case CancelAllDecoder.TEMPLATE_ID -> {
                final CancelAllDecoder it = new CancelAllDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                yield new Command(CommandKind.CANCEL_ALL, timestampNs, accountId,
                    new long[] {it.instrumentId(), it.sideRaw(), it.sessionId()});
            }
            case ReplaceOrderDecoder.TEMPLATE_ID -> new Command(CommandKind.REPLACE, timestampNs, accountId, replaceOrder());
            case AmendOrderDecoder.TEMPLATE_ID -> {
                final AmendOrderDecoder it = new AmendOrderDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                final var id = it.clientOrderId();
                yield new Command(CommandKind.AMEND, timestampNs, accountId, new long[] {it.orderId(), id.word0(), id.word1(),
                    id.word2(), id.word3(), it.priceTicks(), it.quantityLots()});
            }
            case AmendAndRenameOrderDecoder.TEMPLATE_ID ->
                new Command(CommandKind.AMEND_AND_RENAME, timestampNs, accountId, amendAndRename());
            case OpenSessionDecoder.TEMPLATE_ID -> new Command(CommandKind.OPEN_SESSION, timestampNs, accountId, new long[] {
                new OpenSessionDecoder().wrapAndApplyHeader(message, 0, messageHeader).sessionId()});
            case EndSessionDecoder.TEMPLATE_ID -> new Command(CommandKind.END_SESSION, timestampNs, accountId, new long[] {
                new EndSessionDecoder().wrapAndApplyHeader(message, 0, messageHeader).sessionId()});
            case SetDeadManTimerDecoder.TEMPLATE_ID -> new Command(CommandKind.DEAD_MAN_TIMER, timestampNs, accountId,
                new long[] {new SetDeadManTimerDecoder().wrapAndApplyHeader(message, 0, messageHeader).timeoutNs()});
            case UseNonceDecoder.TEMPLATE_ID -> {
                final var it = new UseNonceDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                yield new Command(CommandKind.USE_NONCE, timestampNs, accountId, new long[] {it.nonce(), it.timestampMs()});
            }
            case SetFeeAssetDecoder.TEMPLATE_ID -> new Command(CommandKind.FEE_ASSET, timestampNs, accountId,
                new long[] {new SetFeeAssetDecoder().wrapAndApplyHeader(message, 0, messageHeader).inQuote()});
            case SetReferencePriceDecoder.TEMPLATE_ID -> {
                final var it = new SetReferencePriceDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                yield new Command(
                    CommandKind.REFERENCE_PRICE, timestampNs, accountId, new long[] {it.instrumentId(), it.priceTicks()});
            }
            case ChangeInstrumentDecoder.TEMPLATE_ID -> {
                final var it = new ChangeInstrumentDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                yield new Command(CommandKind.CHANGE_INSTRUMENT, timestampNs, accountId,
                    change(it.instrumentId(), it.effectiveNs(), it.rules()));
            }
            case ChangeMaxPriceDecoder.TEMPLATE_ID -> {
                final var it = new ChangeMaxPriceDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                yield new Command(CommandKind.CHANGE_MAX_PRICE, timestampNs, accountId,
                    change(it.instrumentId(), it.maxPriceTicks(), it.rules()));
            }
            case DepositPlayMoneyDecoder.TEMPLATE_ID -> {
                final var it = new DepositPlayMoneyDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                yield new Command(CommandKind.PLAY_MONEY, timestampNs, accountId,
                    new long[] {it.assetId(), it.amount(), it.idempotencyId().high(), it.idempotencyId().low()});
            }
            case DeclareExchangeKindDecoder.TEMPLATE_ID -> new Command(CommandKind.DECLARE_KIND, timestampNs, accountId,
                new long[] {new DeclareExchangeKindDecoder().wrapAndApplyHeader(message, 0, messageHeader).kindRaw()});
            case AccountsCommandDecoder.TEMPLATE_ID ->
                effect == null ? new Command(CommandKind.MALFORMED, timestampNs, accountId, new long[0]) : effect;
            default -> rareCommand(templateId, timestampNs, accountId);
        };
    }

    private static long[] change(final int instrumentId, final long second, final InstrumentRulesDecoder rules) {
        return new long[] {instrumentId, second, rules.priceStepTicks(), rules.quantityStepLots(),
            rules.minQuantityLots(), rules.maxQuantityLots(), rules.minNotional(), rules.maxNotional(),
            rules.makerFeePpm(), rules.takerFeePpm(), rules.priceRangeBasisPoints(), rules.priceBandBasisPoints(),
            rules.priceBandMode(), rules.referenceWindowMs(), rules.interruptionMs()};
    }

    /** Both kinds of cancel have the same fields. */
    private long[] amendAndRename() {
        final AmendAndRenameOrderDecoder it = new AmendAndRenameOrderDecoder().wrapAndApplyHeader(message, 0, messageHeader);
        final var id = it.clientOrderId();
        final var newId = it.newClientOrderId();
        return new long[] {it.orderId(), id.word0(), id.word1(), id.word2(), id.word3(), it.priceTicks(), it.quantityLots(),
            newId.word0(), newId.word1(), newId.word2(), newId.word3()};
    }

    private long[] cancel() {
        final CancelOrderDecoder it = new CancelOrderDecoder().wrap(
            message, MessageHeaderDecoder.ENCODED_LENGTH, CancelOrderDecoder.BLOCK_LENGTH, CancelOrderDecoder.SCHEMA_VERSION);
        final var id = it.clientOrderId();
        return new long[] {it.orderId(), id.word0(), id.word1(), id.word2(), id.word3()};
    }

    private long[] newOrder() {
        final NewOrderDecoder it = new NewOrderDecoder().wrapAndApplyHeader(message, 0, messageHeader);
        final var id = it.clientOrderId();
        return new long[] {it.instrumentId(), it.sideRaw(), it.orderTypeRaw(), it.timeInForceRaw(), it.priceTicks(),
            it.quantityLots(), it.quoteAmount(), it.stopPriceTicks(), it.trailingDeltaBasisPoints(), it.displayLots(),
            it.expireTimeNs(), it.selfTradePreventionRaw(), it.sessionId(), origin(it.cancelOnDisconnect()),
            id.word0(), id.word1(), id.word2(), id.word3(), it.minimumLots(), it.pegOffsetLevels(), it.pricingRaw()};
    }

    private long[] newOrderList() {
        final NewOrderListDecoder it = new NewOrderListDecoder().wrapAndApplyHeader(message, 0, messageHeader);
        final var id = it.clientListId();
        final LongStream.Builder fields = LongStream.builder()
            .add(id.word0()).add(id.word1()).add(id.word2()).add(id.word3());
        for (final ListedOrderDecoder order : List.of(it.first(), it.second(), it.third())) {
            fields.add(order.clientOrderId0()).add(order.clientOrderId1()).add(order.clientOrderId2()).add(order.clientOrderId3())
                .add(order.priceTicks()).add(order.quantityLots()).add(order.stopPriceTicks()).add(order.displayLots())
                .add(order.expireTimeNs()).add(order.trailingDeltaBasisPoints()).add(order.side()).add(order.orderType())
                .add(order.timeInForce()).add(order.selfTradePrevention());
        }
        return fields.add(it.quoteAmount()).add(it.sessionId()).add(it.instrumentId()).add(it.listTypeRaw())
            .add(origin(it.cancelOnDisconnect())).build().toArray();
    }

    private long[] massQuote() {
        final MassQuoteDecoder it = new MassQuoteDecoder().wrapAndApplyHeader(message, 0, messageHeader);
        final LongStream.Builder fields = LongStream.builder().add(it.sessionId()).add(it.quoteSetId());
        for (final MassQuoteDecoder.QuotesDecoder quote : it.quotes()) {
            fields.add(quote.bidPriceTicks()).add(quote.bidQuantityLots()).add(quote.askPriceTicks())
                .add(quote.askQuantityLots()).add(quote.instrumentId());
        }
        return fields.build().toArray();
    }

    private long[] replaceOrder() {
        final ReplaceOrderDecoder it = new ReplaceOrderDecoder().wrapAndApplyHeader(message, 0, messageHeader);
        final var id = it.clientOrderId();
        final var original = it.originalClientOrderId();
        return new long[] {0, 0, it.orderTypeRaw(), it.timeInForceRaw(), it.priceTicks(), it.quantityLots(), it.quoteAmount(),
            it.stopPriceTicks(), it.trailingDeltaBasisPoints(), it.displayLots(), it.expireTimeNs(),
            it.selfTradePreventionRaw(), it.sessionId(), origin(it.cancelOnDisconnect()),
            id.word0(), id.word1(), id.word2(), id.word3(), it.minimumLots(), it.pegOffsetLevels(), it.pricingRaw(),
            it.originalOrderId(), original.word0(), original.word1(), original.word2(), original.word3(), it.mode()};
    }

    private Command rareCommand(final int templateId, final long timestampNs, final long accountId) {
        final CommandKind kind;
        final long[] fields;
        switch (templateId) {
            case DepositDecoder.TEMPLATE_ID -> {
                final DepositDecoder it = new DepositDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.DEPOSIT;
                fields = new long[] {it.assetId(), it.amount(), it.idempotencyId().high(), it.idempotencyId().low()};
            }
            case RequestWithdrawalDecoder.TEMPLATE_ID -> {
                final var it = new RequestWithdrawalDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.WITHDRAW;
                fields = new long[] {it.assetId(), it.amount(), it.idempotencyId().high(), it.idempotencyId().low(),
                    it.settleAtOnce() == 1 ? 1 : 0};
            }
            case FinishWithdrawalDecoder.TEMPLATE_ID -> {
                final var it = new FinishWithdrawalDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.FINISH_WITHDRAWAL;
                fields = new long[] {it.withdrawalId(), it.outcomeRaw()};
            }
            case TransferDecoder.TEMPLATE_ID -> {
                final TransferDecoder it = new TransferDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.TRANSFER;
                fields = new long[] {it.toAccountId(), it.assetId(), it.amount(), it.idempotencyId().high(),
                    it.idempotencyId().low()};
            }
            case CreateAccountDecoder.TEMPLATE_ID -> {
                final var it = new CreateAccountDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.CREATE_ACCOUNT;
                fields = new long[] {it.externalId().high(), it.externalId().low(), it.masterAccountId()};
            }
            case BlockAccountDecoder.TEMPLATE_ID -> {
                final BlockAccountDecoder it = new BlockAccountDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.BLOCK_ACCOUNT;
                fields = new long[] {it.targetAccountId(), it.blocked()};
            }
            case BlockSessionDecoder.TEMPLATE_ID -> {
                final BlockSessionDecoder it = new BlockSessionDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.BLOCK_SESSION;
                fields = new long[] {it.targetAccountId(), it.sessionId(), it.blocked()};
            }
            case SetAccountSettingsDecoder.TEMPLATE_ID -> {
                final var it = new SetAccountSettingsDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.ACCOUNT_SETTINGS;
                fields = new long[] {it.targetAccountId(), it.tradeGroup(), it.feeTier(), it.maxOpenOrders(),
                    it.maxOpenNotional()};
            }
            case SetFeeRatesDecoder.TEMPLATE_ID -> {
                final SetFeeRatesDecoder it = new SetFeeRatesDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.FEE_RATES;
                fields = new long[] {it.instrumentId(), it.feeTier(), it.makerFeePpm(), it.takerFeePpm()};
            }
            case DefineAssetDecoder.TEMPLATE_ID -> {
                final DefineAssetDecoder it = new DefineAssetDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.DEFINE_ASSET;
                fields = new long[] {it.symbol().word0(), it.symbol().word1(), it.decimals()};
            }
            case DefineInstrumentDecoder.TEMPLATE_ID -> {
                kind = CommandKind.DEFINE_INSTRUMENT;
                fields = instrument();
            }
            default -> {
                return controlCommand(templateId, timestampNs, accountId);
            }
        }
        return new Command(kind, timestampNs, accountId, fields);
    }

    private Command controlCommand(final int templateId, final long timestampNs, final long accountId) {
        final CommandKind kind;
        final long[] fields;
        switch (templateId) {
            case SetInstrumentStateDecoder.TEMPLATE_ID -> {
                final var it = new SetInstrumentStateDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.INSTRUMENT_STATE;
                fields = new long[] {it.instrumentId(), it.stateRaw()};
            }
            case RemoveInstrumentDecoder.TEMPLATE_ID -> {
                kind = CommandKind.REMOVE_INSTRUMENT;
                fields = new long[] {new RemoveInstrumentDecoder().wrapAndApplyHeader(message, 0, messageHeader).instrumentId()};
            }
            case SetSelfTradePreventionDecoder.TEMPLATE_ID -> {
                kind = CommandKind.DEFAULT_PREVENTION;
                fields = new long[] {new SetSelfTradePreventionDecoder().wrapAndApplyHeader(message, 0, messageHeader).modeRaw()};
            }
            case SetLimitDecoder.TEMPLATE_ID -> {
                final SetLimitDecoder it = new SetLimitDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                kind = CommandKind.SET_LIMIT;
                fields = new long[] {it.whichRaw(), it.value()};
            }
            default -> throw new IllegalArgumentException("no command: templateId=" + templateId);
        }
        return new Command(kind, timestampNs, accountId, fields);
    }

    private long[] instrument() {
        final DefineInstrumentDecoder it = new DefineInstrumentDecoder().wrapAndApplyHeader(message, 0, messageHeader);
        return new long[] {it.symbol().word0(), it.symbol().word1(), it.tickQuoteUnits(), it.lotBaseUnits(),
            it.minQuantityLots(), it.maxQuantityLots(), it.maxPriceTicks(), it.minNotional(), it.maxNotional(),
            it.baseAssetId(), it.quoteAssetId(), it.makerFeePpm(), it.takerFeePpm(), it.priceRangeBasisPoints(),
            it.priceBandBasisPoints(), it.priceBandMode(), it.referencePriceTicks(), it.initialStateRaw(),
            it.referenceWindowMs()};
    }
}
