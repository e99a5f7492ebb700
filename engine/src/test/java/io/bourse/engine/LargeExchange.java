package io.bourse.engine;

import io.bourse.engine.book.Side;

/** An engine with two plain markets that tests fill with many accounts and orders. A rejected command fails the test. */
final class LargeExchange implements EngineListener {
    static final long PRICE = 1_000_000;

    final Engine engine;
    final CommandHeader header = new CommandHeader();
    final OrderRequest request = new OrderRequest();
    /** The most orders that one command has cancelled, expired or triggered. */
    int workMax;
    private int work;

    LargeExchange(final RuleLevel level) {
        engine = new Engine(EngineLimits.defaults(), this, level);
        header.gatewayId = 1;
        engine.gatewayLogon(header, 1);
        engine.markets().defineAsset(next(0), 'A', 0, 0);
        engine.markets().defineAsset(next(0), 'B', 0, 0);
        engine.markets().defineInstrument(next(0), PlainMarket.definition('C', 10_000_000, 10 * PRICE));
        engine.markets().defineInstrument(next(0), PlainMarket.definition('D', 10_000_000, 10 * PRICE));
        request.orderType = OrderType.LIMIT.code();
        request.timeInForce = TimeInForce.GTC.code();
    }

    /** Returns the id of a new account that has both assets. */
    long addAccount() {
        final long accountId = engine.accountCount() + 1;
        engine.accounts().createAccount(next(0), 0, accountId, 0);
        engine.accounts().deposit(next(accountId), 1, 1L << 41, 0, 1);
        engine.accounts().deposit(next(accountId), 2, 1L << 41, 0, 2);
        return accountId;
    }

    void order(final long accountId, final int instrumentId, final Side side, final long priceTicks, final long lots) {
        request.instrumentId = instrumentId;
        request.side = side.code();
        request.priceTicks = priceTicks;
        request.quantityLots = lots;
        engine.newOrder(next(accountId), request);
    }

    CommandHeader next(final long accountId) {
        header.inSequence++;
        header.timestampNs++;
        header.accountId = accountId;
        return header;
    }

    /** Lets time pass, and timers finish the work that is due. */
    void pass(final long durationNs) {
        header.timestampNs += durationNs;
        while (engine.nextDeadlineNs() <= header.timestampNs) {
            engine.onTimer(header);
        }
    }

    @Override
    public void onOrderCancelled(final Order order, final CloseReason reason) {
        work++;
    }

    @Override
    public void onOrderExpired(final Order order, final CloseReason reason) {
        work++;
    }

    @Override
    public void onOrderTriggered(final Order order, final long priceTicks) {
        work++;
    }

    @Override
    public void onCommandResult(final CommandHeader of, final CommandResult result) {
        workMax = Math.max(workMax, work);
        work = 0;
        if (result.rejectReason != null) {
            throw new AssertionError("rejected with " + result.rejectReason);
        }
    }
}
