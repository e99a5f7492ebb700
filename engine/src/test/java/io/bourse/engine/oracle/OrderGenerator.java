package io.bourse.engine.oracle;

/** Generates orders, amends and replaces, most of them valid for the current book. */
final class OrderGenerator {
    /** Quantities below this value come from swarms that use small quantities. */
    private static final int SMALL_MAX = 10_000;
    /** Nine characters. */
    private static final long FULL_WORD = fullWord();

    private final Swarm swarm;

    OrderGenerator(final Swarm swarm) {
        this.swarm = swarm;
    }

    /** Fills the fields of an order; for a replacement on the instrument and side of its original. */
    void fill(final long[] it, final NaiveState state, final NaiveOrder original) {
        final int instruments = state.instruments.size();
        final NaiveInstrument instrument = original == null ? state.instruments.get(random(Math.min(instruments, 3)))
            : state.instrument(original.instrumentId);
        final boolean buy = original == null ? random(2) == 0 : original.isBuy();
        final int type = swarm.weighted(swarm.typeWeights);
        it[Command.INSTRUMENT] = instrument.id;
        it[Command.SIDE] = buy ? 0 : 1;
        it[Command.TYPE] = type;
        it[Command.TIME_IN_FORCE] = timeInForce(type);
        it[Command.QUANTITY] = quantity(instrument);
        it[Command.PREVENTION] = swarm.weighted(swarm.preventionWeights);
        final long around = around(instrument);
        if (type == NaiveOrder.MARKET) {
            if (random(buy ? 3 : 6) == 0) {
                it[Command.QUANTITY] = 0;
                it[Command.AMOUNT] = Math.max(1, around * (1 + random(2 * swarm.quantityMax)) * instrument.unit + random(7) - 3);
            }
        } else if (type == NaiveOrder.LIMIT || type == NaiveOrder.LIMIT_MAKER) {
            it[Command.PRICE] = near(instrument, buy, type == NaiveOrder.LIMIT_MAKER ? 1 : swarm.crossing);
        } else {
            fillStop(it, instrument, type, buy, around);
        }
        final int tif = (int) it[Command.TIME_IN_FORCE];
        if (type == NaiveOrder.LIMIT && tif == NaiveOrder.IOC && random(3) == 0) {
            it[Command.MINIMUM] = 1 + it[Command.QUANTITY] / (1 + random(4));
        }
        if (tif == NaiveOrder.GTD) {
            it[Command.EXPIRES] = state.nowNs + 1 + random(swarm.horizonNs);
        }
        if (it[Command.PRICE] != 0 && tif != NaiveOrder.IOC && tif != NaiveOrder.FOK && swarm.oneIn(swarm.displayOdds)) {
            // For large quantities, choose a display size near the limit on the number of slices.
            final long quantity = it[Command.QUANTITY];
            it[Command.DISPLAY] = quantity < SMALL_MAX
                ? 1 + random(Math.clamp(quantity, 1, 4)) : quantity / (swarm.oneIn(20) ? 999 + random(3) : 1 + random(20));
        }
        if (swarm.oneIn(swarm.sessionOdds)) {
            it[Command.SESSION] = 1 + random(3);
            it[Command.ON_DISCONNECT] = random(2);
        }
        if (swarm.oneIn(swarm.idOdds)) {
            name(it, Command.ID);
            if (it[Command.SESSION] == 0 && it[Command.QUANTITY] % 2 == 1) {
                it[Command.ON_DISCONNECT] = Command.MAY_BE_RETRY;
            }
        }
    }

    /** Now and then a peg, with or without a cap, or a post-only order that slides. */
    void fillPricing(final long[] it) {
        final boolean posts = it[Command.TYPE] == NaiveOrder.LIMIT_MAKER;
        if (posts && swarm.oneIn(swarm.pricingOdds / 2)) {
            it[Command.PRICING] = NaiveOrder.SLIDE;
        } else if ((posts || it[Command.TYPE] == NaiveOrder.LIMIT) && swarm.oneIn(swarm.pricingOdds)) {
            it[Command.PRICING] = swarm.pick(NaiveOrder.PRIMARY_PEG, NaiveOrder.MARKET_PEG);
            it[Command.PEG_OFFSET] = swarm.pick(0, 0, 0, 1, 2);
            it[Command.PRICE] *= random(2);
        }
    }

