package io.bourse.engine;

import io.bourse.engine.book.Side;
import io.bourse.engine.collection.Hashing;

/**
 * The exchange as a pure state machine: each command changes the state, and the listener is notified of every effect. There is
 * no clock, thread, I/O or randomness: the output depends only on the commands and their timestamps.
 *
 * <p>A command is either executed or changes nothing but the gateway's place in its sequence; both end in exactly one
 * {@link EngineListener#onCommandResult}. An exception thrown by a command means that an invariant is broken: the state must
 * not be used any more, and the member must stop. Commands must arrive in sequence, see {@link #lastInSequence}.
 */
public final class Engine {
    /** Side code for both sides. */
    public static final int ANY_SIDE = 255;
    /** In place of the limit or the quantity of {@link #amendOrder}: it stays as it is. */
    public static final long UNCHANGED = Long.MIN_VALUE;
    /** In place of the limit of {@link #amendOrder}: it stays, and a total that is not lower is an INVALID_QUANTITY. */
    public static final long ONLY_LOWER = Long.MIN_VALUE + 1;
    /** Mode of {@link #replaceOrder}: both or neither. */
    public static final int REPLACE_ATOMIC = 0;
    /** Flag in the mode of {@link #replaceOrder}: the original is cancelled even if the new order is rejected. */
    public static final int REPLACE_CANCEL_REGARDLESS = 1;
    /** Flag in the mode of {@link #replaceOrder}: what the original has executed is subtracted from the new quantity. */
    public static final int REPLACE_KEEP_TOTAL = 2;
    /** Flag in the mode of {@link #replaceOrder}: nothing happens if the original has executed anything. */
    public static final int REPLACE_ONLY_UNFILLED = 4;

    private final EngineListener listener;
    private final Rules rules;
    private final EarlierRules earlier;
    private final Limits limits;
    private final LimitCommands limitCommands;
    private final Hashing hashing = new Hashing();
    private final OpenOrders orders = new OpenOrders(hashing);
    private final InstrumentTable instruments;
    private final Gateways gateways;
    private final Ledger ledger;
    private final Expiries expiries = new Expiries();
    private final TriggeredStops triggered;
    private final Matcher matcher;
    private final Activations activations;
    private final DueWork dueWork;
    private final Delistings delistings;
    private final OrderCommands orderCommands;
    private final OrderListCommands orderListCommands;
    private final QuoteCommands quoteCommands;
    private final AccountCommands accountCommands;
    private final BlockedSessions blockedSessions;
    private final ClientSessions clientSessions;
    private final QuoteSets quoteSets;
    private final DeadManTimers deadManTimers = new DeadManTimers(expiries.alarm);
    private final DiskSpaceReports storage = new DiskSpaceReports();
    private final Transfers transfers;
    private final Nonces nonces;
    private final CommandCycle cycle;
    private final AccountOperations accounts;
    private final MarketOperations markets;
    private final Extensions extensions;
    private final EngineState state;
    private final CommandResult result;
    /** Header of timers: gateway 0. */
    private final CommandHeader timerHeader = new CommandHeader();
    private final StateHash stateHash = new StateHash();
    private final StateVisitor sampler;
    /** Hash of the loaded records if they were of an older format; else 0. */
    private long olderFormatHash;

    /** Creates an engine without state, with the newest rules. All members of a cluster must use the same limits. */
    public Engine(final EngineLimits limits, final EngineListener listener) {
        this(limits, listener, RuleLevel.newest());
    }

