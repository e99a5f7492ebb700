package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;

/**
 * An independent implementation of docs/contribute/engine.md, written for clarity with flat lists, linear scans and BigInteger.
 * It shares only the commands and outcome codes with the engine.
 */
final class NaiveEngine {
    final NaiveState state;
    final NaiveTransfers transfers;
    private final NaiveLedger ledger;
    private final NaiveLifecycle lifecycle;
    private final NaiveStops stops;
    private final NaiveMatching matching;
    private final NaiveOrderCommands orders;
    private final NaiveOrderLists lists;
    private final NaiveQuotes quotes;
    private final NaiveAccountCommands accounts;
    private final NaiveDefinitions definitions;
    private final NaiveSessions sessions;
    private final NaiveMarkets markets;
    private final NaiveNonces nonces;

    NaiveEngine(final EngineLimits limits) {
        state = new NaiveState(limits);
        ledger = new NaiveLedger(state);
        lifecycle = new NaiveLifecycle(state, ledger);
        stops = new NaiveStops(state, lifecycle);
        final NaiveValidator validator = new NaiveValidator(state, ledger);
        matching = new NaiveMatching(state, ledger, validator, lifecycle, stops);
        orders = new NaiveOrderCommands(state, ledger, validator, lifecycle, stops, matching);
        lists = new NaiveOrderLists(state, validator, lifecycle, orders);
        quotes = new NaiveQuotes(state, validator, lifecycle, orders);
        sessions = new NaiveSessions(state, lifecycle);
        accounts = new NaiveAccountCommands(state, lifecycle, sessions);
        transfers = new NaiveTransfers(state, ledger);
        definitions = new NaiveDefinitions(state);
        nonces = new NaiveNonces(state);
        markets = new NaiveMarkets(state, lifecycle, new NaiveAuctions(state, lifecycle, matching, stops));
    }

    int assetCount() {
        return definitions.assetCount();
    }

    boolean admitOnce(final Command nonce) {
        return nonces.use(nonce) == null;
    }

    /** Executes a command and leaves its events in {@code state.log}. */
    void execute(final Command command) {
        final int gatewayId = command.gatewayId();
        execute(sessions.gateway(gatewayId) == null ? EngineDriver.GATEWAY_ID : gatewayId, command);
    }

    /** Executes a command with the gateway's next sequence number. */
    void execute(final int gatewayId, final Command command) {
        state.log.clear();
        if (command.kind() == CommandKind.LOGON) {
            logon(command);
        } else if (command.kind() == CommandKind.RULES) {
            raiseRules(command.intField(0));
        } else if (command.kind() == CommandKind.STORAGE) {
            storage(command.intField(0), command.intField(1), command.field(2) != 0);
        } else if (command.kind() == CommandKind.GATEWAY_CLOSED) {
            sessions.close(command.intField(0), command.timestampNs());
        } else {
            sequenced(gatewayId, command);
        }
        state.log.add(EventKind.DEADLINE, nextDeadlineNs());
    }

    private void sequenced(final int gatewayId, final Command command) {
        if (command.kind() != CommandKind.TIMER) {
            sessions.gateway(gatewayId).lastInSequence++;
        }
        RejectReason reason = command.session() == 0 ? null : sessions.admit(command);
        final boolean isNew = reason == null;
        state.nowNs = Math.max(state.nowNs, command.timestampNs());
        stops.beginCommand();
        doDueWork();
        final NaiveResult result = new NaiveResult();
        if (isNew) {
            if (command.kind() == CommandKind.NEW_ORDER || command.kind() == CommandKind.NEW_ORDER_LIST) {
                stops.activate(matching);
            }
            reason = dispatch(gatewayId, command, result);
        }
        stops.activate(matching);
        state.flush();
        if (isNew && command.session() != 0) {
            result.report = ++state.account(command.accountId()).reports;
        }
        result.write(state.log, reason);
    }

    private void raiseRules(final int level) {
        if (level <= state.rules || level > 13) {
            return;
        }
        if (!state.hasRulesOf9()) {
            state.quoteSets.forEach(set -> set.usedNs = state.nowNs);
        }
        state.rules = level;
    }

