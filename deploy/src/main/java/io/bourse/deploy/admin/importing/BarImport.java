package io.bourse.deploy.admin.importing;

import io.bourse.client.Instrument;
import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Column.Use;
import io.bourse.gateway.business.sheets.Heading;
import io.bourse.gateway.business.sheets.Numbers;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.sheets.Times;
import io.bourse.persistence.admin.PastBars;
import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.query.History.KlineRow;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

import static io.bourse.persistence.database.KlineInterval.DAY_1;
import static io.bourse.persistence.database.KlineInterval.MINUTE_1;

/** The bars of a file: Bourse's own export, the dumps of Binance and Kraken, or any table that names its columns. */
final class BarImport implements PastBars.Source, Sheet.Form {
    private static final Column START = Column.of(Use.REQUIRED,
        "start opentime starttime timestamp unix unixtimestamp datetime date dateutc time timeutc gmttime localtime");
    private static final Column CLOCK = Column.of(Use.OPTIONAL, "time");
    private static final Column OPEN = Column.of(Use.REQUIRED, "open openprice o");
    private static final Column HIGH = Column.of(Use.REQUIRED, "high highprice h");
    private static final Column LOW = Column.of(Use.REQUIRED, "low lowprice l");
    private static final Column CLOSE = Column.of(Use.REQUIRED, "close closeprice closelast c");
    private static final Column COUNT = Column.of(Use.OPTIONAL, "trade_count count trades numberoftrades");
    private static final Column SYMBOL = Column.of(Use.OPTIONAL, "symbol market pair");
    private static final Column INTERVAL = Column.of(Use.OPTIONAL, "interval barinterval");
    private static final List<Column> PRICES = List.of(OPEN, HIGH, LOW, CLOSE);
    private static final List<Sheet.Layout> HEADLESS = List.of(
        new Sheet.Layout("Binance's klines", List.of("open_time", "open", "high", "low", "close", "volume", "close_time",
            "quote_volume", "count", "taker_buy_volume", "taker_buy_quote_volume", "ignore")),
        new Sheet.Layout("Kraken's OHLCVT", List.of("timestamp", "open", "high", "low", "close", "volume", "trades")));
    private static final List<KlineInterval> INTERVALS = List.copyOf(EnumSet.range(MINUTE_1, DAY_1));
    private static final List<String> INTERVAL_NAMES = INTERVALS.stream().map(KlineInterval::text).toList();
    /** A price that the grid of the market changes by more than this share is hardly of this market. */
    private static final BigDecimal ROUNDING_MAX = new BigDecimal("0.01");

    private final Path file;
    private final Spellings spellings;
    private final Times times;
    private final String named;
    private final boolean isDryRun;
    private Instrument market;
    private Sheet sheet;
    private Numbers numbers;
    /** Their headings may name the assets of the market. */
    private Column baseVolume;
    private Column quoteVolume;
    private long rowCount;
    private long barCount;
    private long roundedCount;
    private long firstMs = Long.MAX_VALUE;
    private long lastMs;
    private BigDecimal volume = BigDecimal.ZERO;
    /** The longest one at whose start all bars begin, unless the file names it. */
    private KlineInterval interval = DAY_1;

    /** @param named what the file may call the market; null for its symbol */
    BarImport(final Path file, final Spellings spellings, final String named, final boolean isDryRun) {
        this.file = file;
        this.spellings = spellings;
        times = new Times(spellings);
        this.named = named;
        this.isDryRun = isDryRun;
    }

