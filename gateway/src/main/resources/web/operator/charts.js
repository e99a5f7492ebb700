// The charts of the operator's page.

import { html, svg } from '../lib/lit-html-3.3.3/lit-html.js';
import { minute, number } from '../locale.js';
import { say } from './say.js';

const MINUTE_MS = 60_000;

/** @type {(title: string, note: unknown, width: number, shapes: unknown, scale: string[]) => unknown} */
const frame = (title, note, width, shapes, scale) => html`<section class="panel" aria-label=${say`${title} chart`}>
  <div class="head"><h2>${title}</h2><span class="space"></span><small>${note}</small></div>
  <svg viewBox=${`0 0 ${width} 100`} preserveAspectRatio="none" role="img" aria-label=${title}>${shapes}</svg>
  <div class="scale">${scale.map((text) => html`<span>${text}</span>`)}</div></section>`;

/** @param {string} title @param {{label: string, value: string, isLoss: boolean}[]} bars @param {string} unit */
export function barChart(title, bars, unit) {
  const size = (/** @type {{value: string}} */ bar) => Math.abs(Number(bar.value));
  const highest = bars.reduce((most, bar) => (size(bar) > size(most) ? bar : most));
  const shapes = bars.map((bar, index) => {
    const height = 100 * size(bar) / (size(highest) || 1);
    return svg`<rect class=${bar.isLoss ? 'loss' : ''} x=${index + 0.1} width="0.8" y=${100 - height} height=${height}>
      <title>${bar.label}: ${number(bar.value)} ${unit}</title></rect>`;
  });
  return frame(title, say`at most ${number(highest.value)} ${unit}`, bars.length, shapes, [bars[0].label, bars[bars.length - 1].label]);
}

/**
 * Draws the last price of each minute with a stroke from its low to its high. A line has a gap where a minute is missing.
 * @param {string} title
 * @param {{label: string, minutes: Record<string, any>[]}[]} lines The newest minute comes first, and there is at least one.
 */
export function priceChart(title, lines) {
  const all = lines.flatMap((line) => line.minutes);
  const range = (/** @type {string} */ name) => [Math.min(...all.map((each) => each[name])), Math.max(...all.map((each) => each[name]))];
  const [[firstMs, lastMs], [low], [, high]] = [range('timestamp'), range('low'), range('high')];
  const x = (/** @type {number} */ ms) => (ms - firstMs) / MINUTE_MS + 1;
  const y = (/** @type {number} */ price) => (high === low ? 50 : 95 - 90 * (price - low) / (high - low));
  const shapes = lines.map(({ minutes }, line) => svg`<path class=${`line-${line}`} d=${minutes.map((each, index) =>
    `${minutes[index - 1]?.timestamp === each.timestamp + MINUTE_MS ? 'L' : 'M'}${x(each.timestamp)} ${y(each.close)}h-1`).join('') +
    minutes.map((each) => `M${x(each.timestamp) - 0.5} ${y(each.low)}V${y(each.high)}`).join('')} />`);
  const legend = lines.map(({ label }, line) => html`<span class=${`legend line-${line}`}>${label}</span>`);
  return frame(title, [legend, say`${number(low)} to ${number(high)}`], x(lastMs), shapes, [minute(firstMs), minute(lastMs + MINUTE_MS)]);
}
