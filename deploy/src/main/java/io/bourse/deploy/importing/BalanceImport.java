package io.bourse.deploy.importing;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.deploy.importing.Sheet.Column;
import io.bourse.deploy.importing.Sheet.Line;
import io.bourse.deploy.local.OperatorAccount;
import io.bourse.gateway.core.AssetTerms;
import io.bourse.gateway.core.IdempotencyIds;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The balances of a file. Each is a deposit whose reference names the user, so the members credit it once for each asset. */
final class BalanceImport {
    private static final Column ASSET = Column.required("asset currency currencyid coin symbol");
    private static final Column BALANCE = Column.required("balance available amount quantity total");
    private static final Column LOCKED = Column.optional("locked");
    private static final Column TOTAL = Column.optional("total");

    private final Sheet sheet;
    private final Numbers numbers;
    private final Batches batches;
    private final Postgres postgres;
    private final Map<String, Asset> assets = new HashMap<>();
    private final Map<String, Row.Limit> limits = new HashMap<>();
    private final Map<String, Long> totals = new TreeMap<>();
    private long rowCount;
    private long newCount;
    private long earlierCount;

    BalanceImport(final Path file, final Spellings spellings, final Batches batches, final Postgres postgres) {
        sheet = new Sheet(file, List.of(UserImport.NAME, ASSET, BALANCE, LOCKED, TOTAL), cells -> null);
        numbers = new Numbers(sheet, spellings);
        this.batches = batches;
        this.postgres = postgres;
    }

    String run(final boolean isDryRun) {
        try (Overview overview = new Overview(postgres)) {
            overview.assets().forEach(asset -> assets.put(asset.symbol(), asset));
        }
        batches.registry().list(Row.Limit.class, Index.LIMIT.path()).forEach(limit -> limits.put(limit.asset(), limit));
        sheet.forEach("read", line -> {
            rowCount++;
            List.of(BALANCE, LOCKED, TOTAL).forEach(column -> numbers.survey(line, column));
        });
        try (SeenKeys seen = new SeenKeys(rowCount); History history = new History(postgres, InstantSource.system())) {
            Batches.forEach(sheet, "checked", lines -> {
                lines.forEach(line ->
                    seen.requireNew(line, ASSET, UserImport.key(line) + " " + asset(line).symbol(), "user and asset"));
                check(payments(lines), history);
            });
        }
        if (!isDryRun && newCount > 0) {
            batches.registry().executeUnless(Refusal.ALREADY_KNOWN,
                new Command.CreateUser(OperatorAccount.USER_ID, null, null, null, "OPERATOR", false, null));
            Batches.forEach(sheet, "imported", lines -> batches.execute(() -> payments(lines)));
        }
        return String.format(Locale.ROOT, "%,d balances %s, %,d were imported before, %,d are zero", newCount,
            isDryRun ? "can be imported" : "imported", earlierCount, rowCount - newCount - earlierCount) +
            totals.entrySet().stream().map(total -> String.format("%n%-12s %s", total.getKey(),
                assets.get(total.getKey()).amountText(total.getValue()))).collect(Collectors.joining());
    }

    private void check(final Map<Line, Command.Pay> payments, final History history) {
        final List<Line> lines = List.copyOf(payments.keySet());
        final List<Row.Reference> known = batches.get(Row.Reference.class,
            payments.values().stream().map(pay -> Index.REFERENCE.path(pay.idempotencyId())).toList());
        for (int i = 0; i < lines.size(); i++) {
            final Line line = lines.get(i);
            final Command.Pay pay = payments.get(line);
            final Asset asset = asset(line);
            if (known.get(i) != null) {
                earlierCount++;
                history.transfer(pay.idempotencyId()).filter(row -> row.amount() != pay.amount()).ifPresent(row -> {
                    throw line.wrong(BALANCE, asset.amountText(row.amount()) + " was imported before: a correction changes that");
                });
            } else if (totals.merge(asset.symbol(), pay.amount(), Long::sum) > AssetTerms.EXCHANGE_HOLDING_MAX) {
                throw line.wrong(BALANCE, "the sum is too large. " + AssetTerms.exchangeHolding(asset));
            } else {
                newCount++;
            }
        }
    }

    /** Leaves out the balances that are zero. */
    private Map<Line, Command.Pay> payments(final List<Line> lines) {
        final List<Row.User> users = UserImport.users(batches, lines);
        final Map<Line, Command.Pay> payments = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            final Line line = lines.get(i);
            if (users.get(i) == null) {
                throw line.wrong(UserImport.NAME, "there is no user " + line.text(UserImport.NAME) + ": import the users first");
            }
            if (!users.get(i).userId().equals(UserImport.userId(line))) {
                throw line.wrong(UserImport.NAME, line.text(UserImport.NAME) + " has registered here, and was not imported");
            }
            final Asset asset = asset(line);
            final long amount = amount(line, asset);
            final String reference = "import:" + users.get(i).userId();
            if (amount > 0) {
                payments.put(line, new Command.Pay(IdempotencyIds.of(Command.Pay.kind(false), asset.symbol(), reference), false,
                    users.get(i).userId(), asset.assetId(), amount, reference, reference, OperatorAccount.USER_ID));
            }
        }
        return payments;
    }

    private Asset asset(final Line line) {
        final Asset asset = assets.get(line.required(ASSET).toUpperCase(Locale.ROOT));
        if (asset == null) {
            throw line.wrong(ASSET, "there is no asset " + line.text(ASSET) + ": list it first");
        }
        return asset;
    }

    /** Orders do not move here, so what they had locked is part of the balance. */
    private long amount(final Line line, final Asset asset) {
        final Column column = sheet.has(TOTAL) ? TOTAL : BALANCE;
        if (Numbers.mayBeShortened(line.text(column))) {
            throw line.wrong(column, line.text(column) + " may have been shortened by a spreadsheet: write all digits");
        }
        final BigDecimal coins = numbers.read(line, column)
            .add(column == TOTAL || line.text(LOCKED).isEmpty() ? BigDecimal.ZERO : numbers.read(line, LOCKED));
        final BigDecimal units = coins.movePointRight(asset.decimals());
        final Row.Limit limit = limits.getOrDefault(asset.symbol(), Row.Limit.none(asset.symbol()));
        if (units.compareTo(BigDecimal.valueOf(AssetTerms.EXCHANGE_HOLDING_MAX)) > 0) {
            throw line.wrong(column, AssetTerms.exchangeHolding(asset));
        }
        if (units.remainder(BigDecimal.valueOf(limit.step())).signum() != 0) {
            throw line.wrong(column, coins.toPlainString() + " is no multiple of " + asset.amountText(limit.step()) + " " +
                asset.symbol() + ", and money is not rounded");
        }
        if (limit.depositApprovalAbove() != null && units.longValueExact() > limit.depositApprovalAbove()) {
            throw line.wrong(column, "a deposit of this size needs two operators: raise deposit_approval_above for the import");
        }
        return units.longValueExact();
    }
}
