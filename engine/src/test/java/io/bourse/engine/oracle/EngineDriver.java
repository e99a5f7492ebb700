package io.bourse.engine.oracle;

import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentRule;
import io.bourse.engine.MassQuoteRequest;
import io.bourse.engine.OrderListRequest;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.SelfTradePrevention;

import java.util.Objects;

/** Executes commands on the real engine and records its events. */
final class EngineDriver {
    static final int GATEWAY_ID = 1;
    static final int OTHER_GATEWAY_ID = 2;

    final EngineRecorder recorder = new EngineRecorder();
    final Engine engine;
    private final CommandHeader header = new CommandHeader();
    private final OrderRequest request = new OrderRequest();
    private final OrderListRequest list = new OrderListRequest();
    private final MassQuoteRequest quotes = new MassQuoteRequest();
    private final InstrumentDefinition definition = new InstrumentDefinition();
    private final InstrumentChange change = new InstrumentChange();

    EngineDriver(final EngineLimits limits) {
        engine = new Engine(limits, recorder, RuleLevel.oldest());
    }

    EngineDriver(final Engine engine) {
        this.engine = engine;
    }

    /** Executes a command and leaves its events in the recorder's log. */
    void execute(final Command command) {
        final int gatewayId = command.gatewayId();
        execute(engine.lastInSequence(gatewayId) < 0 ? GATEWAY_ID : gatewayId, command);
    }

    /** Executes a command with the gateway's next sequence number. */
    void execute(final int gatewayId, final Command command) {
        recorder.log.clear();
        header.timestampNs = command.timestampNs();
        header.accountId = command.accountId();
        header.gatewayId = gatewayId;
        header.clientSessionId = command.session();
        header.correlationId = command.request();
        final long[] it = command.fields();
        if (command.kind() == CommandKind.LOGON) {
            header.gatewayId = (int) it[0];
            if (!engine.gatewayLogon(header, it[1])) {
                recorder.log.add(EventKind.LOGON_REFUSED, it[0], it[1]);
            }
        } else if (command.kind() == CommandKind.RULES) {
            engine.raiseRuleLevel(Objects.requireNonNullElse(RuleLevel.of((int) it[0]), RuleLevel.oldest()));
        } else if (command.kind() == CommandKind.STORAGE) {
            if (!engine.storage((int) it[0], (int) it[1], it[2] != 0)) {
                recorder.log.add(EventKind.STORAGE_REFUSED, it[0], it[1]);
            }
        } else if (command.kind() == CommandKind.GATEWAY_CLOSED) {
            engine.gatewayClosed((int) it[0], command.timestampNs());
        } else if (command.kind() == CommandKind.TIMER) {
            header.gatewayId = 0;
            header.inSequence = 0;
            engine.onTimer(header);
        } else {
            header.inSequence = engine.lastInSequence(gatewayId) + 1;
            if (engine.admit(header)) {
                sequenced(command, it);
            }
        }
        recorder.log.add(EventKind.DEADLINE, engine.nextDeadlineNs());
    }

