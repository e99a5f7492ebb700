package io.bourse.engine.oracle;

import io.bourse.engine.RejectReason;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Operator commands that define assets, accounts and instruments. */
final class NaiveDefinitions {
    private static final int DECIMALS_MAX = 18;
    private static final int BASIS_POINTS_MAX = 1_000_000;

    private final NaiveState state;
    private final List<long[]> assets = new ArrayList<>();
    private final List<long[]> symbols = new ArrayList<>();

    NaiveDefinitions(final NaiveState state) {
        this.state = state;
    }

    int assetCount() {
        return assets.size();
    }

    RejectReason account(final Command command, final NaiveResult result) {
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        if ((command.field(0) | command.field(1)) == 0) {
            return RejectReason.MALFORMED;
        }
        for (int id = 1; id < state.accounts.size(); id++) {
            final NaiveAccount same = state.account(id);
            if (same.externalHigh == command.field(0) && same.externalLow == command.field(1)) {
                if ((same.family == id ? 0 : same.family) != command.field(2)) {
                    return RejectReason.IDEMPOTENCY_MISMATCH;
                }
                result.subject = id;
                return null;
            }
        }
        final NaiveAccount master = state.account(command.field(2));
        if (command.field(2) != 0 && (master == null || master.family != master.id)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (master != null && master.blocked) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (state.accounts.size() - 1 >= state.limits.accounts() ||
            master != null && (state.family(master).size() > state.limits.subAccounts() ||
                !state.hasFreeShare(state.accounts.size() - 1, state.limits.accounts(), master.id, false))) {
            return RejectReason.LIMIT_REACHED;
        }
        final NaiveAccount account = new NaiveAccount();
        account.id = state.accounts.size();
        account.externalHigh = command.field(0);
        account.externalLow = command.field(1);
        state.accounts.add(account);
        state.log.add(EventKind.ACCOUNT, account.id, account.externalHigh, account.externalLow, command.field(2));
        account.family = master == null ? account.id : master.id;
        if (master != null) {
            account.group = master.group;
            account.tier = master.tier;
            account.maxOrders = master.maxOrders;
            account.maxNotional = master.maxNotional;
            state.logChanged(account);
        }
        result.subject = account.id;
        return null;
    }

    RejectReason asset(final Command command, final NaiveResult result) {
        final int decimals = command.intField(2);
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (!NaiveText.isSymbol(command.fields(), 0) || decimals < 0 || decimals > DECIMALS_MAX) {
            return RejectReason.INVALID_DEFINITION;
        }
        result.subject = indexOf(assets, state.removedAssets, command);
        if (result.subject != 0) {
            return RejectReason.DUPLICATE_SYMBOL;
        }
        if (assets.size() >= state.limits.assets()) {
            return RejectReason.LIMIT_REACHED;
        }
        assets.add(command.fields());
        result.subject = assets.size();
        state.log.add(EventKind.ASSET, assets.size(), command.field(0), command.field(1), decimals);
        return null;
    }

    RejectReason instrument(final Command command, final NaiveResult result) {
        final long[] it = command.fields();
        if (command.accountId() != 0) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (!NaiveText.isSymbol(it, 0)) {
            return RejectReason.INVALID_DEFINITION;
        }
        if (!isAsset(it[9]) || !isAsset(it[10])) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (!isConsistent(it)) {
            return RejectReason.INVALID_DEFINITION;
        }
        if (state.hasRulesOf9() && -it[11] > it[12]) {
            return RejectReason.UNFUNDED_REBATE;
        }
        if (it[17] < 1 || it[17] > 6) {
            return RejectReason.INVALID_STATE;
        }
        result.subject = indexOf(symbols, state.removedInstruments, command);
        if (result.subject != 0) {
            return RejectReason.DUPLICATE_SYMBOL;
        }
        if (state.instruments.size() >= state.limits.instruments()) {
            return RejectReason.LIMIT_REACHED;
        }
        symbols.add(it);
        final NaiveInstrument instrument = create(it);
        instrument.feesInQuote = state.rules >= 13 && (assets.get((int) it[9] - 1)[2] <= 3 || it[3] <= 999);
        state.instruments.add(instrument);
        if (state.hasRulesOf9()) {
            state.unusedInstruments.add((long) instrument.id);
        }
        result.subject = instrument.id;
        state.log.add(EventKind.INSTRUMENT, instrument.id, it[0], it[1], it[2], it[3], instrument.unit, it[4], it[5], it[6],
            it[7], it[8], it[9], it[10], it[11], it[12], it[13], it[14], it[15], it[16], it[17]);
        return null;
    }

    RejectReason removeAsset(final long id, final NaiveTransfers transfers, final NaiveResult result) {
        if (!isAsset(id)) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (transfers.deposited[(int) id].signum() > 0 ||
            state.instruments.stream().anyMatch(it -> state.instrument(it.id) != null && (it.base == id || it.quote == id))) {
            return RejectReason.INVALID_STATE;
        }
        state.removedAssets.add(id);
        state.log.add(EventKind.ASSET_REMOVED, id);
        result.subject = id;
        return null;
    }

    RejectReason removeInstrument(final long id, final NaiveResult result) {
        final NaiveInstrument removed = state.instrument(id);
        if (removed == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!state.unusedInstruments.contains(id)) {
            return RejectReason.INVALID_STATE;
        }
        // A new one has no deadlines.
        final NaiveInstrument rest = create(symbols.get(removed.id - 1));
        rest.id = removed.id;
        rest.state = NaiveInstrument.DELISTED;
        state.instruments.set(removed.id - 1, rest);
        state.removedInstruments.add(id);
        state.log.add(EventKind.INSTRUMENT_REMOVED, id);
        result.subject = id;
        return null;
    }

    private boolean isAsset(final long id) {
        return id >= 1 && id <= assets.size() && !state.removedAssets.contains(id);
    }

    private boolean isConsistent(final long[] it) {
        final boolean numbers = it[9] != it[10] && it[2] >= 1 && it[3] >= 1 && it[4] >= 1 && it[5] >= it[4] && it[6] >= 1 &&
            it[7] >= 0 && it[8] >= 1 && it[8] >= it[7];
        final boolean settings = NaiveAccountCommands.isMakerRate((int) it[11]) &&
            NaiveAccountCommands.isTakerRate((int) it[12]) && it[13] >= 0 && it[13] <= BASIS_POINTS_MAX &&
            it[14] >= 0 && it[14] <= BASIS_POINTS_MAX && (it[15] == 0 || it[15] == 1) && it[16] >= 0 && it[16] <= it[6];
        if (!numbers || !settings || it[18] < 0 || it[18] > NaiveMarkets.HOUR_MS) {
            return false;
        }
        final BigInteger[] unit = unitOf(it);
        return unit[1].signum() == 0 && unit[0].signum() > 0 && fits(it[2], it[3]) && fits(it[6], it[2]) &&
            fits(it[5], it[3]) &&
            unit[0].multiply(BigInteger.valueOf(it[6])).multiply(BigInteger.valueOf(it[5])).bitLength() < Long.SIZE;
    }

    private static boolean fits(final long one, final long other) {
        return BigInteger.valueOf(one).multiply(BigInteger.valueOf(other)).bitLength() < Long.SIZE;
    }

    /** Tick x lot in quote minor units, and the remainder. */
    private BigInteger[] unitOf(final long[] it) {
        final int decimals = (int) assets.get((int) it[9] - 1)[2];
        return BigInteger.valueOf(it[2]).multiply(BigInteger.valueOf(it[3])).divideAndRemainder(BigInteger.TEN.pow(decimals));
    }

    private NaiveInstrument create(final long[] it) {
        final NaiveInstrument instrument = new NaiveInstrument(new NaiveReference(state));
        instrument.id = state.instruments.size() + 1;
        instrument.unit = unitOf(it)[0].longValueExact();
        instrument.lot = it[3];
        instrument.tick = it[2];
        instrument.minQuantity = it[4];
        instrument.maxQuantity = it[5];
        instrument.maxPrice = it[6];
        instrument.minNotional = it[7];
        instrument.maxNotional = it[8];
        instrument.base = (int) it[9];
        instrument.quote = (int) it[10];
        java.util.Arrays.fill(instrument.makerPpm, (int) it[11]);
        java.util.Arrays.fill(instrument.takerPpm, (int) it[12]);
        instrument.range = (int) it[13];
        instrument.band = (int) it[14];
        instrument.bandMode = (int) it[15];
        instrument.reference = it[16];
        instrument.state = (int) it[17];
        instrument.setWindow(it[18]);
        return instrument;
    }

    /** Returns the one-based index of the symbol, or 0 if it is unknown. */
    private static int indexOf(final List<long[]> symbols, final Set<Long> removed, final Command command) {
        for (int i = 0; i < symbols.size(); i++) {
            if (symbols.get(i)[0] == command.field(0) && symbols.get(i)[1] == command.field(1) && !removed.contains(i + 1L)) {
                return i + 1;
            }
        }
        return 0;
    }
}