    /** Generates a mostly valid list: an OCO pair around the market price, with or without a working order. */
    void fillList(final long[] it, final NaiveState state) {
        final int type = 1 + random(3);
        final int count = type == NaiveOrderLists.OTOCO ? 3 : 2;
        final long[] first = new long[Command.ORDER_FIELDS];
        fill(first, state, null);
        final NaiveInstrument instrument = state.instruments.get((int) first[Command.INSTRUMENT] - 1);
        final boolean buy = first[Command.SIDE] == 0 == (type == NaiveOrderLists.OCO || random(4) == 0);
        final long quantity = first[Command.QUANTITY] == 0 || random(4) == 0 ? quantity(instrument) : first[Command.QUANTITY];
        for (int i = 0; i < count; i++) {
            final boolean pair = type != NaiveOrderLists.OTO && i >= count - 2;
            Command.setOrder(it, i, i == 0 && !pair ? first : listed(first, instrument, buy, quantity, pair, i == count - 2));
        }
        it[Command.LIST_AMOUNT] = type == NaiveOrderLists.OCO ? 0 : first[Command.AMOUNT];
        it[Command.LIST_TYPE] = type;
        if (random(3) == 0) {
            name(it, 0);
        }
    }

    private long[] listed(
        final long[] first, final NaiveInstrument instrument, final boolean buy, final long quantity, final boolean pair,
        final boolean limit) {
        final long[] it = new long[Command.ORDER_FIELDS];
        System.arraycopy(first, 0, it, 0, 2);
        it[Command.SESSION] = first[Command.SESSION];
        it[Command.ON_DISCONNECT] = first[Command.ON_DISCONNECT];
        it[Command.PREVENTION] = first[Command.PREVENTION];
        it[Command.SIDE] = buy ? 0 : 1;
        it[Command.QUANTITY] = quantity;
        it[Command.TIME_IN_FORCE] = NaiveOrder.GTC;
        final int type = pair && limit && random(4) != 0 ? NaiveOrder.LIMIT_MAKER
            : pair ? NaiveOrder.STOP_LOSS + random(4) : swarm.weighted(swarm.typeWeights);
        it[Command.TYPE] = type;
        if (type == NaiveOrder.MARKET) {
            it[Command.TIME_IN_FORCE] = NaiveOrder.IOC;
        } else if (type >= NaiveOrder.STOP_LOSS) {
            fillStop(it, instrument, type, buy, around(instrument));
        } else {
            it[Command.PRICE] = near(instrument, buy, 1);
        }
        if (swarm.oneIn(swarm.idOdds)) {
            name(it, Command.ID);
        }
        return it;
    }

    /** Generates quotes near the market, usually for an enabled set, with some sides unchanged. Returns the account. */
    long fillQuotes(final long[] it, final NaiveState state, final long account) {
        long owner = account;
        it[Command.QUOTE_SET] = 1 + random(2);
        for (final NaiveQuotes.QuoteSet set : state.quoteSets) {
            if (!set.disabled && random(3) != 0) {
                owner = set.accountId;
                it[Command.QUOTE_SET] = set.id;
            }
        }
        final NaiveQuotes.QuoteSet set = state.quoteSet(owner, it[Command.QUOTE_SET]);
        it[Command.QUOTE_SESSION] = swarm.oneIn(swarm.sessionOdds) ? 1 + random(3) : 0;
        for (int quote = Command.QUOTES; quote < it.length; quote += Command.QUOTE_FIELDS) {
            final NaiveInstrument instrument = state.instruments.get(random(Math.min(state.instruments.size(), 3)));
            it[quote + 4] = instrument.id;
            for (int side = 0; side < 2; side++) {
                final NaiveOrder old = set == null ? null : state.quote(set, instrument.id, side);
                final boolean same = old != null && random(3) == 0;
                it[quote + 2 * side] = same ? old.price : near(instrument, side == 0, swarm.oneIn(6) ? swarm.crossing : 0);
                it[quote + 2 * side + 1] =
                    random(8) == 0 ? 0 : same ? Math.max(1, old.remaining + random(3) - 1) : quantity(instrument);
            }
            if (it[quote] == it[quote + 2] && random(4) != 0) {
                it[quote + 2]++;
            }
        }
        return owner;
    }