    @Override
    public void read(final Instrument target, final long endMs, final String why, final Consumer<KlineRow> store) {
        market = target;
        final String base = market.base().symbol().toLowerCase(Locale.ROOT);
        final String quote = market.quote().symbol().toLowerCase(Locale.ROOT);
        baseVolume = new Column("volume", Use.REQUIRED,
            List.of("volume" + base, base + "volume", "basevolume", "volumebase", "volumefrom", "volume", "vol", "v"));
        quoteVolume = Column.of(Use.OPTIONAL,
            "quote_volume quoteassetvolume volumequote volumeto turnover volume" + quote + " " + quote + "volume");
        sheet = new Sheet(new LocalFile(file), spellings, this);
        numbers = new Numbers(sheet, spellings);
        rowCount = sheet.survey(line -> {
            times.survey(timeText(line));
            List.of(OPEN, HIGH, LOW, CLOSE, baseVolume, quoteVolume, COUNT).forEach(column -> numbers.survey(line.text(column)));
            line.requireUnit(baseVolume, market.base().symbol());
            line.requireUnit(quoteVolume, market.quote().symbol());
            PRICES.forEach(column -> line.requireUnit(column, market.quote().symbol()));
        });
        final Line[] newest = new Line[1];
        try (SeenKeys seen = new SeenKeys(rowCount)) {
            sheet.forEach(isDryRun ? "checked" : "stored", line -> {
                final long startMs = startMs(line);
                seen.requireNew(line, START, Long.toString(startMs), "time");
                newest[0] = startMs == lastMs ? line : newest[0];
                add(line, startMs, store);
            });
        }
        interval = rowCount == 1 && !sheet.header().has(INTERVAL) && DAY_1.startMs(lastMs) != lastMs ? MINUTE_1 : interval;
        if (newest[0] != null && interval.plusMs(lastMs, 1) > endMs) {
            sheet.problems().add(newest[0].wrong(START, why));
        }
        sheet.problems().requireNone();
    }

    @Override
    public List<Column> columns() {
        return List.of(START, CLOCK, OPEN, HIGH, LOW, CLOSE, baseVolume, quoteVolume, COUNT, SYMBOL, INTERVAL);
    }

    /** A plain "volume" beside one of an unknown kind could be that of either asset. */
    @Override
    public Optional<String> doubt(final Heading heading, final Line line) {
        final boolean isVolume = heading.name().matches("(?!.*(taker|buy|sell|ma$)).*volume.*");
        final boolean isSettled = sheet.header().has(quoteVolume) || sheet.header().isChosen(baseVolume);
        return isVolume && !isSettled && Numbers.mayBeMoney(line.text(heading)) ? Optional.of("the volume") : Optional.empty();
    }

    @Override
    public Optional<Sheet.Layout> headless(final List<String> cells) {
        return HEADLESS.stream().filter(each -> each.header().size() == cells.size())
            .filter(_ -> cells.getFirst().matches("[0-9]{9,19}")).findFirst();
    }

    String summary() {
        return String.format(Locale.ROOT, "read as %s, bars of %s, %s%n%,d bars %s: %s to %s, volume %s %s", sheet.layout(),
            interval.text(), times.reading(), rowCount, isDryRun ? "can be imported" : "imported", Instant.ofEpochMilli(firstMs),
            Instant.ofEpochMilli(lastMs), volume.stripTrailingZeros().toPlainString(), market.base().symbol()) +
            (barCount == rowCount ? "" : String.format(Locale.ROOT, "%n%,d have no trades", rowCount - barCount)) +
            (roundedCount == 0 ? "" : String.format(Locale.ROOT, "%n%,d numbers were rounded to the steps of %s", roundedCount,
                market.symbol()));
    }

    private static String timeText(final Line line) {
        final boolean isApart = line.text(CLOCK).matches("[0-9]{1,2}:.*") && !line.text(START).matches(".*:.*|[0-9]{9,}");
        return line.text(START) + (isApart ? " " + line.text(CLOCK) : "");
    }

