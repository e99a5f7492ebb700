package io.bourse.deploy.admin.importing;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.ImportIds;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Problems;
import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.persistence.query.Holdings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Credits the balances of a file, or takes them back. The members credit a user once for each asset, until that is undone. */
final class BalanceImport {
    private final BalanceFile file;
    private final Problems problems;
    private final BalanceOwners owners;
    private final Batches batches;
    private final Holdings holdings;
    private final Map<String, Row.Limit> limits = new HashMap<>();
    private final Map<Asset, Long> totals = new TreeMap<>(Comparator.comparing(Asset::symbol));
    private boolean isStrict;
    private long changeCount;
    private long earlierCount;

    /** @param credited what this attempt has imported; 0 if it is still to be made */
    private record Balance(Line line, Row.User user, Asset asset, long amount, UUID firstId, int attempt, long credited) {
        Balance at(final int otherAttempt, final long otherCredited) {
            return new Balance(line, user, asset, amount, firstId, otherAttempt, otherCredited);
        }

        Command.ImportBalance command(final long units) {
            return new Command.ImportBalance(firstId, attempt, user.userId(), asset.assetId(), units);
        }
    }

    /** PostgreSQL must have all earlier imports. */
    BalanceImport(final BalanceFile file, final Batches batches, final Holdings holdings) {
        this.file = file;
        this.batches = batches;
        this.holdings = holdings;
        problems = file.sheet.problems();
        owners = new BalanceOwners(file, batches);
    }

    String run(final boolean isDryRun) {
        batches.registry().list(Row.Limit.class, Index.LIMIT.path()).forEach(limit -> limits.put(limit.asset(), limit));
        isStrict = batches.registry().hasStrictControls();
        final long rowCount = check(balances -> balances.forEach(each -> problems.check(() -> checkCredit(each))));
        if (!isDryRun && changeCount > 0) {
            execute("imported", each -> each.credited == 0 && each.amount > 0, each -> each.command(each.amount));
        }
        return String.format(Locale.ROOT, "%,d balances %s, %,d were imported before, %,d are zero", changeCount,
            isDryRun ? "can be imported" : "imported", earlierCount, rowCount - changeCount - earlierCount) + totals();
    }

    String undo(final boolean isDryRun) {
        final long rowCount = check(this::checkUndo);
        if (!isDryRun && changeCount > 0) {
            execute("undone", each -> each.credited > 0, each -> new Command.UndoBalanceImport(each.command(each.credited)));
        }
        return String.format(Locale.ROOT, "%,d balances %s, %,d are not imported", changeCount,
            isDryRun ? "can be taken back" : "taken back", rowCount - changeCount) + totals();
    }

    /** Returns the number of rows, if none is wrong. */
    private long check(final Consumer<List<Balance>> action) {
        final long rowCount = file.survey();
        try (SeenKeys seen = new SeenKeys(rowCount)) {
            Batches.forEach(file.sheet, "checked", lines -> {
                final List<Balance> balances = read(lines);
                balances.forEach(each -> problems.check(() ->
                    seen.requireNew(each.line, BalanceFile.ASSET, each.firstId.toString(), "user and asset")));
                action.accept(balances);
            });
        }
        file.requireNoProblems();
        return rowCount;
    }

    private void checkCredit(final Balance it) {
        final Column column = file.amountColumn();
        if (it.credited > 0) {
            if (it.credited != it.amount) {
                throw it.line.wrong(column,
                    it.asset.amountText(it.credited) + " was imported before: a correction changes that, or --undo");
            }
            earlierCount++;
            return;
        }
        final Long approvalAbove = limits.getOrDefault(it.asset.symbol(), Row.Limit.none(""))
            .importedMax(isStrict, () -> List.copyOf(limits.values()));
        if (approvalAbove != null && it.amount > approvalAbove) {
            throw it.line.wrong(column,
                "a deposit of this size needs two operators: raise deposit_approval_above for the import");
        }
        if (it.amount > AssetTerms.EXCHANGE_HOLDING_MAX - totals.getOrDefault(it.asset, 0L)) {
            throw it.line.wrong(column, "the sum is too large. " + AssetTerms.exchangeHolding(it.asset));
        }
        count(it.asset, it.amount);
    }

    private void checkUndo(final List<Balance> balances) {
        final Map<Holdings.Key, Long> available = holdings.available(balances.stream().map(it -> it.user.accountId()).toList());
        for (final Balance it : balances) {
            final long left = available.getOrDefault(new Holdings.Key(it.user.accountId(), it.asset.assetId()), 0L);
            if (left < it.credited) {
                problems.add(it.line.wrong(file.amountColumn(), "the balance is in use: only " + it.asset.amountText(left) +
                    " of " + it.asset.amountText(it.credited) + " is available, so it needs a correction"));
            }
            count(it.asset, it.credited);
        }
    }

    private void count(final Asset asset, final long amount) {
        if (amount > 0) {
            changeCount++;
            totals.merge(asset, amount, Long::sum);
        }
    }

    private void execute(final String verb, final Predicate<Balance> isDue, final Function<Balance, Command> command) {
        batches.executeAll(file.sheet, verb, lines -> {
            final Map<Line, Command> commands = new LinkedHashMap<>();
            read(lines).stream().filter(isDue).forEach(each -> commands.put(each.line, command.apply(each)));
            return commands;
        });
    }

    private List<Balance> read(final List<Line> lines) {
        final Map<Line, Row.User> users = owners.find(lines);
        final List<Balance> balances = new ArrayList<>();
        lines.forEach(line -> problems.check(() -> {
            final Asset asset = file.asset(line);
            final long amount = file.amount(line, asset);
            final Row.User user = users.get(line);
            if (user != null) {
                final UUID firstId = IdempotencyIds.of(Command.Pay.kind(false), asset.symbol(), "import:" + user.userId());
                balances.add(new Balance(line, user, asset, amount, firstId, 0, 0));
            }
        }));
        return withHistory(balances);
    }

    /** Moves each balance on to its first attempt that was not undone. */
    private List<Balance> withHistory(final List<Balance> balances) {
        final Map<UUID, Long> paid = holdings.payments(balances.stream()
            .flatMap(it -> Stream.of(ImportIds.ofCredit(it.firstId, it.attempt), ImportIds.ofUndo(it.firstId, it.attempt)))
            .toList());
        final Predicate<Balance> wasUndone = it -> paid.containsKey(ImportIds.ofUndo(it.firstId, it.attempt));
        if (balances.stream().anyMatch(wasUndone)) {
            return withHistory(balances.stream().map(it -> wasUndone.test(it) ? it.at(it.attempt + 1, 0) : it).toList());
        }
        return balances.stream().map(it -> it.at(it.attempt, paid.getOrDefault(ImportIds.ofCredit(it.firstId, it.attempt), 0L)))
            .toList();
    }

    private String totals() {
        return totals.entrySet().stream()
            .map(total -> String.format("%n%-12s %s", total.getKey().symbol(), total.getKey().amountText(total.getValue())))
            .collect(Collectors.joining());
    }
}