    /** Creates an engine without state, to replay commands that were executed by the rules of a level. */
    public Engine(final EngineLimits firstLimits, final EngineListener listener, final RuleLevel level) {
        limits = new Limits(firstLimits);
        this.listener = listener;
        rules = new Rules(level);
        earlier = new EarlierRules(rules, listener, limits, orders, expiries);
        final Shares shares = earlier.shares();
        gateways = new Gateways(limits, expiries.alarm);
        ledger = new Ledger(limits, listener, hashing, shares);
        instruments = new InstrumentTable(limits, orders, listener, expiries, earlier.spotClearing(ledger));
        triggered = new TriggeredStops(instruments, limits);
        final TouchedBooks touched = new TouchedBooks();
        final UnexpiredOrders live = new UnexpiredOrders(expiries, orders);
        final Capacity capacity = earlier.capacity(shares);
        final OrderLists lists = new OrderLists(orders);
        final OrderLifecycle lifecycle = new OrderLifecycle(listener, orders, expiries, triggered, touched, lists);
        final MassCancels massCancels = earlier.massCancels(lifecycle);
        final MarginChecks margins = earlier.marginChecks(lifecycle);
        quoteSets = earlier.quoteSets(massCancels, instruments, shares);
        final Trades trades = earlier.trades(lifecycle, quoteSets);
        matcher = earlier.matcher(instruments, lifecycle, margins, triggered, trades, touched, live, capacity, quoteSets);
        activations = earlier.activations(lifecycle, triggered, lists, capacity, matcher, margins);
        delistings = new Delistings(instruments, orders, lifecycle, limits, expiries.alarm);
        final InstrumentCommands instrumentCommands = earlier.instrumentCommands(
            instruments, new Misfits(ledger, orders, lifecycle), delistings,
            new Auctions(listener, orders, lifecycle, expiries, touched, trades, quoteSets, triggered, margins));
        blockedSessions = new BlockedSessions(limits, hashing);
        clientSessions = new ClientSessions(gateways, massCancels, shares, limits);
        accountCommands = new AccountCommands(
            listener, ledger, instruments, orders, massCancels, blockedSessions, deadManTimers, clientSessions, limits);
        dueWork = earlier.dueWork(triggered, clientSessions, quoteSets).add(lifecycle)
            .add(earlier.cancellingTask(accountCommands)).add(earlier.cancellingTask(clientSessions))
            .add(instrumentCommands).add(delistings);
        final OrderValidator validator = new OrderValidator(expiries, live, capacity, blockedSessions, storage, margins);
        final Amendments amendments = new Amendments(lists, expiries, live, capacity, margins, lifecycle, matcher);
        final Retries recent = new Retries(limits, shares, hashing, expiries);
        orderCommands =
            earlier.orderCommands(ledger, instruments, lists, validator, amendments, lifecycle, matcher, live, recent);
        orderListCommands = new OrderListCommands(listener, ledger, instruments, orders, validator, matcher, recent);
        quoteCommands = earlier.quoteCommands(ledger, instruments, validator, amendments, lifecycle, orderCommands, quoteSets);
        transfers = earlier.transfers(ledger, hashing, shares);
        nonces = new Nonces(limits, ledger, hashing);
        cycle = new CommandCycle(listener, gateways, expiries, dueWork, triggered, activations, matcher);
        result = cycle.result;
        final Definitions definitions = earlier.definitions(ledger, instruments);
        limitCommands = new LimitCommands(
            limits, ledger, instruments, orders, gateways, transfers, blockedSessions, clientSessions, quoteSets);
        accounts = new AccountOperations(cycle, ledger, accountCommands, transfers,
            new Funds(cycle, ledger, accountCommands, transfers, definitions, matcher, instruments), validator);
        markets = new MarketOperations(cycle, definitions, instrumentCommands, limitCommands);
        extensions = new Extensions(ledger, dueWork, expiries.alarm,
            new MarginOperations(cycle, definitions, instruments, orders, lifecycle, massCancels, triggered, matcher,
                instrumentCommands, new PositionExits(orders, lists, validator, lifecycle, matcher)));
        state = newState().add(new RetryRecords(recent), RecordKind.RECENT_ORDER);
        sampler = new EarlierFormat(rules, stateHash);
    }

    private EngineState newState() {
        final HeaderRecord header = new HeaderRecord(ledger, instruments, orders, matcher, transfers, gateways, blockedSessions,
            clientSessions, storage, nonces, rules, limits);
        final StateHash orderHash = new StateHash();
        final OrderSample sample = new OrderSample(orders, orderHash, new EarlierFormat(rules, orderHash));
        return new EngineState(header)
            .add(new OrderRecords(ledger, instruments, orders, expiries, triggered, matcher, sample),
                RecordKind.ORDER, RecordKind.FIRST_NAME)
            .add(new LedgerRecords(ledger, instruments, deadManTimers),
                RecordKind.ASSET, RecordKind.ACCOUNT, RecordKind.BALANCE)
            .add(new MarketRecords(instruments, ledger), RecordKind.INSTRUMENT, RecordKind.INSTRUMENT_CHANGE)
            .add(new TransferRecords(transfers, ledger), RecordKind.TRANSFER, RecordKind.WITHDRAWAL, RecordKind.USED_TRANSFER_IDS)
            .add(new SessionRecords(gateways, blockedSessions, clientSessions, quoteSets, nonces, ledger),
                RecordKind.GATEWAY, RecordKind.BLOCKED_SESSION, RecordKind.CLIENT_SESSION, RecordKind.QUOTE_SET, RecordKind.NONCE)
            .add(extensions.records, RecordKind.EXTENSION);
    }

