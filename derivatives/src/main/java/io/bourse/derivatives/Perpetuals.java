package io.bourse.derivatives;

import io.bourse.engine.Account;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.Extensions;
import io.bourse.engine.Funds;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;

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
    private final Backstops backstops;
    private final Countdowns countdowns;
    private final Previews previews;

    /** The engine must not have executed a command or loaded a snapshot yet. */
    public Perpetuals(final Engine engine, final PerpetualListener listener) {
        this.engine = engine;
        final Extensions extensions = engine.extensions();
        final EarlierRules earlier = new EarlierRules(engine, positions);
        final Journal journal = earlier.journal(listener);
        final ReducingOrders reducing = earlier.reducingOrders();
        final Watch watch = earlier.watch(reducing, journal);
        final Fills fills = new Fills(engine, journal, watch);
        final FillTrials trials = earlier.fillTrials(fills);
        final ForcedFills forced = earlier.forcedFills(fills);
        final Deficits deficits = earlier.deficits(watch);
        views = earlier.views(watch, deficits);
        backstops = earlier.backstops(trials, forced, journal, watch);
        final PerpetualWork work = new PerpetualWork(engine, positions, fills, watch, forced,
            earlier.liquidations(forced, backstops), earlier.impactPrices(trials), earlier.restingStops(), views, listener);
        countdowns = work.countdowns;
        final OrderChecks checks = earlier.orderChecks(watch, reducing);
        previews = new Previews(engine, positions, checks, trials);
        final PerpetualClearing clearing = earlier.clearing(checks, fills, watch, trials, forced, work, reducing);
        markets = new MarketCommands(engine, positions, clearing, work);
        margins = earlier.marginCommands(fills, watch, journal, deficits);
        extensions.addPart(PART_ID, earlier.records(markets, watch, work));
        extensions.addTask(work);
        extensions.setHoldings(positions::hasHoldings);
    }

    public PerpetualViews views() {
        return views;
    }

    /** What the rules of margin say about an order of an account. It is a query, and changes nothing. */
    public OrderPreview preview(final long accountId, final OrderPreview.Draft draft) {
        return previews.of(accountId, draft);
    }

    /** Lists a perpetual for the operator. Its symbol ends with -PERP, and it needs a price range. The subject is its id. */
    public void list(final CommandHeader header, final InstrumentDefinition definition, final Terms terms) {
        list(header, definition, terms, Safeguards.standard(terms));
    }

    /** The same with chosen safeguards. */
    public void list(
        final CommandHeader header, final InstrumentDefinition definition, final Terms terms, final Safeguards safeguards) {
        engine.accounts().compose(header, funds -> header.accountId == 0 ? markets.list(funds, definition, terms, safeguards) :
            RejectReason.NOT_AUTHORISED);
    }

    /** Replaces the terms of a perpetual for the operator. They apply to open positions at once. */
    public void setTerms(final CommandHeader header, final int instrumentId, final Terms terms) {
        byOperator(header, instrumentId, (funds, market) ->
            markets.change(market, new Announcement(terms, market.safeguards, 0)));
    }

    /** Replaces the terms and the safeguards at a time, or at once if that has passed. It cancels an earlier announcement. */
    public void changeTerms(final CommandHeader header, final int instrumentId, final Announcement change) {
        control(header, instrumentId, market -> markets.change(market, change));
    }

    /** The same if the market still has the terms and the safeguards from which the change was made, or else INVALID_STATE. */
    public void changeTerms(
        final CommandHeader header, final int instrumentId, final Announcement change, final Terms formerTerms,
        final Safeguards formerSafeguards) {
        control(header, instrumentId, market -> market.terms.isSameAs(formerTerms) &&
            market.safeguards.isSameAs(formerSafeguards) ? markets.change(market, change) : RejectReason.INVALID_STATE);
    }

    /** Forbids or allows fills that enlarge a position. */
    public void setReduceOnly(final CommandHeader header, final int instrumentId, final boolean isReduceOnly) {
        control(header, instrumentId, market -> markets.restrict(market, isReduceOnly));
    }

    /** Delists a perpetual at a time, at a price or for 0 at the mean index. The time 0 cancels the delisting. */
    public void scheduleDelisting(final CommandHeader header, final int instrumentId, final long timeNs, final long priceTicks) {
        control(header, instrumentId, market -> markets.scheduleDelisting(market, timeNs, priceTicks));
    }

    /** Lets transfers out go on despite the deficit of a delisted perpetual. Each then pays its part of that deficit. */
    public void shareDeficit(final CommandHeader header, final int instrumentId) {
        control(header, instrumentId, markets::shareDeficit);
    }

    /** Caps the notional that an account and its family hold in a perpetual, in minor units. The value 0 lifts the cap. */
    public void limitCustomer(final CommandHeader header, final int instrumentId, final long accountId, final long notionalMax) {
        control(header, instrumentId, market -> margins.limitCustomer(engine.account(accountId), market, notionalMax));
    }

    /** Halts all perpetuals within the command that ends a restored log, whose positions their owners may have closed since. */
    public void onRestored() {
        markets.haltAll();
    }

    /** Records what an index source has quoted at a time. The gateway has authorised the feeder, and sends it as the operator. */
    public void observe(
        final CommandHeader header, final int instrumentId, final int source, final long priceTicks, final long timeNs) {
        observe(header, instrumentId, source, Safeguards.ANY_KEY, priceTicks, timeNs);
    }

    /** The same with the id of the feeder's key, which a source that is bound to a key needs. */
    public void observe(
        final CommandHeader header, final int instrumentId, final int source, final long keyId, final long priceTicks,
        final long timeNs) {
        byOperator(header, instrumentId, (funds, market) -> markets.observe(market, source, keyId, priceTicks, timeNs));
    }

    /** Pays into a fund from the spot balance of an account, or from the fees for account 0. A negative amount pays out. */
    public void payFund(
        final CommandHeader header, final int instrumentId, final long accountId, final long amount, final UUID id) {
        byOperator(header, instrumentId, (funds, market) -> margins.payFund(funds, market, accountId, amount, id));
    }

    /** Moves money from spot to the futures wallet, or back if the amount is negative. A repeated id has no further effect. */
    public void transfer(final CommandHeader header, final int assetId, final long amount, final UUID id) {
        byUser(header, amount > 0, (funds, account) -> margins.transfer(funds, account, assetId, amount, id));
    }

    public void setLeverage(final CommandHeader header, final int instrumentId, final int leverage) {
        inMarket(header, instrumentId, (account, market) -> margins.setLeverage(account, market, leverage));
    }

    public void setMarginMode(final CommandHeader header, final int instrumentId, final boolean isIsolated) {
        inMarket(header, instrumentId, (account, market) -> margins.setMode(account, market, isIsolated));
    }

    /** Offers to take liquidated lots while the position stays within a notional, in minor units. The value 0 cancels that. */
    public void offerBackstop(final CommandHeader header, final int instrumentId, final long notionalMax) {
        inMarket(header, instrumentId, (account, market) -> backstops.offer(account, market, notionalMax));
    }

    /** Cancels the account's orders in a perpetual, except its stops, unless this is repeated in time. 0 ends the countdown. */
    public void setCountdown(final CommandHeader header, final int instrumentId, final long durationNs) {
        inMarket(header, instrumentId, (account, market) -> countdowns.restart(account, market, durationNs));
    }

    /** Adds margin to an isolated position, or removes it if the amount is negative. */
    public void adjustMargin(final CommandHeader header, final int instrumentId, final long amount) {
        byUser(header, amount > 0, (funds, account) ->
            withMarket(instrumentId, market -> margins.adjustIsolated(account, market, amount)));
    }

    /**
     * Sets the take profit and the stop loss of a whole position. A price is 0 for none, or {@link Engine#UNCHANGED}. The result
     * is INVALID_STATE if the position has not the signed lots that the sender has seen, unless these are UNCHANGED too.
     */
    public void setExits(
        final CommandHeader header, final int instrumentId, final long seenLots, final long takeProfitTicks,
        final long stopLossTicks) {
        byUser(header, true, (funds, account) -> withMarket(instrumentId, market -> {
            final Position position = positions.peek(account.accountId(), market);
            if (seenLots != Engine.UNCHANGED && seenLots != position.lots) {
                return RejectReason.INVALID_STATE;
            }
            if (position.lots == 0) {
                return Math.max(takeProfitTicks, stopLossTicks) > 0 ? RejectReason.REDUCE_ONLY_REJECTED : null;
            }
            return engine.extensions().margins()
                .setExits(account, market.instrument, position.closingSide(), takeProfitTicks, stopLossTicks);
        }));
    }

    /** Like {@link #payFund}, within the command that approves it. Returns null, or why nothing has changed. */
    public RejectReason payFundAsAgreed(
        final Funds funds, final int instrumentId, final long accountId, final long amount, final UUID id) {
        return withMarket(instrumentId, market -> margins.payFund(funds, market, accountId, amount, id));
    }

    /** The same for {@link #scheduleDelisting}. */
    public RejectReason scheduleDelistingAsAgreed(final int instrumentId, final long timeNs, final long priceTicks) {
        return withMarket(instrumentId, market -> markets.scheduleDelisting(market, timeNs, priceTicks));
    }

    /** The same for {@link #shareDeficit}. */
    public RejectReason shareDeficitAsAgreed(final int instrumentId) {
        return withMarket(instrumentId, markets::shareDeficit);
    }

    private void control(final CommandHeader header, final int instrumentId, final Function<Market, RejectReason> command) {
        byOperator(header, instrumentId, (funds, market) -> command.apply(market));
    }

    private void byOperator(
        final CommandHeader header, final int instrumentId, final BiFunction<Funds, Market, RejectReason> command) {
        engine.accounts().compose(header, funds -> header.accountId == 0 ?
            withMarket(instrumentId, market -> command.apply(funds, market)) : RejectReason.NOT_AUTHORISED);
    }

    private void inMarket(
        final CommandHeader header, final int instrumentId, final BiFunction<Account, Market, RejectReason> command) {
        byUser(header, false, (funds, account) -> withMarket(instrumentId, market -> command.apply(account, market)));
    }

    private void byUser(
        final CommandHeader header, final boolean protects, final BiFunction<Funds, Account, RejectReason> command) {
        engine.accounts().compose(header, funds -> {
            final Account account = engine.account(header.accountId);
            if (account == null || account == positions.clearingAccount) {
                return RejectReason.UNKNOWN_ACCOUNT;
            }
            final boolean passesFreeze = protects && engine.rules().since(RuleLevel.V0_11);
            return account.block() == AccountBlock.FROZEN && !passesFreeze ? RejectReason.ACCOUNT_BLOCKED :
                command.apply(funds, account);
        });
    }

    private RejectReason withMarket(final int instrumentId, final Function<Market, RejectReason> command) {
        final Market market = positions.market(instrumentId);
        return market == null ? RejectReason.UNKNOWN_INSTRUMENT : command.apply(market);
    }
}
