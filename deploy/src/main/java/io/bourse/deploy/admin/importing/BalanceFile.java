package io.bourse.deploy.admin.importing;

import io.bourse.client.Asset;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Column.Use;
import io.bourse.gateway.business.sheets.Header;
import io.bourse.gateway.business.sheets.Heading;
import io.bourse.gateway.business.sheets.Numbers;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.business.sheets.Spellings;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the balances of a file. Orders do not move here, so what they had locked is part of a balance. */
final class BalanceFile implements Sheet.Form {
    static final Column NAME = Column.of(Use.OPTIONAL, "username user login");
    static final Column MAIL = Column.of(Use.OPTIONAL, "email mail mailaddress emailaddress");
    static final Column ID = Column.of(Use.OPTIONAL, "user_id uid memberid customerid");
    static final Column ASSET = Column.of(Use.REQUIRED, "asset currency currencycode currencyid coin symbol ticker token");

    private static final Column BALANCE = Column.of(Use.OPTIONAL, "balance amount quantity");
    private static final Column AVAILABLE = Column.of(Use.OPTIONAL, "available availablebalance free freebalance mainbalance");
    private static final Column LOCKED = Column.of(Use.SUMMED,
        "locked lockedbalance lockedamount inorders inorder amountinorders onorders reserved hold onhold frozen used");
    private static final Column TOTAL = Column.of(Use.OPTIONAL, "total totalbalance totalamount");
    private static final List<Column> AMOUNTS = List.of(TOTAL, BALANCE, AVAILABLE, LOCKED);
    private static final Set<String> OF_VALUE = Set.of("total", "value", "valuation", "worth", "equivalent", "estimated", "in");
    private static final Set<String> CURRENCIES =
        Currency.getAvailableCurrencies().stream().map(Currency::getCurrencyCode).collect(Collectors.toSet());

    final Sheet sheet;
    /** The one that finds the users. */
    final Column owner;

    private final Map<String, Asset> assets;
    private final Header header;
    private final Numbers numbers;
    private final Map<Heading, String> valuations = new HashMap<>();
    /** A line whose balance may or may not include what is locked. */
    private Line unclear;
    private boolean isLockedSeparate;
    /** Such a column is then the amount, which is right only for the lines of its own currency. */
    private boolean hasOnlyValuations;

    BalanceFile(final Path file, final Spellings spellings, final List<Asset> listed) {
        assets = listed.stream().collect(Collectors.toMap(Asset::symbol, asset -> asset));
        final Sheet first = new Sheet(new LocalFile(file), spellings, this);
        hasOnlyValuations = !hasAmount(first.header());
        sheet = hasOnlyValuations ? new Sheet(new LocalFile(file), spellings, this) : first;
        header = sheet.header();
        numbers = new Numbers(sheet, spellings);
        owner = Stream.concat(Stream.of(NAME, MAIL, ID).filter(header::isChosen), Stream.of(NAME, MAIL, ID).filter(header::has))
            .findFirst().orElseThrow(() -> missing("username, email or user_id"));
        if (!hasAmount(header)) {
            throw missing("balance, available or total");
        }
        header.unused().forEach(heading -> currencyOfValue(heading).ifPresent(currency -> valuations.put(heading, currency)));
        isLockedSeparate = header.isChosen(LOCKED) || header.of(LOCKED).stream().allMatch(it -> it.name().startsWith("locked"));
    }

    @Override
    public List<Column> columns() {
        return List.of(NAME, MAIL, ID, ASSET, BALANCE, AVAILABLE, LOCKED, TOTAL);
    }

    @Override
    public boolean mayTake(final Heading heading) {
        return hasOnlyValuations || currencyOfValue(heading).isEmpty();
    }

    @Override
    public Optional<String> doubt(final Heading heading, final Line line) {
        if (heading.name().matches("state|status|(is)?deleted(at)?") && !line.text(heading).matches("(?i)|active|0|f|false")) {
            return Optional.of("a state");
        }
        final boolean isKnown = heading.isLabel() || valuations.containsKey(heading);
        return !isKnown && Numbers.mayBeMoney(line.text(heading)) ? Optional.of("money") : Optional.empty();
    }

    /** Returns the number of rows. */
    long survey() {
        return sheet.survey(line ->
            AMOUNTS.forEach(column -> header.of(column).forEach(heading -> numbers.survey(line.text(heading)))));
    }

    /** To be called when all lines have been read. */
    void requireNoProblems() {
        if (unclear != null && !isLockedSeparate) {
            final String balance = unclear.heading(BALANCE).text();
            sheet.problems().add(unclear.unclear(unclear.heading(LOCKED), "it may or may not be part of " + balance,
                "say --column 'total=" + balance + "' if it is, or --column 'available=" + balance + "' to add it"));
        }
        sheet.problems().requireNone();
    }

