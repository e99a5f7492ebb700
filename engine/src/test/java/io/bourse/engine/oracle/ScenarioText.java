package io.bourse.engine.oracle;

import io.bourse.engine.EngineLimits;
import io.bourse.engine.OrderListType;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Formats commands in the scenario syntax (resources/scenarios/README.txt), so that a failure can become a scenario. A command
 * that the syntax cannot express, such as one with a malformed id, is written as a comment.
 */
final class ScenarioText {
    private static final String[] ORDER_NAMES = {null, "side", "type", "tif", "price", null, "amount", "stop", "trailing",
        "display", "expires", "stp", "session", null, null, null, null, null, "minimum", "offset", "pricing"};
    private static final String[] DEFINITION_NAMES = {"tick", "lot", "min", "max", "max-price", "min-notional", "max-notional",
        null, null, "maker", "taker", "range", "band", "band-mode", "reference", "state", "window"};

    private ScenarioText() {
    }

    /** Commands without their events: {@code -Dscenarios.rewrite=true} fills them in. */
    static String of(final EngineLimits limits, final List<Command> commands) {
        final StringBuilder text = new StringBuilder();
        text.append("limits rules=8 accounts=").append(limits.accounts()).append(" assets=").append(limits.assets())
            .append(" instruments=").append(limits.instruments()).append(" orders=").append(limits.openOrders())
            .append(" orders-per-account=").append(limits.openOrdersPerAccount()).append(" levels=").append(limits.levels())
            .append(" gateways=").append(limits.gateways()).append(" transfers-in-total=").append(limits.rememberedTransfers())
            .append(" transfers=").append(limits.rememberedTransfersPerAccount())
            .append(" transfer-ids=").append(limits.transferIds())
            .append(" transfer-ids-per-account=").append(limits.transferIdsPerAccount())
            .append(" withdrawals=").append(limits.pendingWithdrawals())
            .append(" blocked-sessions=").append(limits.blockedSessions()).append(" trailing=").append(limits.trailingOrders())
            .append(" expiries=").append(limits.expiriesPerCommand()).append(" triggers=").append(limits.triggersPerCommand())
            .append(" sub-accounts=").append(limits.subAccounts()).append(" supply-shares=").append(limits.supplyShares())
            .append(" withdrawals-per-account=").append(limits.pendingWithdrawalsPerAccount())
            .append(" trailing-per-account=").append(limits.trailingOrdersPerAccount())
            .append('\n');
        int accounts = 0;
        for (final Command command : commands) {
            accounts += command.kind() == CommandKind.CREATE_ACCOUNT ? 1 : 0;
            final String line = line(command, accounts);
            text.append(line == null ? "# " + command : line + via(command) + " at=" + command.timestampNs()).append('\n');
        }
        return text.append("----\n").toString();
    }

    private static String line(final Command command, final int accounts) {
        final long[] it = command.fields();
        final long account = command.accountId();
        final String operator = account == 0 ? "" : " as=" + account;
        return switch (command.kind()) {
            case LOGON -> "logon " + it[0] + " epoch=" + it[1];
            case MALFORMED -> "malformed " + account;
            case WITH_DEADLINE -> !NaiveText.isText(it, 1) ? null : "malformed " + account + " deadline=" + it[0] +
                option(NaiveText.unpack(it, 1), "id") + (it[5] != 0 ? " order" : "");
            case TIMER -> "timer";
            case RULES -> it[0] == 9 || it[0] == 10 ? "rules " + it[0] : null;
            case STORAGE -> "storage " + it[0] + " " + (it[2] != 0 ? "low" : "ok") + " of=" + it[1];
            case NEW_ORDER, REPLACE, CANCEL, CANCEL_UNFILLED, AMEND -> orderLine(command);
            case AMEND_AND_RENAME -> NaiveText.isText(it, Command.NEW_ID) ? orderLine(command) : null;
            case NEW_ORDER_LIST -> listLine(command);
            case CANCEL_ORDER_LIST -> "cancel-list " + account + " " + it[0];
            case MASS_QUOTE -> quoteLine(command);
            case RESET_PROTECTION -> "reset-protection " + account + " " + it[3] + " window=" + it[0] + " lots=" + it[1] +
                " fills=" + it[2] + " net=" + it[4];
            case CANCEL_ALL -> "cancel-all " + account + " " + it[0] + " side=" + it[1] + " session=" + it[2];
            case OPEN_SESSION -> "open-session " + account + " " + it[0] + " gateway=" + command.gatewayId();
            case GATEWAY_CLOSED -> "gateway-closed " + it[0];
            case END_SESSION -> "end-session " + account + " " + it[0];
            case DEAD_MAN_TIMER -> "dead-man-timer " + account + " " + it[0];
            case BLOCK_ACCOUNT -> "block " + it[0] + " blocked=" + it[1] + operator;
            case BLOCK_SESSION -> "block-session " + it[0] + " " + it[1] + " blocked=" + it[2] + operator;
            case ACCOUNT_SETTINGS -> "settings " + it[0] + " group=" + it[1] + " tier=" + it[2] + " max-orders=" + it[3] +
                " max-notional=" + it[4] + operator;
            case FEE_RATES -> "fee-rates " + it[0] + " " + it[1] + " maker=" + it[2] + " taker=" + it[3] + operator;
            case TRANSFER -> it[3] != 0 ? null : "transfer " + account + " " + it[0] + " " + it[1] + " " + it[2] + " id=" + it[4];
            case DEPOSIT -> it[2] != 0 ? null : "deposit " + account + " " + it[0] + " " + it[1] + " id=" + it[3];
            case PLAY_MONEY -> it[2] != 0 ? null : "play-money " + account + " " + it[0] + " " + it[1] + " id=" + it[3];
            case DECLARE_KIND -> "kind " + it[0] + operator;
            case WITHDRAW -> it[2] != 0 ? null : "withdraw " + account + " " + it[0] + " " + it[1] + " id=" + it[3] +
                (it[4] != 0 ? " settle" : "");
            case FINISH_WITHDRAWAL -> "finish " + it[0] + " " + it[1] + operator;
            case CREATE_ACCOUNT -> "account a" + accounts + " external=" + (it[0] == 0 ? it[1] : it[0]) + " master=" + it[2] +
                operator;
            case USE_NONCE -> "nonce " + account + " " + it[0] + " " + it[1];
            case FEE_ASSET -> "fees-in-quote " + account + " " + it[0];
            case DEFAULT_PREVENTION -> "default-stp " + account + " " + it[0];
            case REFERENCE_PRICE -> "reference " + it[0] + " " + it[1] + operator;
            case CHANGE_INSTRUMENT, CHANGE_MAX_PRICE -> "change " + it[0] + operator +
                named(it, 1, IntStream.range(1, it.length).mapToObj(command.kind()::fieldName).toArray(String[]::new));
            case DEFINE_ASSET -> symbol(it) == null ? null : "asset " + symbol(it) + " decimals=" + it[2] + operator;
            case DEFINE_INSTRUMENT -> symbol(it) == null ? null : "instrument " + symbol(it) + " " + it[9] + " " + it[10] +
                named(it, 2, DEFINITION_NAMES) + operator;
            case REMOVE_ASSET -> "remove-asset " + it[0] + operator;
            case REMOVE_INSTRUMENT -> "remove-instrument " + it[0] + operator;
            case SET_LIMIT -> "limit " + it[0] + " " + it[1] + operator;
            case INSTRUMENT_STATE -> "state " + it[0] + " " + it[1] + operator;
        };
    }

