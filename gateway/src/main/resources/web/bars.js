// Chart bars. A bar is {start, open, high, low, close, volume}. All fields are numbers, and start is in epoch ms.

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
const MONDAY_MS = 4 * DAY_MS;

/** Intervals, shortest first. `name` is the API name. Bars of unnamed intervals are built from trades. */
export const INTERVALS = [
  { label: '5s', ms: 5_000 },
  { label: '1m', ms: MINUTE_MS, name: '1min' },
  { label: '5m', ms: 5 * MINUTE_MS, name: '5m' },
  { label: '15m', ms: 15 * MINUTE_MS, name: '15m' },
  { label: '1H', ms: 60 * MINUTE_MS, name: '1h' },
  { label: '4H', ms: 240 * MINUTE_MS, name: '4h' },
  { label: '1D', ms: DAY_MS, name: '1d' },
  { label: '1W', ms: 7 * DAY_MS, name: '1w' },
];

/** Start of the bar that a time is in; weeks begin on Monday, UTC. */
export function startOf(timeMs, intervalMs) {
  const offset = intervalMs === 7 * DAY_MS ? MONDAY_MS : 0;
  return Math.floor((timeMs - offset) / intervalMs) * intervalMs + offset;
}

/** Converts a bar from the API format. */
export function barOf(row) {
  return { start: row.start, open: +row.open, high: +row.high, low: +row.low, close: +row.close, volume: +row.volume };
}

/** The bar after another trade, or a new bar; null for a trade that is older than the bar. */
export function withTrade(bar, trade, intervalMs) {
  const start = startOf(trade.time, intervalMs);
  const price = +trade.price;
  if (bar && start < bar.start) {
    return null;
  }
  if (!bar || start > bar.start) {
    return { start, open: price, high: price, low: price, close: price, volume: +trade.quantity };
  }
  return { ...bar, high: Math.max(bar.high, price), low: Math.min(bar.low, price), close: price,
    volume: bar.volume + +trade.quantity };
}

/** Returns the moving average of the closes as {start, value}. Bars with an incomplete window are omitted. */
export function averages(bars, count) {
  let sum = 0;
  return bars.flatMap(({ start, close }, index) => {
    sum += close - (bars[index - count]?.close ?? 0);
    return index < count - 1 ? [] : [{ start, value: sum / count }];
  });
}

/** Builds bars from trades sorted oldest first. An interval without trades repeats the last price, as in the API. */
export function barsOf(trades, intervalMs) {
  const bars = [];
  for (const trade of trades) {
    const next = withTrade(bars.at(-1) ?? null, trade, intervalMs);
    const last = bars.at(-1);
    if (last && next.start === last.start) {
      bars[bars.length - 1] = next;
    } else {
      bars.push(...between(last, next.start, intervalMs), next);
    }
  }
  return bars;
}

/** Returns up to 1,000 empty bars between `last` and `start`. */
export function between(last, start, intervalMs) {
  const empty = [];
  for (let next = last ? last.start + intervalMs : start; next < start && empty.length < 1000; next += intervalMs) {
    empty.push({ start: next, open: last.close, high: last.close, low: last.close, close: last.close, volume: 0 });
  }
  return empty;
}
