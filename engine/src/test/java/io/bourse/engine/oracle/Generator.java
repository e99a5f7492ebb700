package io.bourse.engine.oracle;

import io.bourse.engine.Engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Generates commands from the seed's weights and the oracle's state. Some commands are deliberately invalid. */
final class Generator {
    private static final int ASSETS = 3;
    private static final int TRADERS = 5;
    private static final int REPEATABLE = 12;
    private static final int SECONDS_ODDS = 300;
    private static final long RECONNECT_NS = 10_000_000_000L;
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final long[] HOSTILE = {0, -1, 1, 2, Long.MAX_VALUE, Long.MIN_VALUE, Integer.MAX_VALUE, Integer.MIN_VALUE,
        Long.MAX_VALUE / 2, 1L << 32, (1L << 32) + 1, 4_000_000_000L, 3_037_000_500L, 99, 255, -2, 8, 10_000};

    private final Swarm swarm;
    private final OrderGenerator orders;
    /** The last commands with an id. */
    private final Command[] repeatable = new Command[REPEATABLE];
    private int repeatableCount;
    private long nowNs = 1_000;
    private long lastTransferId = 100;

    Generator(final Swarm swarm) {
        this.swarm = swarm;
        orders = new OrderGenerator(swarm);
    }

    /** Assets, accounts with money, instruments. */
    List<Command> setUp() {
        final List<Command> commands = new ArrayList<>();
        commands.add(command(CommandKind.LOGON, 0, EngineDriver.GATEWAY_ID, 1));
        commands.add(command(CommandKind.LOGON, 0, EngineDriver.OTHER_GATEWAY_ID, 1));
        // Some runs begin with the earlier rules, and some of those are upgraded on the way.
        commands.add(command(CommandKind.RULES, 0, swarm.pick(8, 9, 10, 11, 12, 13)));
        for (int asset = 1; asset <= ASSETS; asset++) {
            commands.add(command(CommandKind.DEFINE_ASSET, 0, 'A' + asset, 0, asset == 1 ? swarm.pick(0, 2) : 0));
        }
        for (int account = 1; account <= TRADERS; account++) {
            commands.add(command(CommandKind.CREATE_ACCOUNT, 0, account, 7, account > 3 ? swarm.pick(0, 0, 0, 1) : 0));
        }
        commands.add(instrument(1, 3, 'X'));
        commands.add(instrument(2, 3, 'Y'));
        if (swarm.oneIn(2)) {
            commands.add(instrument(1, 2, 'Z'));
        }
        for (int account = 1; account <= TRADERS; account++) {
            for (int asset = 1; asset <= ASSETS; asset++) {
                final long amount = swarm.wealth * swarm.quantityMax * (asset == ASSETS ? swarm.basePrice * 2 : 300);
                commands.add(command(CommandKind.DEPOSIT, account, asset, amount, 0, account * 10L + asset));
            }
        }
        return commands;
    }

    private Command instrument(final int base, final int quote, final char symbol) {
        final boolean capped = swarm.oneIn(3);
        final long lot = base == 1 ? swarm.pick(100, 200) : swarm.pick(1, 3);
        final long minimum = swarm.pick(1, 1, 2);
        final int takerPpm = swarm.oneIn(12) ? 1_000_000 : swarm.pick(0, 1_000, 2_500);
        final long maxPrice = capped ? swarm.basePrice + 2L * swarm.spread : 1_000_000;
        return command(CommandKind.DEFINE_INSTRUMENT, 0, symbol, 0, swarm.pick(1, 1, 3), lot, minimum,
            minimum + swarm.quantityMax * (capped ? 2L : 1_000L), maxPrice, swarm.pick(0, 0, 30),
            swarm.oneIn(3) ? swarm.basePrice * swarm.quantityMax * 200 : Long.MAX_VALUE, base, quote,
            swarm.oneIn(12) ? 250_000 : Math.max(-takerPpm, swarm.pick(0, 100, 1_000, -500, -100_000)), takerPpm,
            swarm.random.nextInt(100) < swarm.rangePercent ? swarm.pick(100, 500, 2_000, 20_000) : 0,
            swarm.random.nextInt(100) < swarm.bandPercent ? swarm.pick(500, 1_000, 2_500) : 0, swarm.random.nextInt(2),
            Math.min(maxPrice, swarm.pick(0, 1, 1) * swarm.basePrice), NaiveInstrument.TRADING, swarm.pick(0, 0, 7, 60));
    }