    private static String via(final Command command) {
        return command.session() == 0 ? "" : " via=" + command.session() + "#" + command.request();
    }

    private static String orderLine(final Command command) {
        final long[] it = command.fields();
        final boolean entry = command.kind() == CommandKind.NEW_ORDER || command.kind() == CommandKind.REPLACE;
        final int name = command.kind() == CommandKind.REPLACE ? Command.ORIGINAL : 0;
        if (entry && !NaiveText.isText(it, Command.ID) ||
            command.kind() != CommandKind.NEW_ORDER && !NaiveText.isText(it, name + 1)) {
            return null;
        }
        final String by = option(it[name] != 0 ? "" : NaiveText.unpack(it, name + 1),
            command.kind() == CommandKind.REPLACE ? "original" : "id");
        final String order = entry ? it[Command.QUANTITY] + "@" + it[Command.PRICE] + named(it, 0, ORDER_NAMES) +
            (it[Command.ON_DISCONNECT] == 1 ? " cancel-on-disconnect" : "") +
            (it[Command.ON_DISCONNECT] == Command.MAY_BE_RETRY ? " retrying" : "") +
            option(NaiveText.unpack(it, Command.ID), "id") : "";
        return switch (command.kind()) {
            case NEW_ORDER -> (it[Command.SIDE] == 1 ? "sell " : "buy ") + command.accountId() + " " + it[0] + " " + order;
            case REPLACE -> "replace " + command.accountId() + " " + it[name] + " " + order + by + " mode=" + it[Command.MODE];
            case AMEND -> "amend " + command.accountId() + " " + it[0] + " " + it[6] + "@" + it[5] + by;
            case AMEND_AND_RENAME -> "amend " + command.accountId() + " " + it[0] + " " + it[6] + "@" + it[5] + by +
                option(NaiveText.unpack(it, Command.NEW_ID), "as");
            case CANCEL_UNFILLED -> "cancel-unfilled " + command.accountId() + " " + it[0] + by;
            default -> "cancel " + command.accountId() + " " + it[0] + by;
        };
    }

    private static String listLine(final Command command) {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < OrderListType.ORDERS_MAX; i++) {
            final String[] order = orderLine(command.order(i)) == null ? null : orderLine(command.order(i)).split(" ", 4);
            if (order == null) {
                return null;
            }
            text.append(i == 0 ? "list " + order[1] + " " + order[2] + " " : " + ").append(order[0]).append(' ').append(order[3]);
        }
        return NaiveText.isText(command.fields(), 0) ? text + " list-type=" + command.field(Command.LIST_TYPE) +
            option(NaiveText.unpack(command.fields(), 0), "list") : null;
    }

    private static String quoteLine(final Command command) {
        final long[] it = command.fields();
        final StringBuilder text = new StringBuilder();
        text.append("quote ").append(command.accountId()).append(' ').append(it[Command.QUOTE_SET]);
        for (int i = Command.QUOTES; i < it.length; i += Command.QUOTE_FIELDS) {
            text.append(' ').append(it[i + 4]).append(' ').append(it[i + 1]).append('@').append(it[i]).append('/')
                .append(it[i + 3]).append('@').append(it[i + 2]);
        }
        return text.append(" session=").append(it[Command.QUOTE_SESSION]).toString();
    }

    private static String named(final long[] it, final int offset, final String[] names) {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < names.length; i++) {
            if (names[i] != null) {
                text.append(' ').append(names[i]).append('=').append(it[offset + i]);
            }
        }
        return text.toString();
    }

    private static String option(final String value, final String name) {
        return value.isEmpty() ? "" : " " + name + "=" + value;
    }

    private static String symbol(final long[] it) {
        return NaiveText.isSymbol(it, 0) ? NaiveText.unpack(new long[] {it[0], it[1], 0, 0}, 0) : null;
    }
}
