package io.bourse.benchmarks;

import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.TimeInForce;
import io.bourse.wire.PackedAscii;

import java.util.SplittableRandom;
import java.util.UUID;

/** An engine with many accounts and resting orders that do not trade. */
final class LargeExchange {
    /** A listener that ignores all events. */
    static final EngineListener DEAF = new EngineListener() { };

    private static final int PRICE_MAX = 100_000;
    private static final int SPREAD = 10;
    private static final long MONEY = 1L << 40;

    private final Engine engine = new Engine(EngineLimits.defaults(), DEAF);
    private final BareEngine bare = new BareEngine(engine);
    private final SplittableRandom random = new SplittableRandom(1);

    /**
     * Creates and fills an engine.
     *
     * @param endedBetween number of closed orders entered before each resting order
     * @param named        whether the orders have client order ids
     */
    LargeExchange(
        final int instruments, final int accounts, final int orders, final int endedBetween, final boolean named) {
        for (int i = 0; i < instruments; i++) {
            engine.markets().defineInstrument(bare.next(0), BareEngine.market("M" + i, 1_000, PRICE_MAX));
        }
        bare.openAccounts(accounts, MONEY);
        for (int i = 0; i < orders; i++) {
            for (int ended = 0; ended < endedBetween; ended++) {
                enter(1 + i % accounts, 1 + random.nextInt(instruments), TimeInForce.IOC, "");
            }
            enter(1 + i % accounts, 1 + random.nextInt(instruments), TimeInForce.GTC, named ? "o" + i : "");
        }
        if (engine.openOrderCount() != orders) {
            throw new BenchException("only " + engine.openOrderCount() + " of " + orders + " orders rest");
        }
    }

    Engine engine() {
        return engine;
    }

    /** Opens an account without money, and returns its id. */
    long openAccount(final UUID userId) {
        final long accountId = engine.accountCount() + 1;
        engine.accounts().createAccount(bare.next(0), userId.getMostSignificantBits(), userId.getLeastSignificantBits(), 0);
        if (engine.account(accountId) == null) {
            throw new BenchException("the engine refuses account " + accountId);
        }
        return accountId;
    }

    private void enter(
        final int accountId, final int instrumentId, final TimeInForce timeInForce, final String clientOrderId) {
        final OrderRequest request = new OrderRequest();
        request.instrumentId = instrumentId;
        request.side = random.nextInt(2);
        request.orderType = OrderType.LIMIT.code();
        request.timeInForce = timeInForce.code();
        final int distance = SPREAD + random.nextInt(PRICE_MAX / 4);
        request.priceTicks = PRICE_MAX / 2 + (request.side == 0 ? -distance : distance);
        request.quantityLots = 1 + random.nextInt(1_000);
        request.clientOrderId.set(PackedAscii.pack(clientOrderId, 0), 0, 0, 0);
        engine.newOrder(bare.next(accountId), request);
    }
}
