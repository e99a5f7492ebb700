package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.Limit;
import io.bourse.schema.ResultCode;

import java.util.function.Supplier;

/** The limits of an asset, and the errors that name them in coins. Its methods ask the cluster. */
public record AssetTerms(ClusterRequests cluster, Registry registry, Asset asset) {
    /** The most that the engine holds of an asset, in minor units. */
    public static final long EXCHANGE_HOLDING_MAX = Long.MAX_VALUE / 2;

    public Row.Limit limit() {
        return registry.get(Row.Limit.class, Index.LIMIT.path(asset.symbol())).orElse(Row.Limit.none(asset.symbol()));
    }

    /** What a user of a level may send out in 24 hours; null for no limit. */
    public Long perDay(final Row.Level level) {
        return registry.get(Row.LevelLimit.class, Index.LEVEL_LIMIT.path(level.level(), asset.symbol()))
            .map(Row.LevelLimit::perDay).orElseGet(() -> limit().perDay());
    }

    /** The holding up to which a user can deposit, in minor units. */
    public long userHoldingMax() {
        return EXCHANGE_HOLDING_MAX / cluster.limit(Limit.SUPPLY_SHARES).join().value();
    }

    public String coins(final long amount) {
        return asset.amountText(amount) + " " + asset.symbol();
    }

    /** Sends a command that takes money from a user. */
    public <R> R debit(final Supplier<R> command) {
        try {
            return command.get();
        } catch (final RefusedException refused) {
            throw refused.refusal() == Refusal.OFF_STEP ? offStep() : refused;
        }
    }

    /** Sends a command that brings money into the exchange. */
    public <R> R credit(final Supplier<R> command) {
        try {
            return debit(command);
        } catch (final RefusedException refused) {
            throw refused.code() == ResultCode.LIMIT_REACHED ? TradingCode.LIMIT_REACHED.error(
                "A user can deposit up to a holding of " + coins(userHoldingMax()) + ", together with its sub-accounts.")
                : refused.code() == ResultCode.OVERFLOW ? TradingCode.OVERFLOW.error(exchangeHolding(asset)) : refused;
        }
    }

    public RequestError offStep() {
        return TradingCode.INVALID_AMOUNT.error("The quantity must be a multiple of " + coins(limit().step()) + ".");
    }

    /** The amount in minor units; null if the field is missing. */
    public static Long amount(final Parameters parameters, final Asset asset, final String name) {
        final String text = parameters.text(name);
        if (text != null && text.startsWith("-")) {
            throw TradingCode.INVALID_AMOUNT.error("The " + name + " must not be negative.");
        }
        try {
            return text == null ? null : (Long) asset.parseAmount(text);
        } catch (final NumberFormatException ex) {
            throw TradingCode.INVALID_AMOUNT.error("The " + name + " is not possible: " + ex.getMessage() + ".");
        }
    }

    public static String exchangeHolding(final Asset asset) {
        return "The exchange can hold at most " + asset.amountText(EXCHANGE_HOLDING_MAX) + " " + asset.symbol() + ".";
    }
}
