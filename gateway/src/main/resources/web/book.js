// The order book of one market and calculations on it. Levels are [price, quantity] in minor units, best first.

import { decimalsOf, divideUp, parse } from './decimals.js';

const RETRY_MS = 1000;

/** Maintains the book by the documented procedure: buffer updates, load a snapshot, then apply updates without gaps. */
export class Book {
  constructor(market, loadSnapshot, onChange) {
    this.priceDecimals = decimalsOf(market.tick_size);
    this.quantityDecimals = decimalsOf(market.step_size);
    this.loadSnapshot = loadSnapshot;
    this.onChange = onChange;
    this.generation = 0;
    this.sides = { bids: new Map(), asks: new Map() };
    this.sorted = {};
    this.lastUpdateId = -1;
    this.waiting = [];
  }

  /** Whether there is a book to show. */
  isReady() {
    return this.lastUpdateId >= 0;
  }

  close() {
    this.generation++;
  }

  /** Resynchronises the book. The old levels stay visible in the meantime. */
  async start() {
    const generation = ++this.generation;
    this.waiting = [];
    try {
      const snapshot = await this.loadSnapshot();
      if (generation === this.generation) {
        this.join(snapshot);
      } else if (!this.isReady()) {
        // A newer snapshot has been requested. Show this one until it arrives.
        this.read(snapshot);
      }
    } catch {
      setTimeout(() => generation === this.generation && this.start(), RETRY_MS);
    }
  }

  join(snapshot) {
    const { waiting } = this;
    this.waiting = null;
    this.read(snapshot);
    waiting.forEach((update) => this.onUpdate(update));
  }

  read(snapshot) {
    this.sides = { bids: new Map(), asks: new Map() };
    this.apply(snapshot.bids, snapshot.asks);
    this.lastUpdateId = Number(snapshot.lastUpdateId);
    this.onChange();
  }

  onUpdate(update) {
    if (this.waiting) {
      this.waiting.push(update);
    } else if (update.U > this.lastUpdateId + 1) {
      this.start();
    } else if (update.u > this.lastUpdateId) {
      this.apply(update.b, update.a);
      this.lastUpdateId = update.u;
      this.onChange();
    }
  }

  apply(bids, asks) {
    for (const [side, changes] of [['bids', bids], ['asks', asks]]) {
      for (const [price, quantity] of changes) {
        const units = parse(quantity, this.quantityDecimals);
        // Null if the tick size has decreased. The page creates a new book when it receives that change.
        const key = parse(price, this.priceDecimals);
        if (key && units) {
          this.sides[side].set(key, units);
        } else {
          this.sides[side].delete(key);
        }
      }
    }
    this.sorted = {};
  }

  /** All levels of bids or asks, best first. */
  levels(side) {
    const sign = side === 'bids' ? -1 : 1;
    return this.sorted[side] ??= [...this.sides[side]].sort((a, b) => (a[0] < b[0] ? -sign : sign));
  }
}

/** Groups levels by a price step. Bids round down and asks round up, so that no price appears better than it is. */
export function grouped(levels, step, isBids) {
  const merged = [];
  for (const [price, quantity] of levels) {
    const group = isBids ? price / step * step : divideUp(price, step) * step;
    if (merged.length && merged.at(-1)[0] === group) {
      merged.at(-1)[1] += quantity;
    } else {
      merged.push([group, quantity]);
    }
  }
  return merged;
}

/** Price steps to choose from: the tick and some multiples of it. */
export function priceSteps(tick) {
  return [1n, 5n, 10n, 50n, 100n, 500n, 1000n].map((factor) => tick * factor);
}

/** The first levels with running sums of their quantities. */
export function withSums(levels, count) {
  let sum = 0n;
  return levels.slice(0, count).map(([price, quantity]) => ({ price, quantity, sum: (sum += quantity) }));
}

/**
 * Simulates a taker order against these levels and returns its quantity, amount (price x quantity) and worst price. `limit` is an
 * optional limit price.
 */
export function taken(levels, quantity, limit, isBuy) {
  const result = { quantity: 0n, amount: 0n, worst: null };
  for (const [price, available] of levels) {
    if (result.quantity === quantity || limit !== null && (isBuy ? price > limit : price < limit)) {
      break;
    }
    const left = quantity - result.quantity;
    const part = available < left ? available : left;
    result.quantity += part;
    result.amount += part * price;
    result.worst = price;
  }
  return result;
}

/** The largest quantity, in whole steps, that an amount buys from these levels. */
export function affordable(levels, amount, step) {
  let left = amount;
  let quantity = 0n;
  for (const [price, available] of levels) {
    const part = left / price;
    quantity += part < available ? part : available;
    if (part < available) {
      break;
    }
    left -= available * price;
  }
  return quantity / step * step;
}

/** Points of a depth chart in a box of 0 to 1: x by price, y by running sum; the range is symmetric about the middle. */
export function depthCurve(bids, asks) {
  if (!bids.length || !asks.length) {
    return null;
  }
  const middle = (Number(bids[0][0]) + Number(asks[0][0])) / 2;
  const far = (levels) => Math.abs(Number(levels[Math.min(levels.length, 200) - 1][0]) - middle);
  // Limit the range, because outliers would compress the rest of the chart.
  const reach = Math.min(Math.max(far(bids), far(asks)), middle * 0.02) || 1;
  const within = (levels) => withSums(levels, levels.length).filter(({ price }) => Math.abs(Number(price) - middle) <= reach);
  const [near, other] = [within(bids), within(asks)];
  const most = Math.max(Number(near.at(-1)?.sum ?? 0n), Number(other.at(-1)?.sum ?? 0n)) || 1;
  const points = (levels) => levels.map(({ price, sum }) => (
    { x: (Number(price) - middle) / reach / 2 + 0.5, y: Number(sum) / most, price, sum }));
  return { bids: points(near), asks: points(other), low: middle - reach, high: middle + reach };
}