    Command next(final NaiveEngine oracle) {
        // Time occasionally jumps, so that more work is due than one command may process.
        nowNs += swarm.oneIn(swarm.jumpOdds) ? swarm.horizonNs : swarm.stepNs == 0 ? 0 : swarm.random.nextInt(swarm.stepNs + 1);
        if (swarm.sessionOdds > 0 && swarm.oneIn(SECONDS_ODDS)) {
            // Let the reconnect period, idle sessions or a period of transfer ids expire.
            nowNs += swarm.oneIn(3) ? swarm.pick(1, 1, 30) * DAY_NS : RECONNECT_NS;
        }
        if (swarm.oneIn(swarm.millisecondsOdds)) {
            // Reference prices move, auctions are indicated and end.
            nowNs += swarm.pick(1, 1, 2, 5, 20, 100) * 1_000_000L;
        }
        if (swarm.oneIn(swarm.repeatOdds) && repeatableCount > 0) {
            return repeat();
        }
        final CommandKind kind = kind(oracle.state);
        final long[] it = new long[kind.fieldCount()];
        long account = 1 + swarm.random.nextInt(oracle.state.accounts.size() - 1);
        switch (kind) {
            case NEW_ORDER -> orders.fill(it, oracle.state, null);
            case NEW_ORDER_LIST -> orders.fillList(it, oracle.state);
            case MASS_QUOTE -> account = orders.fillQuotes(it, oracle.state, account);
            case CANCEL_ORDER_LIST -> {
                final NaiveOrder order = anyOrder(oracle.state);
                it[0] = order == null ? swarm.random.nextInt(50) : order.listId == 0 ? order.id : order.listId;
                account = order == null ? account : order.accountId;
            }
            case CANCEL, CANCEL_UNFILLED -> {
                final NaiveOrder order = anyOrder(oracle.state);
                orders.reference(it, 0, order);
                account = order == null ? account : swarm.oneIn(20) ? 0 : order.accountId;
            }
            case AMEND, AMEND_AND_RENAME -> {
                final NaiveOrder order = anyOrder(oracle.state);
                orders.reference(it, 0, order);
                orders.amend(it, oracle.state, order);
                if (kind == CommandKind.AMEND_AND_RENAME) {
                    orders.name(it, Command.NEW_ID);
                }
                if (swarm.oneIn(10)) {
                    it[5 + swarm.random.nextInt(2)] = Engine.UNCHANGED;
                } else if (swarm.oneIn(20)) {
                    it[5] = Engine.ONLY_LOWER;
                }
                account = order == null ? account : order.accountId;
            }
            case REPLACE -> {
                final NaiveOrder order = anyOrder(oracle.state);
                orders.fill(it, oracle.state, order);
                orders.reference(it, Command.ORIGINAL, order);
                it[Command.MODE] = swarm.random.nextInt(8);
                if (order != null && order.hasClientId() && swarm.oneIn(3)) {
                    for (int word = 0; word < 4; word++) {
                        it[Command.ID + word] = order.clientId(word);
                    }
                }
                account = order == null ? account : order.accountId;
            }
            default -> account = fillOther(kind, it, oracle, account);
        }
        if (kind == CommandKind.NEW_ORDER || kind == CommandKind.REPLACE) {
            orders.fillPricing(it);
        }
        return remember(ofSession(finish(kind, account, it), oracle.state));
    }

    /** Usually assigns the next request number of a session, and sometimes a used number or an unknown session. */
    private Command ofSession(final Command command, final NaiveState state) {
        final boolean isRequest = switch (command.kind()) {
            case NEW_ORDER, NEW_ORDER_LIST, CANCEL_ORDER_LIST, CANCEL, CANCEL_UNFILLED, CANCEL_ALL, AMEND, REPLACE, MASS_QUOTE,
                RESET_PROTECTION, AMEND_AND_RENAME, WITH_DEADLINE -> true;
            default -> false;
        };
        if (!isRequest || !swarm.oneIn(swarm.sessionOdds)) {
            return command;
        }
        int session = 1 + swarm.random.nextInt(3);
        long request = 1 + swarm.random.nextInt(3);
        for (final NaiveSession opened : state.sessions) {
            if (opened.accountId == command.accountId() && !swarm.oneIn(3)) {
                session = (int) opened.id;
                request = opened.lastRequest + swarm.pick(1, 1, 1, 1, 2, 0);
            }
        }
        return new Command(
            command.kind(), command.timestampNs(), command.accountId(), command.fields(), session, request);
    }

