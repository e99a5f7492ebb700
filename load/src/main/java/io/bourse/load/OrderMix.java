package io.bourse.load;

import io.bourse.schema.Side;

import java.util.SplittableRandom;

/**
 * Generates the requests of a load test: resting orders near the best prices, immediate orders that trade with them, and
 * cancels. The same seed and answers produce the same requests.
 */
public final class OrderMix implements RequestMix {
    /** Number of resting orders from which every request is a cancel. Orders that are in flight then still add to it. */
    static final int RESTING_MAX = 10_000;
    /** Maximum distance of resting orders from the mid price, in ticks. */
    private static final int REACH_TICKS = 100;
    private static final int QUANTITY_MAX = 100;

    private final long[] restingIds = new long[RESTING_MAX + LoadGenerator.IN_FLIGHT_MAX];
    private final int[] restingAccounts = new int[restingIds.length];
    private final int restPercent;
    private final int takePercent;
    private final int accounts;
    private final long middleTicks;
    private final long quantityUnitLots;
    private int restingCount;
    private final SplittableRandom random;

    /**
     * Creates a mix.
     *
     * @param restPercent percentage of resting orders, at least 1
     * @param takePercent percentage of immediate orders; the remaining requests are cancels
     * @param accounts    number of accounts; each order uses a random one
     * @param middleTicks mid price, more than 101 ticks
     * @param unitLots    unit of the order quantity; an order has 1 to 100 units
     * @param seed        seed of the random numbers
     * @throws IllegalArgumentException if {@code restPercent} is less than 1, {@code takePercent} is negative, or their sum
     *                                  exceeds 100
     */
    public OrderMix(
        final int restPercent, final int takePercent, final int accounts, final long middleTicks, final long unitLots,
        final long seed) {
        if (restPercent < 1 || takePercent < 0 || restPercent + takePercent > 100) {
            throw new IllegalArgumentException(
                "a mix needs at least 1 % of resting orders and at most 100 % in all, not rest=" + restPercent +
                    " take=" + takePercent);
        }
        this.restPercent = restPercent;
        this.takePercent = takePercent;
        this.accounts = accounts;
        this.middleTicks = middleTicks;
        this.quantityUnitLots = unitLots;
        this.random = new SplittableRandom(seed);
    }

    @Override
    public void next(final LoadRequest request) {
        final int dice = random.nextInt(100);
        if (restingCount > 0 && (dice >= restPercent + takePercent || restingCount >= RESTING_MAX)) {
            final int place = random.nextInt(restingCount);
            request.kind = LoadRequest.Kind.CANCEL;
            request.orderId = restingIds[place];
            request.account = restingAccounts[place];
            restingCount--;
            restingIds[place] = restingIds[restingCount];
            restingAccounts[place] = restingAccounts[restingCount];
            return;
        }
        request.kind = LoadRequest.Kind.NEW_ORDER;
        request.orderId = 0;
        request.account = random.nextInt(accounts);
        request.side = random.nextInt(2) == 0 ? Side.BUY : Side.SELL;
        request.isImmediate = dice >= restPercent && dice < restPercent + takePercent;
        request.quantityLots = quantityUnitLots * (1 + random.nextInt(QUANTITY_MAX));
        final long distance = 1L + (request.isImmediate ? REACH_TICKS : random.nextInt(REACH_TICKS));
        final boolean isBelow = request.side == Side.BUY != request.isImmediate;
        request.priceTicks = isBelow ? middleTicks - distance : middleTicks + distance;
    }

    @Override
    public void onResting(final int account, final long orderId) {
        restingIds[restingCount] = orderId;
        restingAccounts[restingCount++] = account;
    }
}