    /** The place where another module adds a product. */
    public Extensions extensions() {
        return extensions;
    }

    /** The rules by which commands are executed. */
    public RuleLevel ruleLevel() {
        return rules.level;
    }

    /** Tells other modules which rules are in force. */
    public Rules rules() {
        return rules;
    }

    /** Executes all later commands by the rules of a level, unless newer ones are in force. There is no event. */
    public void raiseRuleLevel(final RuleLevel level) {
        earlier.raise(level, ledger, instruments, transfers.window());
    }

    /** What {@link AccountOperations#declareExchangeKind} has declared. */
    public ExchangeKind exchangeKind() {
        return transfers.exchangeKind;
    }

    /** The number of old deposits, withdrawals and transfers of which the id is kept for ever. */
    public long usedTransferIdCount() {
        return transfers.window().usedIdCount();
    }

    /** The value of a limit that is in force. */
    public int limit(final Limit limit) {
        return limits.of(limit);
    }

    /** How much of a limit is in use; -1 if it has no single count, like a limit of each account. */
    public int used(final Limit limit) {
        return limitCommands.used(limit);
    }

    /** The commands for accounts and money. */
    public AccountOperations accounts() {
        return accounts;
    }

    /** The commands for assets and instruments. */
    public MarketOperations markets() {
        return markets;
    }

    /**
     * Starts or resumes the sequence of a gateway process.
     *
     * @return false, without a change or an event, if a newer process of this gateway has logged on or the table of gateways is
     *         full; true after onGatewayLoggedOn
     */
    public boolean gatewayLogon(final CommandHeader header, final long gatewayEpoch) {
        final boolean first = gateways.count() == 0;
        final long lastEpoch = gateways.indexOf(header.gatewayId) < 0 ? gatewayEpoch
            : gateways.epoch(gateways.indexOf(header.gatewayId));
        if (!gateways.logon(header.gatewayId, gatewayEpoch)) {
            return false;
        }
        if (first) {
            // Nothing is hashed yet: there is no command before a logon.
            hashing.salt(header.timestampNs);
        }
        cycle.advanceTime(header.timestampNs);
        if (gatewayEpoch != lastEpoch) {
            clientSessions.onGatewayGone(gateways.indexOf(header.gatewayId), cycle.timestampNs);
        }
        listener.onGatewayLoggedOn(header.gatewayId, gatewayEpoch, lastInSequence(header.gatewayId));
        return true;
    }

    /**
     * Records that a gateway has lost its last connection with the cluster. Its clients have 10 s to connect to another
     * gateway. Without clients the state does not change.
     */
    public void gatewayClosed(final int gatewayId, final long closedNs) {
        final int index = gateways.indexOf(gatewayId);
        if (index >= 0 && clientSessions.isAnyConnectedTo(gatewayId)) {
            cycle.advanceTime(closedNs);
            gateways.closed(index, true);
            clientSessions.onGatewayGone(index, cycle.timestampNs);
        }
    }

    /**
     * Opens or resumes a client session of the account, whose client is now connected to this gateway. Outcomes: the number of
     * the last request executed (subject) and that of the newest report; UNKNOWN_ACCOUNT, MALFORMED (below 1), LIMIT_REACHED.
     */
    public void openSession(final CommandHeader header, final int sessionId) {
        cycle.begin(header);
        cycle.end(header, clientSessions.open(
            ledger.account(header.accountId), sessionId, header.gatewayId, cycle.timestampNs, result));
    }

    /**
     * Must be called before each command except {@link #rejectMalformed}. Returns false if the request of a client session was
     * executed before or its session is unknown: the result ALREADY_EXECUTED or UNKNOWN_SESSION has then been reported, and the
     * command must not be executed.
     */
    public boolean admit(final CommandHeader header) {
        if (header.clientSessionId == 0) {
            return true;
        }
        final Account account = ledger.account(header.accountId);
        final RejectReason reason = clientSessions.admit(
            account, header.clientSessionId, header.correlationId, Math.max(cycle.timestampNs, header.timestampNs));
        if (reason == null) {
            cycle.requester = account;
            return true;
        }
        cycle.begin(header);
        cycle.end(header, reason);
        return false;
    }