    /** Handles a storage report. It has no account or gateway and does not run due work. */
    private void storage(final int member, final int members, final boolean isLow) {
        if (members < 1 || members > NaiveState.MEMBERS_MAX || member < 0 || member >= members) {
            state.log.add(EventKind.STORAGE_REFUSED, member, members);
            return;
        }
        state.members = members;
        state.lowMembers.removeIf(low -> low == member || low >= members);
        if (isLow) {
            state.lowMembers.add(member);
        }
    }

    private void logon(final Command command) {
        final int id = command.intField(0);
        final long epoch = command.field(1);
        NaiveSessions.Gateway gateway = sessions.gateway(id);
        if (gateway == null ? sessions.gateways.size() >= state.limits.gateways() : epoch < gateway.epoch) {
            state.log.add(EventKind.LOGON_REFUSED, id, epoch);
            return;
        }
        state.nowNs = Math.max(state.nowNs, command.timestampNs());
        if (gateway == null) {
            gateway = new NaiveSessions.Gateway();
            gateway.id = id;
            gateway.epoch = epoch;
            sessions.gateways.add(gateway);
        }
        gateway.closed = false;
        if (epoch > gateway.epoch) {
            gateway.epoch = epoch;
            gateway.lastInSequence = 0;
            sessions.lose(gateway);
        }
        state.log.add(EventKind.LOGGED_ON, id, epoch, gateway.lastInSequence);
    }

    /** Processes expiries, dead-man timers and disconnected clients, up to the per-command limit. */
    private void doDueWork() {
        int budget = state.limits.expiriesPerCommand();
        int cancelled = 0;
        for (; budget > 0; budget--) {
            final NaiveOrder order = state.nextDue();
            if (order != null) {
                lifecycle.expireDue(order);
                continue;
            }
            final NaiveAccount account = nextTimer();
            if (account == null) {
                break;
            }
            account.deadlineNs = 0;
            state.log.add(EventKind.DEAD_MAN_TIMER, account.id, 0);
            cancelled += lifecycle.cancelAll(it -> it.accountId == account.id, CloseReason.DEAD_MAN_TIMER);
            if (state.rules >= 11 && cancelled >= state.limits.openOrdersPerAccount()) {
                budget = 0;
                break;
            }
        }
        budget = sessions.giveUp(budget);
        markets.doDueWork();
        for (final NaiveInstrument instrument : state.instruments) {
            budget = instrument.state == NaiveInstrument.DELISTED ? markets.cancelDelisted(instrument, budget) : budget;
        }
        if (state.hasRulesOf9()) {
            reclaim(state.nowNs - 7 * 86_400_000_000_000L);
        }
    }

    /** Removes from crowded tables what was not used after a time. */
    private void reclaim(final long untilNs) {
        if (state.sessions.size() >= state.sessionsMax / 2) {
            state.sessions.removeIf(it -> it.gateway == 0 && it.usedNs <= untilNs);
        }
        if (state.quoteSets.size() >= state.quoteSetsMax / 2) {
            state.quoteSets.stream().filter(set -> set.usedNs <= untilNs &&
                state.open.stream().anyMatch(order -> order.accountId == set.accountId && order.quoteSet == set.id))
                .forEach(set -> set.usedNs = state.nowNs);
            state.quoteSets.removeIf(set -> set.usedNs <= untilNs);
        }
    }

    private NaiveAccount nextTimer() {
        NaiveAccount next = null;
        for (final NaiveAccount account : state.accounts) {
            if (account.deadlineNs != 0 && account.deadlineNs <= state.nowNs &&
                (next == null || account.deadlineNs < next.deadlineNs)) {
                next = account;
            }
        }
        return next;
    }

    private long nextDeadlineNs() {
        long deadline = Math.min(sessions.nextDeadlineNs(), markets.nextDeadlineNs());
        for (final NaiveOrder order : state.open) {
            if (order.timeInForce == NaiveOrder.GTD) {
                deadline = Math.min(deadline, order.expires);
            }
            if (order.sessionEnded || state.instrument(order.instrumentId).state == NaiveInstrument.DELISTED) {
                deadline = Math.min(deadline, state.nowNs);
            }
        }
        for (final NaiveAccount account : state.accounts) {
            if (account.deadlineNs != 0) {
                deadline = Math.min(deadline, account.deadlineNs);
            }
        }
        for (final NaiveInstrument instrument : state.instruments) {
            if (instrument.state == NaiveInstrument.TRADING && !instrument.waiting.isEmpty()) {
                deadline = Math.min(deadline, state.nowNs);
            }
        }
        return Math.max(deadline, state.nowNs);
    }