    private void sequenced(final Command command, final long[] it) {
        switch (command.existsAt(engine.ruleLevel().code()) ? command.kind() : CommandKind.MALFORMED) {
            case MALFORMED -> engine.rejectMalformed(header);
            case WITH_DEADLINE -> {
                if (engine.isLate(header, it[0])) {
                    engine.rejectLate(header, new ClientOrderId().set(it[1], it[2], it[3], it[4]), it[5] != 0);
                } else {
                    engine.rejectMalformed(header);
                }
            }
            case NEW_ORDER -> engine.newOrder(header, fill(request, it));
            case NEW_ORDER_LIST -> engine.newOrderList(header, list(command));
            case CANCEL_ORDER_LIST -> engine.cancelOrderList(header, it[0]);
            case MASS_QUOTE -> engine.massQuote(header, quotes(it));
            case RESET_PROTECTION -> engine.resetProtection(header, (int) it[3], it[0], it[1], (int) it[2], it[4]);
            case CANCEL_UNFILLED ->
                engine.cancelUnfilledOrder(header, it[0], new ClientOrderId().set(it[1], it[2], it[3], it[4]));
            case CANCEL -> engine.cancelOrder(header, it[0], new ClientOrderId().set(it[1], it[2], it[3], it[4]));
            case CANCEL_ALL -> engine.cancelAll(header, (int) it[0], (int) it[1], it[2]);
            case AMEND -> engine.amendOrder(header, it[0], new ClientOrderId().set(it[1], it[2], it[3], it[4]), it[5], it[6]);
            case AMEND_AND_RENAME -> engine.amendOrder(header, it[0], new ClientOrderId().set(it[1], it[2], it[3], it[4]), it[5],
                it[6], new ClientOrderId().set(it[7], it[8], it[9], it[10]));
            case REPLACE -> engine.replaceOrder(header, it[Command.ORIGINAL],
                new ClientOrderId().set(it[22], it[23], it[24], it[25]), fill(request, it), (int) it[Command.MODE]);
            case OPEN_SESSION -> engine.openSession(header, (int) it[0]);
            case END_SESSION -> engine.endSession(header, it[0]);
            case DEAD_MAN_TIMER -> engine.setDeadManTimer(header, it[0]);
            case USE_NONCE -> engine.useNonce(header, it[0], it[1]);
            case BLOCK_ACCOUNT -> engine.accounts().blockAccount(header, it[0], (int) it[1]);
            case BLOCK_SESSION -> engine.accounts().blockSession(header, it[0], it[1], (int) it[2]);
            case ACCOUNT_SETTINGS -> engine.accounts().setAccountSettings(header, it[0], it[1], (int) it[2], (int) it[3], it[4]);
            case FEE_RATES -> engine.markets().setFeeRates(header, (int) it[0], (int) it[1], (int) it[2], (int) it[3]);
            case TRANSFER -> engine.accounts().transfer(header, it[0], (int) it[1], it[2], it[3], it[4]);
            case DEPOSIT -> engine.accounts().deposit(header, (int) it[0], it[1], it[2], it[3]);
            case PLAY_MONEY -> engine.accounts().depositPlayMoney(header, (int) it[0], it[1], it[2], it[3]);
            case DECLARE_KIND -> engine.accounts().declareExchangeKind(header, (int) it[0]);
            case WITHDRAW -> engine.accounts().requestWithdrawal(header, (int) it[0], it[1], it[2], it[3], it[4] != 0);
            case FINISH_WITHDRAWAL -> engine.accounts().finishWithdrawal(header, it[0], (int) it[1]);
            case CREATE_ACCOUNT -> createAccount(it);
            case FEE_ASSET -> engine.accounts().setFeeAsset(header, (int) it[0]);
            case DEFAULT_PREVENTION -> engine.accounts().setSelfTradePrevention(header, (int) it[0]);
            case REMOVE_ASSET -> engine.markets().removeAsset(header, (int) it[0]);
            case REMOVE_INSTRUMENT -> engine.markets().removeInstrument(header, (int) it[0]);
            case SET_LIMIT -> engine.markets().setLimit(header, (int) it[0], (int) it[1]);
            case REFERENCE_PRICE -> engine.markets().setReferencePrice(header, (int) it[0], it[1]);
            case CHANGE_INSTRUMENT -> engine.markets().changeInstrument(header, change(it, it[1]));
            case CHANGE_MAX_PRICE -> engine.markets().changeInstrument(header, change(it, 0), it[1]);
            case DEFINE_ASSET -> engine.markets().defineAsset(header, it[0], it[1], (int) it[2]);
            case DEFINE_INSTRUMENT -> engine.markets().defineInstrument(header, definition(it));
            case INSTRUMENT_STATE -> engine.markets().setInstrumentState(header, (int) it[0], (int) it[1]);
            default -> throw new IllegalArgumentException("not a sequenced command: " + command);
        }
    }

    private InstrumentChange change(final long[] it, final long effectiveNs) {
        change.instrumentId = (int) it[0];
        change.effectiveNs = effectiveNs;
        for (final InstrumentRule rule : InstrumentRule.values()) {
            change.set(rule, it[Command.RULES + rule.ordinal()]);
        }
        return change;
    }