    /** Whether the client session of a command is connected to the gateway that has sent the command. */
    public boolean isConnected(final CommandHeader header) {
        return clientSessions.isConnected(ledger.account(header.accountId), header.clientSessionId, header.gatewayId);
    }

    /**
     * Uses a nonce like {@link #useNonce}, on behalf of the command that follows. Returns false if it is rejected: that result
     * has then been reported, and the command must not be executed.
     */
    public boolean admitOnce(final CommandHeader header, final long accountId, final long nonce, final long timestampMs) {
        final RejectReason reason = nonces.use(accountId, nonce, timestampMs);
        if (reason != null) {
            cycle.begin(header);
            cycle.end(header, reason);
        }
        return reason == null;
    }

    /**
     * Whether a command comes after its deadline, by the engine's time. The caller must then call {@link #rejectLate} instead of
     * executing it. Call this after {@link #admit}, so that a late request of a client session uses up its number.
     */
    public boolean isLate(final CommandHeader header, final long deadlineNs) {
        return Math.max(cycle.timestampNs, header.timestampNs) > deadlineNs;
    }

    /**
     * Ends a command that {@link #isLate} with the result DEADLINE_EXCEEDED.
     *
     * @param clientOrderId the id that the command has named; it is echoed in the result
     * @param isNewOrder    whether the command would have entered an order; the result then has the status REJECTED
     */
    public void rejectLate(final CommandHeader header, final ClientOrderId clientOrderId, final boolean isNewOrder) {
        cycle.begin(header);
        if (clientOrderId.isValid()) {
            result.clientOrderId.set(clientOrderId);
        }
        if (isNewOrder) {
            result.orderStatus = OrderStatus.REJECTED.code();
        }
        cycle.end(header, RejectReason.DEADLINE_EXCEEDED);
    }

    /**
     * Advances the engine's time without a command or an event. Call this before an order is looked up for a client: commands
     * whose deadline lies before the lookup then stay late, even if the clock of the next leader is behind.
     */
    public void advanceTime(final long timestampNs) {
        if (rules.since(RuleLevel.V0_10)) {
            cycle.advanceTime(timestampNs);
        }
    }

    /** For tests: the open orders. */
    OpenOrders orders() {
        return orders;
    }

    /** Highest inSequence executed for the newest epoch of a gateway; -1 if it never logged on. */
    public long lastInSequence(final int gatewayId) {
        final int index = gateways.indexOf(gatewayId);
        return index < 0 ? Gateways.NEVER_LOGGED_ON : gateways.lastInSequence(index);
    }

    /** Handles a sequenced message that could not be decoded: it takes its place in the sequence and gets a MALFORMED result. */
    public void rejectMalformed(final CommandHeader header) {
        cycle.begin(header);
        cycle.end(header, RejectReason.MALFORMED);
    }

    /**
     * Enters an order. Result: its status, executed and open quantity after matching, or the reject reason of
     * {@link OrderValidator}.
     */
    public void newOrder(final CommandHeader header, final OrderRequest request) {
        cycle.begin(header);
        // Waiting stops are older than this order, so they come first. All other commands take effect before waiting stops.
        triggered.activate(activations);
        cycle.end(header, orderCommands.enter(header.accountId, request, cycle.timestampNs, result));
    }

    /**
     * Enters a list of orders that depend on each other: all of them, or none. Result: as for a single order, about the first
     * order of the list; if an order is rejected, the reason and its client order id. See docs/clients/orders.md#order-lists.
     */
    public void newOrderList(final CommandHeader header, final OrderListRequest request) {
        cycle.begin(header);
        triggered.activate(activations);
        cycle.end(header, orderListCommands.enter(header.accountId, request, cycle.timestampNs, result));
    }

    /**
     * Cancels an open order by order id or, when orderId is 0, by the four words of a client order id. The operator (account 0)
     * may cancel any order by order id. Outcomes: cancelled, MALFORMED, UNKNOWN_ACCOUNT, UNKNOWN_ORDER (also for orders of
     * other accounts).
     */
    public void cancelOrder(
        final CommandHeader header, final long orderId, final ClientOrderId clientOrderId) {
        cycle.begin(header);
        cycle.end(header, orderCommands.cancel(header.accountId, orderId, clientOrderId, false, result));
    }

