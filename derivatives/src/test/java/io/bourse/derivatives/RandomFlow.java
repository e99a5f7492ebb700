package io.bourse.derivatives;

import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderRules;
import io.bourse.engine.OrderType;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Random markets and orders around an index that drifts and jumps. Scales other than 1 bring the numbers to their limits. */
final class RandomFlow {
    final SplittableRandom random;
    final long[] prices = new long[3];

    private final long priceScale;
    private final long lotScale;
    private final long price;
    private final long unit;
    /** The rules of 0.10 have no stops that end with their position. */
    boolean hasExits = true;

    RandomFlow(final long seed, final long priceScale, final long lotScale) {
        random = new SplittableRandom(seed);
        this.priceScale = priceScale;
        this.lotScale = lotScale;
        price = pick(40, 1_000, 1_000);
        unit = pick(1, 8);
        Arrays.fill(prices, price * priceScale);
    }

    long pick(final long... values) {
        return values[random.nextInt(values.length)];
    }

    boolean oneIn(final int count) {
        return random.nextInt(count) == 0;
    }

    long amount() {
        return (1 + random.nextLong(price * unit * pick(1, 2, 8))) * priceScale * lotScale;
    }

    InstrumentDefinition definition(final Desk desk) {
        final InstrumentDefinition it = desk.definition();
        it.tickQuoteUnits = unit;
        it.maxQuantityLots = 1_024 * lotScale;
        it.maxPriceTicks = priceScale == 1 ? 10_000_000 : 4_096 * priceScale;
        it.takerFeePpm = (int) pick(0, 500, 3_000);
        it.makerFeePpm = (int) pick(0, 200, -it.takerFeePpm);
        return it;
    }

    Terms terms() {
        final long floor = 25 * price * unit * priceScale * lotScale;
        final long maintenancePpm = pick(10_000, 39_000);
        final Map<Term, Long> values = new EnumMap<>(Term.class);
        values.put(Term.NOTIONAL_MAX, 10 * floor);
        values.put(Term.OPEN_INTEREST_MAX_LOTS, pick(60, 1_024, 1_024) * lotScale);
        final long saleBasisPoints = pick(0, maintenancePpm / 900);
        values.put(Term.MARK_CLAMP_BASIS_POINTS, (maintenancePpm / 430 - saleBasisPoints) / 2);
        values.put(Term.SOURCES_MIN, pick(1, 2));
        values.put(Term.RESUME_MS, pick(0, 0, 2_000));
        values.put(Term.FUNDING_HOURS, unit);
        values.put(Term.IMPACT_AMOUNT, floor / 4);
        values.put(Term.LIQUIDATION_FEE_PPM, pick(0, 5_000, 30_000));
        values.put(Term.FUND_MAX_LOTS, pick(0, 20, 500) * lotScale);
        values.put(Term.FUND_SALE_MAX_LOTS, 10 * lotScale);
        values.put(Term.FUND_SALE_ALL_LOTS, 3 * lotScale);
        values.put(Term.FUND_SALE_BASIS_POINTS, saleBasisPoints);
        return Desk.terms(values, new Terms.Bracket(0, 25, (int) maintenancePpm), new Terms.Bracket(floor, 20, 45_000),
            new Terms.Bracket(3 * floor, 1, (int) pick(100_000, 500_000)));
    }

    Safeguards safeguards() {
        return new Safeguards(safeguard -> switch (safeguard) {
            case INDEX_TOLERANCE_BASIS_POINTS -> pick(50, 500);
            case INDEX_JUMP_BASIS_POINTS -> pick(0, 1_000);
            case REOPEN_MS, LIQUIDATION_WAIT_MS -> pick(0, 0, 3_000);
            case SLIPPAGE_BASIS_POINTS, FUND_RANGE_BASIS_POINTS -> pick(0, 100, 1_000);
            case LIQUIDATION_STEP_AMOUNT -> pick(4, 250) * price * unit * priceScale * lotScale;
            case ISOLATED_ONLY -> oneIn(12) ? 1 : 0;
        }, source -> Safeguards.ANY_KEY);
    }

    long near(final int market, final long perMille) {
        return Math.max(1, prices[market] * (1_000 + random.nextLong(-perMille, perMille + 1)) / 1_000);
    }

    void movePrice(final int market) {
        prices[market] = Math.clamp(near(market, oneIn(30) ? 400 : pick(5, 10, 40)) + pick(0, 1), price * priceScale / 3,
            4 * price * priceScale);
    }

    /** Mostly a second, and sometimes an outage that ends shortly before or long after a funding round. */
    long pause(final long nowNs) {
        final long interval = TimeUnit.HOURS.toNanos(8);
        return oneIn(25) ? interval - (nowNs + pick(3, 3, 3, -900) * Desk.SECOND) % interval : pick(1, 1, 2, 6) * Desk.SECOND;
    }

    OrderRequest exit(final OrderRequest entry, final boolean isTarget) {
        final int sign = entry.side == Side.BUY.code() ? 1 : -1;
        final long ticks = prices[entry.instrumentId] * (1_000 + (isTarget ? sign : -sign) * pick(10, 30, 80)) / 1_000;
        final OrderType type = isTarget ? OrderType.of((int) pick(OrderType.LIMIT_MAKER.code(), OrderType.TAKE_PROFIT.code(),
            OrderType.TAKE_PROFIT_LIMIT.code())) : oneIn(3) ? OrderType.STOP_LOSS_LIMIT : OrderType.STOP_LOSS;
        final OrderRequest it = Desk.request(entry.instrumentId, -sign * entry.quantityLots, ticks);
        it.orderType = type.code();
        it.priceTicks = OrderRules.hasLimit(type.code()) ? ticks : 0;
        it.flags = OrderFlags.REDUCE_ONLY;
        if (OrderRules.isStop(type.code())) {
            it.trailingDeltaBasisPoints = oneIn(8) ? 100 : 0;
            it.stopPriceTicks = it.trailingDeltaBasisPoints == 0 ? ticks : 0;
            it.flags |= (int) pick(0, OrderFlags.TRIGGER_ON_MARK, OrderFlags.PRICE_PROTECT);
        }
        return it;
    }

    OrderRequest order(final int market) {
        final int sign = (int) pick(-1, 1);
        final OrderRequest it = Desk.request(market, sign * (1 + random.nextLong(pick(3, 15, 50) * lotScale)), oneIn(6) ? 0 :
            near(market, pick(10, 30, 30, 200)));
        it.flags = oneIn(4) ? OrderFlags.REDUCE_ONLY : 0;
        if (it.priceTicks != 0 && oneIn(5)) {
            it.timeInForce = (oneIn(2) ? TimeInForce.IOC : TimeInForce.FOK).code();
        }
        if (oneIn(6)) {
            it.orderType = (oneIn(2) ? OrderType.STOP_LOSS : OrderType.TAKE_PROFIT).code() + (it.priceTicks == 0 ? 0 : 1);
            it.stopPriceTicks = near(market, 50);
            it.timeInForce = it.priceTicks == 0 ? TimeInForce.GTC.code() : it.timeInForce;
            if (it.priceTicks == 0 && oneIn(2)) {
                it.flags = OrderFlags.CLOSE_POSITION | (hasExits && oneIn(2) ? OrderFlags.ENDS_WITH_POSITION : 0);
                it.quantityLots = 0;
            }
            it.flags |= oneIn(2) ? OrderFlags.TRIGGER_ON_MARK : 0;
        }
        return it;
    }
}
