package io.bourse.benchmarks;

import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;
import io.bourse.wire.PackedAscii;

import java.util.concurrent.TimeUnit;

/** An engine without a cluster, in which one gateway has logged on and two assets are defined. */
final class BareEngine {
    static final int BASE = 1;
    static final int QUOTE = 2;

    final CommandHeader header = new CommandHeader();
    private final Engine engine;

    BareEngine(final Engine engine) {
        this.engine = engine;
        header.gatewayId = 1;
        header.timestampNs = TimeUnit.DAYS.toNanos(20_000);
        engine.gatewayLogon(header, 1);
        engine.markets().defineAsset(next(0), 'B', 0, 0);
        engine.markets().defineAsset(next(0), 'Q', 0, 0);
    }

    /** Opens the accounts with the ids from 1, and deposits an amount of each asset. */
    void openAccounts(final int count, final long amount) {
        for (int account = 1; account <= count; account++) {
            engine.accounts().createAccount(next(0), 1, account, 0);
            engine.accounts().deposit(next(account), BASE, amount, 1, BASE);
            engine.accounts().deposit(next(account), QUOTE, amount, 1, QUOTE);
        }
    }

    CommandHeader next(final long accountId) {
        header.inSequence++;
        header.timestampNs++;
        header.accountId = accountId;
        return header;
    }

    /** A market without fees, whose tick and lot are one minor unit. */
    static InstrumentDefinition market(final String symbol, final long maxQuantityLots, final long maxPriceTicks) {
        final InstrumentDefinition it = new InstrumentDefinition();
        it.symbol0 = PackedAscii.pack(symbol, 0);
        it.baseAssetId = BASE;
        it.quoteAssetId = QUOTE;
        it.tickQuoteUnits = 1;
        it.lotBaseUnits = 1;
        // Measure the fees of ordinary markets, although this lot is as coarse as a share.
        it.hasUnsafeFeesInBase = true;
        it.minQuantityLots = 1;
        it.maxQuantityLots = maxQuantityLots;
        it.maxPriceTicks = maxPriceTicks;
        it.maxNotional = Long.MAX_VALUE;
        it.initialState = InstrumentState.TRADING.code();
        return it;
    }
}