    /** Like {@link #cancelOrder}, but an order that has traded stays open: ORDER_ALREADY_TRADED. */
    public void cancelUnfilledOrder(final CommandHeader header, final long orderId, final ClientOrderId clientOrderId) {
        cycle.begin(header);
        cycle.end(header, orderCommands.cancel(header.accountId, orderId, clientOrderId, true, result));
    }

    /**
     * Cancels open orders of the account, lowest id first: of an instrument (0: all), of a {@link Side} code
     * ({@link #ANY_SIDE}: both) and of a session (0: all). Outcomes: the count, which may be 0; UNKNOWN_INSTRUMENT,
     * INVALID_SIDE, UNKNOWN_ACCOUNT.
     */
    public void cancelAll(final CommandHeader header, final int instrumentId, final int side, final long sessionId) {
        cycle.begin(header);
        cycle.end(header, accountCommands.cancelAll(header.accountId, instrumentId, side, sessionId, result));
    }

    /**
     * Cancels the open orders of an order list. Outcomes: the count; MALFORMED (not positive), UNKNOWN_ACCOUNT, UNKNOWN_ORDER
     * (none is open).
     */
    public void cancelOrderList(final CommandHeader header, final long listId) {
        cycle.begin(header);
        cycle.end(header, accountCommands.cancelOrderList(header.accountId, listId, result));
    }

    /**
     * Replaces up to {@link MassQuoteRequest#QUOTES_MAX} quotes of a quote set of the account. A rejected side is cancelled and
     * reported by {@link EngineListener#onQuoteRejected}. Outcomes: subject quote set id and the number of rejected sides
     * (count); UNKNOWN_ACCOUNT, ACCOUNT_BLOCKED, SESSION_BLOCKED, QUOTE_SET_DISABLED and, if a quote is not well-formed,
     * UNKNOWN_INSTRUMENT, INVALID_QUANTITY, INVALID_PRICE, QUOTE_CROSSED. See docs/clients/market-making.md.
     */
    public void massQuote(final CommandHeader header, final MassQuoteRequest request) {
        cycle.begin(header);
        cycle.end(header, quoteCommands.quote(header.accountId, request, cycle.timestampNs, result));
    }

    /**
     * Sets the limits within which the quotes of a quote set may trade, and lets the set accept quotes: before the first quote,
     * and after its protection was triggered. Outcomes: subject quote set id; UNKNOWN_ACCOUNT, INVALID_SETTING, LIMIT_REACHED.
     *
     * @param quoteSetId chosen by the market maker, at least 1
     * @param windowNs   length of the window, 1 ns to 1 h
     * @param maxLots    traded quantity per window that triggers the protection, lots; 0: no limit
     * @param maxFills   number of fills per window that triggers the protection; 0: no limit
     * @param maxNetLots difference between the lots bought and sold per window that triggers the protection; 0: no limit
     */
    public void resetProtection(
        final CommandHeader header, final int quoteSetId, final long windowNs, final long maxLots, final int maxFills,
        final long maxNetLots) {
        cycle.begin(header);
        cycle.end(
            header, quoteCommands.resetProtection(header.accountId, quoteSetId, windowNs, maxLots, maxFills, maxNetLots, result));
    }

    /**
     * Changes the limit and total quantity of a resting order of the account, identified as in {@link #cancelOrder}. The order
     * keeps its place in the queue if the limit stays the same and the total does not rise. Outcomes: the new status; see
     * docs/clients/orders.md#changing-an-order.
     */
    public void amendOrder(
        final CommandHeader header, final long orderId,
        final ClientOrderId clientOrderId,
        final long newPriceTicks, final long newQuantityLots) {
        amendOrder(header, orderId, clientOrderId, newPriceTicks, newQuantityLots, ClientOrderId.NONE);
    }

    /**
     * An amend that also gives the order a new client order id, unless that is empty. The id with which the order was entered
     * still finds it. Further outcome: DUPLICATE_CLIENT_ORDER_ID.
     */
    public void amendOrder(
        final CommandHeader header, final long orderId, final ClientOrderId clientOrderId, final long newPriceTicks,
        final long newQuantityLots, final ClientOrderId newClientOrderId) {
        cycle.begin(header);
        cycle.end(header, orderCommands.amend(
            header.accountId, orderId, clientOrderId, newPriceTicks, newQuantityLots, newClientOrderId, result));
    }

