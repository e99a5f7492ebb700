// Exact decimals. Prices, quantities and amounts are whole numbers (BigInt) of a smallest unit: 150.24 with 2 decimals is 15024n.

const PLAIN = /^(\d+)(?:\.(\d*))?$/;

/** How many decimals a text such as 0.001 has. */
export function decimalsOf(text) {
  const point = text.indexOf('.');
  return point < 0 ? 0 : text.length - point - 1;
}

/** Parses a plain decimal into units. Returns null if it is malformed or has too many decimals. Never rounds. */
export function parse(text, decimals) {
  const match = PLAIN.exec(text.trim());
  if (!match) {
    return null;
  }
  const fraction = (match[2] ?? '').replace(/0+$/, '');
  return fraction.length > decimals ? null : BigInt(match[1] + fraction.padEnd(decimals, '0'));
}

/** Formats units with all decimals. */
export function text(units, decimals) {
  const digits = (units < 0n ? -units : units).toString().padStart(decimals + 1, '0');
  const whole = digits.slice(0, digits.length - decimals);
  return (units < 0n ? '-' : '') + whole + (decimals ? `.${digits.slice(-decimals)}` : '');
}

/** Formats units without trailing zeros. */
export function shortText(units, decimals) {
  const long = text(units, decimals);
  return decimals ? long.replace(/\.?0+$/, '') : long;
}

/** Converts units to another scale, rounding down. */
export function rescale(units, from, to) {
  return to >= from ? units * 10n ** BigInt(to - from) : units / 10n ** BigInt(from - to);
}

export function divideUp(dividend, divisor) {
  return (dividend + divisor - 1n) / divisor;
}
