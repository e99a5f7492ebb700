package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.Extensions;
import io.bourse.engine.Funds;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.RejectReason;

import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Adds perpetual futures to an engine. Orders go to the engine as for spot, and the other commands are here. Each ends with one
 * result for the engine's listener, and a rejected one changes nothing. The rules are in docs/clients/perpetuals.md.
 */
public final class Perpetuals {
    private static final int PART_ID = 0;

    private final Positions positions = new Positions();
    private final Engine engine;
    private final PerpetualViews views;
    private final MarketCommands markets;
    private final MarginCommands margins;

    /** The engine must not have executed a command or loaded a snapshot yet. */
    public Perpetuals(final Engine engine, final PerpetualListener listener) {
        this.engine = engine;
        final Extensions extensions = engine.extensions();
        final Journal journal = new Journal(listener);
        final ReducingOrders reducing = new ReducingOrders(extensions.margins());
        final Watch watch = new Watch(extensions, positions, reducing, journal);
        final Fills fills = new Fills(journal, watch);
        final Liquidations liquidations = new Liquidations(extensions.margins(), fills);
        views = new PerpetualViews(positions, watch);
        final PerpetualWork work = new PerpetualWork(engine, positions, fills, watch, liquidations, views, listener);
        final OrderChecks checks = new OrderChecks(positions, watch, reducing);
        final PerpetualClearing clearing = new PerpetualClearing(engine, positions, checks, fills, watch, liquidations, work);
        markets = new MarketCommands(engine, positions, clearing, work);
        margins = new MarginCommands(engine, positions, fills, watch, journal);
        extensions.addPart(PART_ID, new PerpetualRecords(engine, positions, markets, watch, work));
        extensions.addTask(work);
        extensions.setHoldings(positions::hasHoldings);
    }

    public PerpetualViews views() {
        return views;
    }

    /** Lists a perpetual for the operator. Its symbol ends with -PERP, and it needs a price range. The subject is its id. */
    public void list(final CommandHeader header, final InstrumentDefinition definition, final Terms terms) {
        engine.accounts().compose(header, funds -> header.accountId == 0 ? markets.list(funds, definition, terms) :
            RejectReason.NOT_AUTHORISED);
    }

    /** Replaces the terms of a perpetual for the operator. They apply to open positions at once. */
    public void setTerms(final CommandHeader header, final int instrumentId, final Terms terms) {
        byOperator(header, instrumentId, (funds, market) -> markets.setTerms(market, terms));
    }

    /** Records what an index source has quoted at a time. The gateway has authorised the feeder, and sends it as the operator. */
    public void observe(
        final CommandHeader header, final int instrumentId, final int source, final long priceTicks, final long timeNs) {
        byOperator(header, instrumentId, (funds, market) -> markets.observe(market, source, priceTicks, timeNs));
    }

    /** Pays into a fund from the spot balance of an account, or from the fees for account 0. A negative amount pays out. */
    public void payFund(
        final CommandHeader header, final int instrumentId, final long accountId, final long amount, final UUID id) {
        byOperator(header, instrumentId, (funds, market) -> margins.payFund(funds, market, accountId, amount, id));
    }

    /** Moves money from spot to the futures wallet, or back if the amount is negative. A repeated id has no further effect. */
    public void transfer(final CommandHeader header, final int assetId, final long amount, final UUID id) {
        byUser(header, (funds, account) -> margins.transfer(funds, account, assetId, amount, id));
    }

    public void setLeverage(final CommandHeader header, final int instrumentId, final int leverage) {
        inMarket(header, instrumentId, (account, market) -> margins.setLeverage(account, market, leverage));
    }

    public void setMarginMode(final CommandHeader header, final int instrumentId, final boolean isIsolated) {
        inMarket(header, instrumentId, (account, market) -> margins.setMode(account, market, isIsolated));
    }

    /** Adds margin to an isolated position, or removes it if the amount is negative. */
    public void adjustMargin(final CommandHeader header, final int instrumentId, final long amount) {
        inMarket(header, instrumentId, (account, market) -> margins.adjustIsolated(account, market, amount));
    }

    private void byOperator(
        final CommandHeader header, final int instrumentId, final BiFunction<Funds, Market, RejectReason> command) {
        engine.accounts().compose(header, funds -> header.accountId == 0 ?
            withMarket(instrumentId, market -> command.apply(funds, market)) : RejectReason.NOT_AUTHORISED);
    }

    private void inMarket(
        final CommandHeader header, final int instrumentId, final BiFunction<Account, Market, RejectReason> command) {
        byUser(header, (funds, account) -> withMarket(instrumentId, market -> command.apply(account, market)));
    }

    private void byUser(final CommandHeader header, final BiFunction<Funds, Account, RejectReason> command) {
        engine.accounts().compose(header, funds -> {
            final Account account = engine.account(header.accountId);
            if (account == null || account == positions.clearingAccount) {
                return RejectReason.UNKNOWN_ACCOUNT;
            }
            return account.block() == AccountBlock.FROZEN ? RejectReason.ACCOUNT_BLOCKED : command.apply(funds, account);
        });
    }

    private RejectReason withMarket(final int instrumentId, final Function<Market, RejectReason> command) {
        final Market market = positions.market(instrumentId);
        return market == null ? RejectReason.UNKNOWN_INSTRUMENT : command.apply(market);
    }
}