    /**
     * Ends a session whose client has disconnected: cancels its cancel-on-disconnect orders, unless the client is connected to
     * another gateway. Outcomes: the count; MALFORMED (session 0), UNKNOWN_ACCOUNT.
     */
    public void endSession(final CommandHeader header, final long sessionId) {
        cycle.begin(header);
        cycle.end(header, accountCommands.endSession(header.accountId, sessionId, header.gatewayId, result));
    }

    /** (Re)starts the dead-man timer of the account; 0 stops it. Outcomes: UNKNOWN_ACCOUNT, INVALID_TIMEOUT. */
    public void setDeadManTimer(final CommandHeader header, final long timeoutNs) {
        cycle.begin(header);
        cycle.end(header, accountCommands.setDeadManTimer(header.accountId, timeoutNs, cycle.timestampNs, result));
    }

    /**
     * Accepts a request of the account (0: of an operator) once, before a gateway executes it. Rejects: UNKNOWN_ACCOUNT,
     * MALFORMED (timestamp below 1), ALREADY_EXECUTED. See docs/contribute/engine.md#nonces.
     */
    public void useNonce(final CommandHeader header, final long nonce, final long timestampMs) {
        cycle.begin(header);
        cycle.end(header, nonces.use(header.accountId, nonce, timestampMs));
    }

    /**
     * Records whether the disk of a member is nearly full. While the members with enough free space are not a majority, new
     * orders and replacements are rejected with STORAGE_LOW; all other commands still work. There is no event. Returns false if
     * the member id or count is invalid.
     */
    public boolean storage(final int memberId, final int memberCount, final boolean isLow) {
        return storage.report(memberId, memberCount, isLow);
    }

    /** Members that have reported a nearly full disk: bit i is member id i. */
    public long lowStorageMembers() {
        return storage.lowMembers();
    }

    /** Processes due work only. Of the header, only the time and the log position are used. */
    public void onTimer(final CommandHeader header) {
        timerHeader.timestampNs = header.timestampNs;
        timerHeader.logPosition = header.logPosition;
        cycle.begin(header.timestampNs);
        cycle.end(timerHeader, null);
    }

    /** When the engine next needs {@link #onTimer}, ns, never before engine time; Long.MAX_VALUE: never. */
    public long nextDeadlineNs() {
        return dueWork.nextDeadlineNs();
    }

    /**
     * Cancels an open order and enters a new one on its instrument and side, without its time priority. If the new order is
     * rejected, the original stays open or, depending on the mode, is still cancelled (count 1). The request contains the new
     * order. The original is identified by originalOrderId or, when that is 0, by the four words. The result is about the new
     * order. Outcomes: as for a new order; UNKNOWN_ORDER and ORDER_NOT_AMENDABLE for the original, INVALID_SETTING for the
     * mode.
     */
    public void replaceOrder(
        final CommandHeader header, final long originalOrderId,
        final ClientOrderId originalClientOrderId, final OrderRequest request, final int mode) {
        cycle.begin(header);
        cycle.end(header, orderCommands.replace(
            header.accountId, originalOrderId, originalClientOrderId, request, mode, cycle.timestampNs, result));
    }

    /** An account, or null. Read only. */
    public Account account(final long accountId) {
        return ledger.account(accountId);
    }

    /** Available minor units; 0 for unknown accounts and assets. */
    public long available(final long accountId, final int assetId) {
        final Account account = ledger.account(accountId);
        return account == null || ledger.asset(assetId) == null ? 0 : account.available(assetId);
    }

    /** Locked minor units; 0 for unknown accounts and assets. */
    public long locked(final long accountId, final int assetId) {
        final Account account = ledger.account(accountId);
        return account == null || ledger.asset(assetId) == null ? 0 : account.locked(assetId);
    }

    /** Number of assets that were ever defined; their ids are 1 to this. */
    public int assetCount() {
        return ledger.assetCount();
    }

    /** An asset; null if it is unknown or was removed. Read only. */
    public Asset asset(final int assetId) {
        return ledger.asset(assetId);
    }