    private RejectReason dispatch(final int gatewayId, final Command command, final NaiveResult result) {
        return switch (command.existsAt(state.rules) ? command.kind() : CommandKind.MALFORMED) {
            case NEW_ORDER -> orders.enter(command, result);
            case REPLACE -> orders.replace(command, result);
            case AMEND, AMEND_AND_RENAME -> orders.amend(command, result);
            case NEW_ORDER_LIST -> lists.enter(command, result);
            case CANCEL_ORDER_LIST -> lists.cancel(command, result);
            case MASS_QUOTE -> quotes.quote(command, result);
            case RESET_PROTECTION -> quotes.reset(command, result);
            case CANCEL, CANCEL_UNFILLED -> orders.cancel(command, result);
            case CANCEL_ALL -> orders.cancelAll(command, result);
            case OPEN_SESSION -> sessions.open(command, gatewayId, result);
            case END_SESSION -> accounts.endSession(command, gatewayId, result);
            case DEAD_MAN_TIMER -> accounts.setDeadManTimer(command, result);
            case BLOCK_ACCOUNT -> accounts.blockAccount(command, result);
            case BLOCK_SESSION -> accounts.blockSession(command, result);
            case ACCOUNT_SETTINGS -> accounts.settings(command, result);
            case FEE_RATES -> markets.feeRates(command, result);
            case TRANSFER -> transfers.transfer(command, assetCount(), result);
            case DEPOSIT -> transfers.deposit(command, assetCount(), result);
            case PLAY_MONEY -> transfers.deposit(command, assetCount(), result);
            case DECLARE_KIND -> transfers.declare(command, result);
            case WITHDRAW -> transfers.withdraw(command, assetCount(), result);
            case FINISH_WITHDRAWAL -> transfers.finish(command, result);
            case CREATE_ACCOUNT -> createAccount(command, result);
            case DEFINE_ASSET -> definitions.asset(command, result);
            case DEFINE_INSTRUMENT -> definitions.instrument(command, result);
            case INSTRUMENT_STATE, REFERENCE_PRICE, CHANGE_INSTRUMENT, CHANGE_MAX_PRICE -> markets.execute(command, result);
            case REMOVE_ASSET, REMOVE_INSTRUMENT, SET_LIMIT ->
                command.accountId() != 0 ? RejectReason.NOT_AUTHORISED : operate(command, result);
            case USE_NONCE -> nonces.use(command);
            case FEE_ASSET -> accounts.feeAsset(command, result);
            case DEFAULT_PREVENTION -> accounts.prevention(command, result);
            case WITH_DEADLINE -> command.field(0) < state.nowNs ? late(command, result) : RejectReason.MALFORMED;
            case TIMER -> null;
            default -> RejectReason.MALFORMED;
        };
    }

    private static RejectReason late(final Command command, final NaiveResult result) {
        result.echo(command.fields(), 1);
        result.status = command.field(5) == 0 ? 0 : OrderStatus.REJECTED.code();
        return RejectReason.DEADLINE_EXCEEDED;
    }

    private RejectReason operate(final Command command, final NaiveResult result) {
        return switch (command.kind()) {
            case REMOVE_ASSET -> definitions.removeAsset(command.field(0), transfers, result);
            case REMOVE_INSTRUMENT -> definitions.removeInstrument(command.field(0), result);
            default -> NaiveLimits.set(this, sessions.gateways.size(), command.intField(0), command.intField(1));
        };
    }

    private RejectReason createAccount(final Command command, final NaiveResult result) {
        final RejectReason reason = definitions.account(command, result);
        return reason != null || command.fields().length <= Command.FIRST_PREVENTION ? reason : accounts.prevention(
            new Command(CommandKind.DEFAULT_PREVENTION, 0, result.subject, new long[] {command.field(Command.FIRST_PREVENTION)}),
            result);
    }
}