    private OrderListRequest list(final Command command) {
        list.listType = command.intField(Command.LIST_TYPE);
        list.clientListId.set(command.field(0), command.field(1), command.field(2), command.field(3));
        for (int i = 0; i < list.orders.length; i++) {
            fill(list.orders[i], command.order(i).fields());
        }
        return list;
    }

    private MassQuoteRequest quotes(final long[] it) {
        quotes.sessionId = it[Command.QUOTE_SESSION];
        quotes.quoteSetId = (int) it[Command.QUOTE_SET];
        quotes.count = (it.length - Command.QUOTES) / Command.QUOTE_FIELDS;
        for (int i = 0; i < quotes.count; i++) {
            final int quote = Command.QUOTES + i * Command.QUOTE_FIELDS;
            quotes.quotes[i].bidPriceTicks = it[quote];
            quotes.quotes[i].bidQuantityLots = it[quote + 1];
            quotes.quotes[i].askPriceTicks = it[quote + 2];
            quotes.quotes[i].askQuantityLots = it[quote + 3];
            quotes.quotes[i].instrumentId = (int) it[quote + 4];
        }
        return quotes;
    }

    private void createAccount(final long[] it) {
        if (it.length <= Command.FIRST_PREVENTION) {
            engine.accounts().createAccount(header, it[0], it[1], it[2]);
            return;
        }
        engine.accounts().compose(header, funds -> {
            funds.createAccount(it[0], it[1], it[2]);
            final SelfTradePrevention mode = SelfTradePrevention.of((int) it[Command.FIRST_PREVENTION]);
            return funds.setSelfTradePrevention(funds.result().subjectId, mode);
        });
    }

    private OrderRequest fill(final OrderRequest request, final long[] it) {
        request.instrumentId = (int) it[Command.INSTRUMENT];
        request.side = (int) it[Command.SIDE];
        request.orderType = (int) it[Command.TYPE];
        request.timeInForce = (int) it[Command.TIME_IN_FORCE];
        request.priceTicks = it[Command.PRICE];
        request.quantityLots = it[Command.QUANTITY];
        request.quoteAmount = it[Command.AMOUNT];
        request.stopPriceTicks = it[Command.STOP];
        request.trailingDeltaBasisPoints = (int) it[Command.TRAILING];
        request.displayLots = it[Command.DISPLAY];
        request.expireTimeNs = it[Command.EXPIRES];
        request.selfTradePrevention = (int) it[Command.PREVENTION];
        request.sessionId = it[Command.SESSION];
        final boolean isMarked = it[Command.ON_DISCONNECT] == Command.MAY_BE_RETRY;
        request.cancelOnDisconnect = it[Command.ON_DISCONNECT] != 0 && !isMarked;
        request.mayBeRetry = isMarked && engine.rules().since(RuleLevel.V0_13);
        request.clientOrderId.set(it[Command.ID], it[Command.ID + 1], it[Command.ID + 2], it[Command.ID + 3]);
        request.minimumLots = it[Command.MINIMUM];
        request.pegOffsetLevels = (int) it[Command.PEG_OFFSET];
        request.pricing = (int) it[Command.PRICING];
        return request;
    }

    private InstrumentDefinition definition(final long[] it) {
        definition.symbol0 = it[0];
        definition.symbol1 = it[1];
        definition.tickQuoteUnits = it[2];
        definition.lotBaseUnits = it[3];
        definition.minQuantityLots = it[4];
        definition.maxQuantityLots = it[5];
        definition.maxPriceTicks = it[6];
        definition.minNotional = it[7];
        definition.maxNotional = it[8];
        definition.baseAssetId = (int) it[9];
        definition.quoteAssetId = (int) it[10];
        definition.makerFeePpm = (int) it[11];
        definition.takerFeePpm = (int) it[12];
        definition.priceRangeBasisPoints = (int) it[13];
        definition.priceBandBasisPoints = (int) it[14];
        definition.priceBandMode = (int) it[15];
        definition.referencePriceTicks = it[16];
        definition.initialState = (int) it[17];
        definition.referenceWindowMs = (int) it[18];
        return definition;
    }
}