    /** Number of instruments that were ever defined; their ids are 1 to this. */
    public int instrumentCount() {
        return instruments.count();
    }

    /** An instrument; null if it is unknown or was removed. Read only. */
    public Instrument instrument(final int instrumentId) {
        return instruments.get(instrumentId);
    }

    /**
     * An open order of this account by id, or by client order id when orderId is 0; null if there is none. The operator
     * (account 0) can read any order by id. Valid until the next command.
     */
    public Order openOrder(
        final long accountId, final long orderId, final ClientOrderId clientOrderId) {
        return orderCommands.find(accountId, orderId, clientOrderId);
    }

    /**
     * The account's open order with the lowest id above afterOrderId, on an instrument (0: any); null if there is none. Valid
     * until the next command.
     */
    public Order nextOpenOrder(final long accountId, final int instrumentId, final long afterOrderId) {
        return orderCommands.next(accountId, instrumentId, false, afterOrderId);
    }

    /** Like {@link #nextOpenOrder}, but only for the sides of quotes. */
    public Order nextQuote(final long accountId, final int instrumentId, final long afterOrderId) {
        return orderCommands.next(accountId, instrumentId, true, afterOrderId);
    }

    /** The oldest quote set of an account, which leads to the others; null if there is none. Valid until the next command. */
    public QuoteSet firstQuoteSet(final long accountId) {
        final Account account = ledger.account(accountId);
        return account == null ? null : account.firstQuoteSet;
    }

    /** Gives the sums of an asset over all accounts, in constant time. Returns false for an unknown asset. */
    public boolean assetTotals(final int assetId, final AssetTotals totals) {
        final Asset asset = ledger.asset(assetId);
        if (asset == null) {
            return false;
        }
        totals.accountsTotal = asset.accountsTotal;
        totals.feesCollected = asset.feesCollected;
        totals.depositsTotal = asset.depositsTotal;
        totals.withdrawalsTotal = asset.withdrawalsTotal;
        return true;
    }

    /** Number of open orders over all instruments, including stops and pending orders of lists. */
    public long openOrderCount() {
        return orders.count();
    }

    /** Creates a reader of the open orders of instruments. */
    public BookReader newBookReader() {
        return new BookReader(orders);
    }

    /** Number of accounts. Their ids are 1 to this, unless {@link Funds#skipIds} was called. */
    public long accountCount() {
        return ledger.accountCount();
    }

    /** Engine time: the highest timestamp of any command so far, ns since the epoch. */
    public long timestampNs() {
        return cycle.timestampNs;
    }

    /** Traverses the whole state, in the order of {@link RecordKind}. */
    public void accept(final StateVisitor visitor) {
        state.accept(cycle.timestampNs, new EarlierFormat(rules, visitor));
    }

    /**
     * Loads the state into a new engine, including its {@link #ruleLevel}. Throws IllegalStateException if the records are
     * invalid.
     */
    public void load(final StateSource source) {
        final EarlierRecords records = new EarlierRecords(source, instruments);
        final RecordReader in = new RecordReader(records, ledger);
        state.load(in, hashing);
        cycle.timestampNs = in.timestampNs;
        olderFormatHash = records.storedHash();
        expiries.nowNs = cycle.timestampNs;
        expiries.alarm.include(delistings.nextDeadlineNs());
    }

    /** 64-bit hash of the state. */
    public long stateHash() {
        stateHash.reset();
        accept(stateHash);
        return stateHash.value();
    }

    /**
     * A hash of the counters, of up to 64 accounts, of about 128 open orders and of some markets, whatever the size of the state.
     * It depends only on the round and on what a snapshot holds, changes nothing and allocates nothing. Consecutive rounds cycle
     * through the state, see docs/contribute/engine.md#samples-of-the-state.
     */
    public long sampleHash(final long round) {
        stateHash.reset();
        state.sample(round, cycle.timestampNs, ledger, sampler);
        return stateHash.value();
    }

    /** About the number of records in a snapshot, in constant time. Engines with the same state give the same number. */
    public long recordCount() {
        return state.recordCount();
    }

    /**
     * Hash of a state that was just loaded, to be compared with the hash in the snapshot. Older formats cannot be written
     * again, so for them it is the hash of the records.
     */
    public long loadedStateHash() {
        return olderFormatHash == 0 ? stateHash() : olderFormatHash;
    }
}