    private CommandKind kind(final NaiveState state) {
        if (state.open.size() >= swarm.depthMax && swarm.oneIn(2)) {
            return swarm.oneIn(15) ? CommandKind.CANCEL_ALL : CommandKind.CANCEL;
        }
        for (final NaiveInstrument instrument : state.instruments) {
            if (isPaused(instrument) && swarm.oneIn(instrument.state == NaiveInstrument.AUCTION ? 50 : 12)) {
                return CommandKind.INSTRUMENT_STATE;
            }
        }
        if (state.isStorageLow() && swarm.oneIn(12)) {
            return CommandKind.STORAGE;
        }
        for (final NaiveAccount account : state.accounts) {
            if (account.blocked && swarm.oneIn(12)) {
                return CommandKind.BLOCK_ACCOUNT;
            }
        }
        return CommandKind.VALUES[swarm.weighted(swarm.kindWeights)];
    }

    private static boolean isPaused(final NaiveInstrument instrument) {
        return instrument.state != NaiveInstrument.TRADING && instrument.state != NaiveInstrument.DELISTED;
    }

    /** Changes about a third of the rules, effective now or soon. */
    private void fillChange(final long[] it, final int instrument) {
        set(it, instrument, swarm.pick(0, 1) * (nowNs + swarm.random.nextInt(swarm.horizonNs)), swarm.pick(1, 1, 2, 5),
            swarm.pick(1, 1, 2), swarm.pick(1, 2), swarm.quantityMax * (long) swarm.pick(1, 2, 1_000), swarm.pick(0, 30),
            swarm.oneIn(4) ? swarm.basePrice * swarm.quantityMax * 200 : Long.MAX_VALUE, swarm.pick(0, 500, -300),
            swarm.pick(0, 900), swarm.pick(0, 100, 500, 2_000), swarm.pick(0, 0, 1_000), swarm.pick(0, 1), swarm.pick(0, 3, 60),
            swarm.pick(0, 1, 150));
        Arrays.setAll(it, i -> i < Command.RULES || swarm.oneIn(3) ? it[i] : NaiveMarkets.KEEP);
    }

    private long fillOther(final CommandKind kind, final long[] it, final NaiveEngine oracle, final long account) {
        final NaiveState state = oracle.state;
        final int instrument = 1 + swarm.random.nextInt(state.instruments.size());
        switch (kind) {
            case LOGON -> set(it, 1 + swarm.random.nextInt(4), 1 + swarm.random.nextInt(3));
            case CANCEL_ALL -> set(it, swarm.pick(0, instrument), swarm.pick(255, 0, 1), swarm.pick(0, 1, 2));
            // Occasionally exceed the session limit of an account.
            case OPEN_SESSION -> set(it, 1 + swarm.random.nextInt(swarm.pick(3, 3, 40)));
            case USE_NONCE -> {
                set(it, swarm.random.nextInt(6), 40_000L * swarm.random.nextInt(8) + swarm.pick(0, 1));
                return swarm.oneIn(5) ? 0 : account;
            }
            case RULES -> set(it, swarm.pick(8, 8, 8, 9, 10, 11, 12));
            case WITH_DEADLINE -> {
                set(it, nowNs + swarm.pick(-5, -1, 0, 1), 0, 0, 0, 0, swarm.pick(0, 1));
                orders.name(it, 1);
            }
            case FEE_ASSET -> set(it, swarm.pick(0, 1, 1));
            case DEFAULT_PREVENTION -> set(it, swarm.random.nextInt(6));
            case GATEWAY_CLOSED -> set(it, 1 + swarm.random.nextInt(3));
            case END_SESSION -> set(it, 1 + swarm.random.nextInt(3));
            case RESET_PROTECTION -> set(it, 1 + swarm.random.nextInt(2 * swarm.horizonNs),
                swarm.pick(0, 0, 3, 8) * (1L + swarm.random.nextInt(swarm.quantityMax)), swarm.pick(0, 1, 2, 3, 5),
                1 + swarm.random.nextInt(swarm.pick(2, 2, 40)),
                swarm.pick(0, 0, 0, 1, 2) * (1L + swarm.random.nextInt(swarm.quantityMax)));
            case DEAD_MAN_TIMER -> set(it, swarm.pick(0, 1 + swarm.random.nextInt(swarm.horizonNs)));
            case TRANSFER, DEPOSIT, PLAY_MONEY, WITHDRAW -> {
                // Account 0 pays out collected fees.
                final long payer = kind == CommandKind.TRANSFER && swarm.oneIn(5) ? 0 : account;
                fillTransfer(kind, it, state, payer);
                return payer;
            }
            default -> {
                fillOperator(kind, it, oracle, account, instrument);
                return swarm.oneIn(30) ? account : 0;
            }
        }
        return account;
    }