    /** The column that messages about an amount name. */
    Column amountColumn() {
        return AMOUNTS.stream().filter(header::has).findFirst().orElseThrow();
    }

    Asset asset(final Line line) {
        final Asset asset = assets.get(line.required(ASSET).toUpperCase(Locale.ROOT));
        if (asset == null) {
            throw line.unclear(line.heading(ASSET), "there is no asset " + line.text(ASSET),
                "list " + line.text(ASSET) + " first");
        }
        return asset;
    }

    /** The whole balance in minor units. */
    long amount(final Line line, final Asset asset) {
        AMOUNTS.forEach(column -> line.requireUnit(column, asset.symbol()));
        final BigDecimal coins = coins(line);
        valuations.forEach((heading, currency) -> {
            if (currency.equals(asset.symbol()) && !line.text(heading).isEmpty()) {
                final BigDecimal value = numbers.read(line, heading);
                requireAgreement(value.subtract(coins).abs().compareTo(value.ulp()) < 0, line, heading, coins);
            }
        });
        final BigDecimal units = coins.movePointRight(asset.decimals());
        if (units.compareTo(BigDecimal.valueOf(AssetTerms.EXCHANGE_HOLDING_MAX)) > 0) {
            throw line.wrong(amountColumn(), AssetTerms.exchangeHolding(asset));
        }
        if (units.stripTrailingZeros().scale() > 0) {
            throw line.wrong(amountColumn(), coins.toPlainString() + " is no multiple of " + asset.amountText(1) + " " +
                asset.symbol() + ", and money is not rounded");
        }
        return units.longValueExact();
    }

    /** A balance beside an available amount is the total. Otherwise it is the available amount, unless it equals the total. */
    private BigDecimal coins(final Line line) {
        final BigDecimal locked = header.of(LOCKED).stream().filter(heading -> !line.text(heading).isEmpty())
            .map(heading -> number(line, heading)).reduce(BigDecimal.ZERO, BigDecimal::add);
        final Column first = amountColumn();
        final Heading heading = line.heading(first);
        final BigDecimal amount = number(line, heading);
        if (first == AVAILABLE) {
            return amount.add(locked);
        }
        if (first == BALANCE && !header.has(AVAILABLE)) {
            isLockedSeparate |= locked.compareTo(amount) > 0;
            unclear = unclear == null && locked.signum() > 0 ? line : unclear;
            return amount.add(locked);
        }
        requireAgreement(locked.compareTo(amount) <= 0, line, heading, locked);
        if (header.has(AVAILABLE)) {
            final BigDecimal parts = number(line, line.heading(AVAILABLE)).add(locked);
            final int order = parts.compareTo(amount);
            requireAgreement(header.has(LOCKED) ? order == 0 : order <= 0, line, heading, parts);
        }
        if (header.has(BALANCE)) {
            final BigDecimal balance = number(line, line.heading(BALANCE));
            final BigDecimal parts = balance.add(locked);
            requireAgreement(balance.compareTo(amount) == 0 || parts.compareTo(amount) == 0, line, heading, parts);
        }
        return amount;
    }

    private void requireAgreement(final boolean agree, final Line line, final Heading heading, final BigDecimal other) {
        if (!agree) {
            final String others = AMOUNTS.stream().flatMap(column -> header.of(column).stream())
                .filter(each -> !each.equals(heading)).map(Heading::text).collect(Collectors.joining(" and "));
            throw line.wrong(heading, line.text(heading) + " differs from the " + other.toPlainString() + " of " + others +
                ": correct the line, or leave the wrong column out with --ignore");
        }
    }

    private BigDecimal number(final Line line, final Heading heading) {
        if (Numbers.mayBeShortened(line.text(heading))) {
            throw line.wrong(heading, line.text(heading) + " may have been shortened by a spreadsheet: write all digits");
        }
        return numbers.read(line, heading);
    }

    /** The currency of a heading such as "Total (EUR)" or "usd_value", whose column says what balances are worth. */
    private Optional<String> currencyOfValue(final Heading heading) {
        final List<String> others = Stream.concat(heading.words().stream(), Stream.of(heading.unit()))
            .filter(word -> !word.isEmpty()).filter(word -> !OF_VALUE.contains(word)).toList();
        if (others.size() != 1 || heading.words().stream().noneMatch(OF_VALUE::contains)) {
            return Optional.empty();
        }
        return Optional.of(others.getFirst().toUpperCase(Locale.ROOT))
            .filter(word -> assets.containsKey(word) || CURRENCIES.contains(word));
    }

    private static boolean hasAmount(final Header header) {
        return Stream.of(TOTAL, BALANCE, AVAILABLE).anyMatch(header::has);
    }

    private IllegalArgumentException missing(final String roles) {
        return new IllegalArgumentException("no column is read as " + roles + ": say --column ROLE=HEADING if it is one of " +
            header.unused().stream().map(Heading::text).toList());
    }
}
