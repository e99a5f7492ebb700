package io.bourse.persistence.write;

import io.bourse.schema.BalanceCause;
import io.bourse.schema.CloseReason;
import io.bourse.schema.OrderType;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Random events of accounts that enter, amend and cancel far more than they trade, with extreme terms and reused names. */
public final class MakerFlow {
    public static final int ACCOUNTS = 3;

    private static final int ASSET = 1;
    private static final long LOT = 1_000;
    private static final List<String> NAMES = List.of("", "", "bid", "1", "BUY", "NULL", "a,b", "x".repeat(36), "{\"\\ '");

    private final List<Order> open = new ArrayList<>();
    private final long[] available = new long[ACCOUNTS + 1];
    private final long[] locked = new long[ACCOUNTS + 1];
    private final EventLog log;
    private final Random random;
    private long orderId;
    private long tradeId;

    private record Order(long id, int account, int instrument, long lots, long executedLots) {
    }

    public MakerFlow(final EventLog log, final long seed) {
        this.log = log;
        random = new Random(seed);
        log.asset(ASSET, "SOL", 9).asset(2, "USDC", 6).instrument(1, "SOL_USDC", 1, 2).instrument(2, "USDC_SOL", 2, 1).result();
        for (int account = 1; account <= ACCOUNTS; account++) {
            available[account] = 1L << 60;
            log.account(account, new UUID(0, account)).deposit(new UUID(1, account), account, ASSET, available[account])
                .balance(account, ASSET, available[account], 0, available[account], 0, BalanceCause.DEPOSIT).result();
        }
    }

    /** Skips ids as a restore does. */
    public void skipIds() {
        orderId += 1L << 50;
    }

    /** Appends one command. */
    public void next() {
        log.at(log.timeNs() + random.nextInt(3) * (long) random.nextInt(20_000_000));
        final int dice = random.nextInt(100);
        if (dice < 42 || open.isEmpty()) {
            open.add(enter(account(), 1 + random.nextInt(10) / 9));
        } else {
            // Young orders are more likely to change, and some live long.
            final Order order = open.remove(open.size() - 1 - random.nextInt(1 + random.nextInt(open.size())));
            if (dice < 46) {
                trade(order);
            } else if (dice < 60) {
                amend(order);
            } else {
                end(order);
            }
        }
        log.result();
    }

    private int account() {
        return 1 + random.nextInt(1 + random.nextInt(ACCOUNTS));
    }

    private Order enter(final int account, final int instrument) {
        orderId++;
        final Order order = new Order(orderId, account, instrument, 2 + random.nextInt(500), 0);
        final String name = random.nextInt(3) == 0 ? NAMES.get(random.nextInt(NAMES.size())) : "order-" + orderId;
        log.accepted(order.id, account, name, event -> event.instrumentId(instrument).quantityLots(order.lots)
            .priceTicks(5L + 5 * random.nextInt(1_000)).side(random.nextBoolean() ? Side.BUY : Side.SELL)
            .orderType(random.nextBoolean() ? OrderType.LIMIT : OrderType.LIMIT_MAKER)
            .timeInForce(random.nextBoolean() ? TimeInForce.GTC : TimeInForce.GTD)
            .selfTradePrevention(random.nextBoolean() ? SelfTradePrevention.NONE : SelfTradePrevention.DECREMENT)
            .sessionId(rarely(random.nextLong())).expireTimeNs(rarely(Long.MAX_VALUE)).displayLots(rarely(1))
            .stopPriceTicks(rarely(7)).cancelOnDisconnect((short) random.nextInt(2)));
        reserve(order, order.lots);
        return order;
    }

    private long rarely(final long value) {
        return random.nextInt(15) == 0 ? value : 0;
    }

    private void amend(final Order order) {
        final long addedLots = 1 + random.nextInt(10);
        log.amended(order.id, order.account, 1 + random.nextInt(5_000), order.lots + addedLots);
        reserve(order, addedLots);
        open.add(new Order(order.id, order.account, order.instrument, order.lots + addedLots, order.executedLots));
        if (random.nextInt(10) == 0) {
            log.renamed(order.id, "renamed-" + random.nextInt(5));
        }
    }

    private void end(final Order order) {
        final int kind = random.nextInt(10);
        if (kind == 0) {
            log.expired(order.id, order.account, order.executedLots, CloseReason.EXPIRY_TIME);
        } else {
            log.cancelled(order.id, order.account, order.executedLots, kind == 1 ? CloseReason.REPLACED : CloseReason.REQUESTED);
        }
        reserve(order, order.executedLots - order.lots);
        if (kind == 1) {
            open.add(enter(order.account, order.instrument));
        }
    }

    private void trade(final Order maker) {
        final Order taker = enter(1 + maker.account % ACCOUNTS, maker.instrument);
        final long makerLots = maker.lots - maker.executedLots;
        final long lots = Math.min(makerLots, taker.lots);
        tradeId++;
        log.trade(maker.instrument, tradeId, 100, lots, maker.id, taker.id, makerLots - lots, taker.lots - lots, Side.BUY);
        for (final Order order : List.of(maker, taker)) {
            post(order, tradeId, order == maker ? 0 : 2 * lots * LOT, -lots * LOT, BalanceCause.TRADE);
            if (order.executedLots + lots < order.lots) {
                open.add(new Order(order.id, order.account, order.instrument, order.lots, order.executedLots + lots));
            }
        }
    }

    private void reserve(final Order order, final long lots) {
        post(order, order.id, -lots * LOT, lots * LOT, lots > 0 ? BalanceCause.ORDER_LOCKED : BalanceCause.ORDER_RELEASED);
    }

    private void post(
        final Order order, final long referenceId, final long availableDelta, final long lockedDelta, final BalanceCause cause) {
        available[order.account] += availableDelta;
        locked[order.account] += lockedDelta;
        log.balance(order.account, ASSET, available[order.account], locked[order.account], availableDelta, lockedDelta, cause,
            referenceId, order.instrument);
    }
}