    private void fillTransfer(final CommandKind kind, final long[] it, final NaiveState state, final long account) {
        final int asset = 1 + swarm.random.nextInt(ASSETS);
        final long has = state.accounts.get((int) account).available[asset].min(java.math.BigInteger.valueOf(1_000_000_000))
            .longValueExact();
        final long amount = swarm.oneIn(6) ? has + swarm.random.nextInt(3) - 1 : 1 + swarm.random.nextLong(1 + has / 8);
        final long id = swarm.oneIn(8) ? lastTransferId - swarm.random.nextInt(4) : ++lastTransferId;
        if (kind == CommandKind.TRANSFER) {
            set(it, 1 + swarm.random.nextInt(state.accounts.size() - 1), asset, amount, 0, id);
        } else if (kind != CommandKind.WITHDRAW) {
            set(it, asset, swarm.random.nextLong(swarm.quantityMax * (asset == ASSETS ? swarm.basePrice * 20 : 3_000)), 0, id);
        } else {
            set(it, asset, amount, 0, id, swarm.random.nextInt(2));
        }
    }

    private void fillOperator(
        final CommandKind kind, final long[] it, final NaiveEngine oracle, final long account, final int instrument) {
        final NaiveState state = oracle.state;
        final int tier = swarm.random.nextInt(3);
        switch (kind) {
            case BLOCK_ACCOUNT -> {
                set(it, account, swarm.pick(0, 0, 1, 2));
                for (final NaiveAccount blocked : state.accounts) {
                    if (blocked.blocked && !swarm.oneIn(4)) {
                        set(it, blocked.id, 0);
                    }
                }
            }
            case BLOCK_SESSION -> set(it, account, 1 + swarm.random.nextInt(3), swarm.random.nextInt(2));
            case ACCOUNT_SETTINGS -> set(it, account, swarm.pick(0, 0, 1, 2), tier, swarm.pick(0, 0, 3, 10),
                swarm.pick(0, 0, 20, 200) * swarm.basePrice);
            case FEE_RATES -> set(it, instrument, tier, swarm.oneIn(12) ? 1_000_000 : swarm.pick(0, 500, -300, -100_000),
                swarm.oneIn(12) ? 300_000 : swarm.pick(0, 900));
            case FINISH_WITHDRAWAL -> set(it, oracle.transfers.pending.isEmpty() ? swarm.random.nextInt(20)
                : oracle.transfers.pending.get(swarm.random.nextInt(oracle.transfers.pending.size())).id(), swarm.pick(1, 2));
            case CREATE_ACCOUNT -> set(it, 1 + swarm.random.nextInt(9), 7, swarm.pick(0, 0, 1, 4));
            case REFERENCE_PRICE -> set(it, instrument, swarm.basePrice + swarm.random.nextInt(swarm.spread));
            case DECLARE_KIND -> set(it, swarm.pick(1, 2));
            case CHANGE_MAX_PRICE -> {
                fillChange(it, instrument);
                it[1] = swarm.oneIn(2) ? 1_000_000 : swarm.basePrice + swarm.random.nextInt(2 * swarm.spread);
            }
            case CHANGE_INSTRUMENT -> fillChange(it, instrument);
            case DEFINE_ASSET -> set(it, oracle.assetCount() < NaiveAccount.ASSETS_MAX / 2 ? 'A' + swarm.random.nextInt(8) : 0, 0,
                swarm.random.nextInt(19));
            case REMOVE_ASSET -> set(it, 1 + swarm.random.nextInt(oracle.assetCount()));
            case REMOVE_INSTRUMENT -> set(it, swarm.pick(instrument, state.instruments.size()));
            case SET_LIMIT -> set(it, 1 + swarm.random.nextInt(NaiveLimits.COUNT), swarm.pick(1, 2, 6, 12, 100, 380, 1_000));
            case DEFINE_INSTRUMENT -> {
                final int base = 1 + swarm.random.nextInt(ASSETS);
                final int quote = swarm.oneIn(10) ? base : 1 + base % ASSETS;
                final long[] defined = instrument(base, quote, (char) ('V' + swarm.random.nextInt(5))).fields();
                System.arraycopy(defined, 0, it, 0, it.length);
            }
            case INSTRUMENT_STATE -> {
                set(it, instrument, swarm.oneIn(100) ? NaiveInstrument.DELISTED : swarm.pick(2, 1, 3, 4, 5, 5, 6, 6, 6));
                for (final NaiveInstrument closed : state.instruments) {
                    if (isPaused(closed) && !swarm.oneIn(4)) {
                        set(it, closed.id, NaiveInstrument.TRADING);
                    }
                }
            }
            case STORAGE -> {
                final int members = swarm.pick(3, 3, 1, 5);
                set(it, swarm.random.nextInt(members), members, swarm.random.nextInt(2));
                if (state.isStorageLow() && !swarm.oneIn(4)) {
                    set(it, 0, 1, 0);
                }
            }
            default -> { }
        }
    }