    private void fillStop(
        final long[] it, final NaiveInstrument instrument, final int type, final boolean buy, final long around) {
        final boolean upwards = (type == NaiveOrder.STOP_LOSS || type == NaiveOrder.STOP_LOSS_LIMIT) == buy;
        final long distance = swarm.oneIn(12) ? -random(3) : 1 + random(swarm.spread);
        final long stop = clamp(instrument, upwards ? around + distance : around - distance);
        if (swarm.oneIn(swarm.trailingOdds)) {
            it[Command.TRAILING] = swarm.pick(1, 50, 200, 500, 1 + random(9_999));
            it[Command.STOP] = random(3) == 0 ? stop : 0;
        } else {
            it[Command.STOP] = stop;
        }
        if (type == NaiveOrder.STOP_LOSS_LIMIT || type == NaiveOrder.TAKE_PROFIT_LIMIT) {
            it[Command.PRICE] = clamp(instrument, stop + random(2 * swarm.spread + 1) - swarm.spread);
        }
    }

    private int timeInForce(final int type) {
        if (swarm.oneIn(60)) {
            return 1 + random(5);
        }
        if (type == NaiveOrder.MARKET) {
            return NaiveOrder.IOC;
        }
        final int tif = swarm.weighted(swarm.timeInForceWeights);
        final boolean rests = type == NaiveOrder.LIMIT_MAKER || type == NaiveOrder.STOP_LOSS || type == NaiveOrder.TAKE_PROFIT;
        return rests && (tif == NaiveOrder.IOC || tif == NaiveOrder.FOK) ? NaiveOrder.GTC : tif;
    }

    long quantity(final NaiveInstrument instrument) {
        return swarm.oneIn(50) ? instrument.maxQuantity + random(3) - 1
            : Math.ceilDiv(instrument.minQuantity + random(swarm.quantityMax), instrument.quantityStep) * instrument.quantityStep;
    }

    /** Returns the price around which orders are generated. */
    private long around(final NaiveInstrument instrument) {
        return instrument.lastPrice != 0 ? instrument.lastPrice : swarm.basePrice;
    }

    /** Returns a limit price that crosses by at most {@code crossing} ticks. */
    long near(final NaiveInstrument instrument, final boolean buy, final int crossing) {
        final long ticks = random(swarm.spread + crossing + 1) - crossing;
        return clamp(instrument, swarm.oneIn(100) ? instrument.maxPrice + random(3) - 1
            : buy ? around(instrument) - ticks : around(instrument) + ticks);
    }

    private long clamp(final NaiveInstrument instrument, final long price) {
        return swarm.oneIn(80) ? price : instrument.onStep(true, Math.clamp(price, instrument.priceStep, instrument.maxPrice));
    }

    /** Picks a client order id from a small set. Some ids are long. */
    void name(final long[] it, final int offset) {
        final long character = '!' + random(swarm.ids);
        if (character == '!') {
            it[offset] = FULL_WORD;
            it[offset + 1] = FULL_WORD;
            it[offset + 2] = FULL_WORD;
            it[offset + 3] = 'x' + random(2);
        } else {
            it[offset] = character;
        }
    }

    /** Writes a reference to an open order of the account, or a plausible id. */
    void reference(final long[] it, final int offset, final NaiveOrder order) {
        if (order != null && order.hasClientId() && random(2) == 0) {
            for (int word = 0; word < 4; word++) {
                it[offset + 1 + word] = order.clientId(word);
            }
        } else if (order != null) {
            it[offset] = order.id;
        } else if (random(2) == 0) {
            it[offset] = 1 + random(50);
        } else {
            name(it, offset + 1);
        }
    }

    /** New limit and total of an order. */
    void amend(final long[] it, final NaiveState state, final NaiveOrder order) {
        final NaiveInstrument instrument = order == null ? state.instruments.getFirst() : state.instrument(order.instrumentId);
        final long price = order == null ? 1 : order.price;
        final long quantity = order == null ? 1 : order.quantity;
        it[5] = random(2) == 0 ? price : near(instrument, order != null && order.isBuy(), swarm.crossing);
        it[6] = switch (random(4)) {
            case 0 -> quantity;
            case 1 -> quantity + 1 + random(swarm.quantityMax);
            case 2 -> order == null ? 1 : order.executed + order.prevented + random(3);
            default -> Math.max(1, quantity - random(swarm.quantityMax));
        };
    }

    private static long fullWord() {
        long word = 0;
        for (int i = 0; i < 9; i++) {
            word = word << 7 | 'k';
        }
        return word;
    }

    private int random(final int bound) {
        return swarm.random.nextInt(bound);
    }
}