    private long startMs(final Line line) {
        final String symbol = line.text(SYMBOL);
        if (!symbol.isEmpty() && !letters(symbol).equals(letters(named == null ? market.symbol() : named))) {
            throw line.unclear(line.heading(SYMBOL), "the bar is of " + symbol + ", not of " + market.symbol(),
                "if that is the same market, say --named " + symbol);
        }
        line.required(START);
        final long startMs = times.read(line, line.heading(START), timeText(line));
        if (startMs <= 0 || MINUTE_1.startMs(startMs) != startMs) {
            throw line.wrong(START, "a bar starts at a full minute after 1970; shorter bars cannot be imported");
        }
        final String own = line.text(INTERVAL).toLowerCase(Locale.ROOT);
        if (!own.isEmpty() && !INTERVAL_NAMES.contains(own) || "1M".equals(line.text(INTERVAL))) {
            throw line.wrong(INTERVAL, "only bars of " + String.join(" ", INTERVAL_NAMES) + " can be imported");
        }
        while (interval.startMs(startMs) != startMs || !own.isEmpty() && KlineInterval.of(own).compareTo(interval) < 0) {
            interval = INTERVALS.get(INTERVALS.indexOf(interval) - 1);
        }
        firstMs = Math.min(firstMs, startMs);
        lastMs = Math.max(lastMs, startMs);
        return startMs;
    }

    /** A bar without trades is not stored: queries give it the close before it. */
    private void add(final Line line, final long startMs, final Consumer<KlineRow> store) {
        if (PRICES.stream().allMatch(column -> line.text(column).matches("(?i)|null|nan"))) {
            return;
        }
        final long open = ticks(line, OPEN);
        final long high = ticks(line, HIGH);
        final long low = ticks(line, LOW);
        final long close = ticks(line, CLOSE);
        if (low > Math.min(open, close) || high < Math.max(open, close)) {
            throw line.wrong(low > Math.min(open, close) ? LOW : HIGH, "open and close must be from low to high");
        }
        if (low == high && numbers.read(line, line.heading(baseVolume)).signum() == 0) {
            return;
        }
        final BigDecimal lot = BigDecimal.valueOf(market.lotBaseUnits(), market.base().decimals());
        final long lots = steps(line, baseVolume, lot);
        final long value = line.text(quoteVolume).isEmpty()
            ? BigDecimal.valueOf(close).multiply(BigDecimal.valueOf(lots))
                .multiply(BigDecimal.valueOf(market.quoteUnitsPerTickLot()))
                .min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact()
            : steps(line, quoteVolume, BigDecimal.valueOf(1, market.quote().decimals()));
        final long tradeCount = line.text(COUNT).isEmpty() ? 1 : steps(line, COUNT, BigDecimal.ONE);
        barCount++;
        volume = volume.add(lot.multiply(BigDecimal.valueOf(lots)));
        if (!isDryRun) {
            store.accept(new KlineRow(startMs, 0, open, high, low, close, lots, value, tradeCount));
        }
    }

    private long ticks(final Line line, final Column column) {
        final BigDecimal tick = BigDecimal.valueOf(market.tickQuoteUnits(), market.quote().decimals());
        final BigDecimal price = numbers.read(line, line.heading(column));
        final long ticks = steps(line, column, price, tick);
        if (tick.multiply(BigDecimal.valueOf(ticks)).subtract(price).abs().compareTo(price.multiply(ROUNDING_MAX)) > 0) {
            throw line.wrong(column,
                line.text(column) + " does not fit the price step " + market.priceText(1) + " of the market");
        }
        return ticks;
    }

    private long steps(final Line line, final Column column, final BigDecimal step) {
        return steps(line, column, numbers.read(line, line.heading(column)), step);
    }

    /** Rounds to the nearest step, but to no less than one. */
    private long steps(final Line line, final Column column, final BigDecimal number, final BigDecimal step) {
        final BigDecimal steps = number.divide(step, 0, RoundingMode.HALF_EVEN).max(BigDecimal.ONE);
        if (steps.toBigInteger().bitLength() >= Long.SIZE) {
            throw line.wrong(column, line.text(column) + " is too large");
        }
        roundedCount += steps.multiply(step).compareTo(number) == 0 ? 0 : 1;
        return steps.longValueExact();
    }

    private static String letters(final String symbol) {
        return symbol.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
    }
}