    private static void set(final long[] it, final long... values) {
        System.arraycopy(values, 0, it, 0, values.length);
    }

    private NaiveOrder anyOrder(final NaiveState state) {
        return state.open.isEmpty() || swarm.oneIn(15) ? null : state.open.get(swarm.random.nextInt(state.open.size()));
    }

    /** Builds the command: truncates the fields, sets the time and occasionally injects an invalid value. */
    private Command finish(final CommandKind kind, final long account, final long[] it) {
        long who = account;
        if (swarm.hostileOdds > 0) {
            for (int i = 0; i < it.length; i++) {
                if (swarm.oneIn(swarm.hostileOdds)) {
                    it[i] = HOSTILE[swarm.random.nextInt(HOSTILE.length)];
                }
            }
            if (swarm.oneIn(swarm.hostileOdds)) {
                who = swarm.oneIn(2) ? 1 + swarm.random.nextInt(TRADERS) : HOSTILE[swarm.random.nextInt(HOSTILE.length)];
            }
        }
        for (int i = 0; i < it.length; i++) {
            it[i] = kind.fit(i, it[i]);
        }
        return new Command(kind, swarm.oneIn(50) ? nowNs - swarm.random.nextInt(5) : nowNs, who, it);
    }

    private Command command(final CommandKind kind, final long account, final long... fields) {
        return new Command(kind, nowNs, account, fields);
    }

    private Command remember(final Command command) {
        final boolean hasId = switch (command.kind()) {
            case NEW_ORDER, REPLACE -> command.field(Command.ID) != 0;
            case NEW_ORDER_LIST -> command.field(Command.LIST_ORDERS) != 0;
            case TRANSFER, DEPOSIT, PLAY_MONEY, WITHDRAW, CREATE_ACCOUNT -> true;
            default -> false;
        };
        if (hasId) {
            repeatable[repeatableCount++ % REPEATABLE] = command;
        }
        return command;
    }

    /** Repeats an earlier command, sometimes with one field changed. */
    private Command repeat() {
        final Command again = repeatable[swarm.random.nextInt(Math.min(repeatableCount, REPEATABLE))];
        final long[] it = again.fields().clone();
        if (swarm.oneIn(3)) {
            it[swarm.random.nextInt(it.length)] += 1;
        }
        for (int i = 0; i < it.length; i++) {
            it[i] = again.kind().fit(i, it[i]);
        }
        return new Command(again.kind(), nowNs, again.accountId(), it, again.session(), again.request());
    }
}
