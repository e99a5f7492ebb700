package io.bourse.load;

import io.bourse.load.LoadRequest.Kind;
import io.bourse.schema.Side;
import org.agrona.collections.LongArrayList;

import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates the flow of market makers, for the binary protocol. Of 100 requests, 30 are two-sided quotes, 1 trades, 1 cancels an
 * order and 1 enters it again. The others move an order to another price. Account 0 takes, and all others make the market.
 */
public final class MakerMix implements RequestMix {
    private static final int TAKE_BELOW = 1;
    private static final int CANCEL_BELOW = 2;
    private static final int QUOTE_BELOW = 32;
    private static final int ORDERS_PER_MAKER = 10;
    private static final int REACH_TICKS = 100;
    /** A taker trades one unit, so no order is filled before it is cancelled. */
    private static final int UNITS_MIN = 50;

    private final Maker[] makers;
    private final long middleTicks;
    private final long unitLots;
    private final SplittableRandom random;

    private static final class Maker {
        private final LongArrayList restingIds = new LongArrayList();
        /** It includes the orders without a response yet. */
        private int orderCount;
        private boolean isProtected;
    }

    /** The parameters are those of {@link OrderMix}. */
    public MakerMix(final int accounts, final long middleTicks, final long unitLots, final long seed) {
        if (accounts < 2) {
            throw new LoadException("the flow of market makers needs --accounts 2 or more, because one of them only takes");
        }
        makers = Stream.generate(Maker::new).limit(accounts).toArray(Maker[]::new);
        this.middleTicks = middleTicks;
        this.unitLots = unitLots;
        random = new SplittableRandom(seed);
    }

    @Override
    public void next(final LoadRequest request) {
        final int dice = random.nextInt(100);
        request.orderId = 0;
        request.isImmediate = dice < TAKE_BELOW;
        if (request.isImmediate) {
            take(request);
            return;
        }
        request.account = 1 + random.nextInt(makers.length - 1);
        // A maker's orders are all on one side, so that an amend knows where it may move an order.
        request.side = request.account % 2 == 0 ? Side.BUY : Side.SELL;
        request.priceTicks = restingPrice(request.side);
        request.quantityLots = unitLots * (UNITS_MIN + random.nextInt(UNITS_MIN));
        final Maker maker = makers[request.account];
        request.kind = choose(maker, dice);
        switch (request.kind) {
            case PROTECTION -> maker.isProtected = true;
            case NEW_ORDER -> maker.orderCount++;
            case CANCEL -> {
                request.orderId = maker.restingIds.removeAt(0);
                maker.orderCount--;
            }
            case AMEND -> request.orderId = maker.restingIds.getLong(random.nextInt(maker.restingIds.size()));
            default -> {
                request.priceTicks = restingPrice(Side.BUY);
                request.askTicks = restingPrice(Side.SELL);
            }
        }
    }

    @Override
    public void onResting(final int account, final long orderId) {
        makers[account].restingIds.addLong(orderId);
    }

    private static Kind choose(final Maker maker, final int dice) {
        if (!maker.isProtected) {
            return Kind.PROTECTION;
        }
        if (maker.orderCount < ORDERS_PER_MAKER) {
            return Kind.NEW_ORDER;
        }
        if (maker.restingIds.isEmpty()) {
            return Kind.QUOTE;
        }
        if (dice < CANCEL_BELOW) {
            return Kind.CANCEL;
        }
        return dice < QUOTE_BELOW ? Kind.QUOTE : Kind.AMEND;
    }

    private void take(final LoadRequest request) {
        request.kind = Kind.NEW_ORDER;
        request.account = 0;
        request.side = random.nextBoolean() ? Side.BUY : Side.SELL;
        request.priceTicks = request.side == Side.BUY ? middleTicks + REACH_TICKS : middleTicks - REACH_TICKS;
        request.quantityLots = unitLots;
    }

    private long restingPrice(final Side side) {
        final long distance = 1L + random.nextInt(REACH_TICKS);
        return side == Side.BUY ? middleTicks - distance : middleTicks + distance;
    }
}
