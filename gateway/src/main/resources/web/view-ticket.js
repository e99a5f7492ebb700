// The order ticket view: input fields, estimate and submit button.

import { numberField, review } from './controls.js';
import { decimalsOf, parse, rescale, shortText, text } from './decimals.js';
import { html, nothing } from './lib/lit-html-3.3.3/lit-html.js';
import { number, percent } from './locale.js';
import { isPerpetual } from './margin.js';
import { isPriced, largestOrder, preview } from './preview.js';
import { changed, state } from './state.js';
import { t } from './texts.js';
import { canHaveMinimum, canHide, estimate, firstOrder, hasExits, isByAmount, isPegged, KINDS, pricingOf, pricings,
  shareOf, STP_MODES, timesInForce, unitsOf } from './ticket.js';
import { act, edit, isDemo, ownMarket, startDemo, submit, valueText, warnings, warningText } from './trading.js';

const SHARES = [25, 50, 75, 100];

export function orderTicket() {
  const { ticket, market } = state;
  const { hasPrice, hasStop, hasTrail } = KINDS[ticket.kind];
  const isSpot = !isPerpetual(market.symbol);
  const futures = isSpot ? null : state.futures;
  return html`
    <h2 class="unseen">${t.ticket}</h2>
    <form id="ticket" class=${isSpot ? nothing : 'perpetual'} novalidate @submit=${send}>
      ${state.isGuided && isSpot ? guide() : futures?.ticketSettings()}
      <div class="sides" role="group" aria-label=${t.side}>
        ${['BUY', 'SELL'].map((side) => html`<button type="button" class=${side.toLowerCase()} data-side=${side}
          aria-pressed=${ticket.side === side} @click=${() => edit({ side })}>${sideName(side)}</button>`)}
      </div>
      ${choice('kind', t.type, Object.keys(KINDS).filter((kind) => isSpot || !KINDS[kind].isPair), t.kinds)}
      ${hasTrail ? [field('trail', t.trailBy, '%'), field('activation', t.activation, market.quote, t.optional)] : nothing}
      ${hasStop ? field('stop', t.triggerPrice, market.quote, market.tick_size) : nothing}
      ${isPegged(ticket) ? field('price', t.cap, market.quote, t.optional)
        : hasPrice ? field('price', t.price, market.quote, market.tick_size) : nothing}
      ${isByAmount(ticket) ? field('amount', t.spend, market.quote) : field('quantity', t.quantity, market.base, market.step_size)}
      ${isSpot ? amountSwitch() : futures?.valueLink()}
      <div class="shares">${SHARES.map((share) => html`<button type="button" aria-label=${t.useShare(share)}
        ?disabled=${!state.user} @click=${() => (isSpot ? useShare(share) : futures?.useShare(share))}>${share} %</button>`)}</div>
      <div class="pair">
        ${timesInForce(ticket).length ? choice('timeInForce', t.timeInForce, timesInForce(ticket), t.timesInForce) : nothing}
        ${ticket.kind === 'LIMIT' ? html`<label class="check"><input type="checkbox" .checked=${ticket.postOnly}
          @change=${(event) => edit({ postOnly: event.target.checked })}>${t.postOnly}</label>` : nothing}
      </div>
      ${futures?.ticketFlags()}
      ${canHaveMinimum(ticket) ? field('minimum', t.minimum, market.base, t.optional) : nothing}
      ${ticket.timeInForce === 'GTD' && timesInForce(ticket).length ? expiry() : nothing}
      ${hasExits(ticket) ? html`<details id="exits">
        <summary>${t.exits}${inUse(ticket.profit || ticket.loss)}</summary>
        ${field('profit', t.exitProfit, market.quote, t.optional)}
        ${field('loss', t.exitLoss, market.quote, t.optional)}
      </details>` : nothing}
      <details>
        <summary>${t.more}${inUse(canHide(ticket) && ticket.display || ticket.stp !== 'NONE' || pricingOf(ticket) !== 'FIXED')}</summary>
        ${pricings(ticket).length ? choice('pricing', t.pricing, pricings(ticket), t.pricings) : nothing}
        ${isPegged(ticket) ? field('offset', t.pegOffset, '', '0') : nothing}
        ${canHide(ticket) ? field('display', t.display, market.base, t.displayHint) : nothing}
        ${choice('stp', t.stp, STP_MODES, t.stpModes)}
      </details>
      ${isSpot ? figures() : nothing}
      ${button(isSpot ? [availableFigure()] : futures?.ticketFigures())}
      ${state.user && isSpot ? wallet() : nothing}
    </form>`;
}

function sideName(side) {
  const [action, direction] = side === 'BUY' ? [t.buy, t.long] : [t.sell, t.short];
  return isPerpetual(state.ticket.market) ? `${action} / ${direction}` : action;
}

/** Marks a collapsible section whose settings affect the order. */
const inUse = (isUsed) => (isUsed ? html` <b>(${t.inUse})</b>` : nothing);

/** Leads a new user to the first order: a price, a quantity, the button. */
function guide() {
  const { ticket, market, book } = state;
  const hasItsPrice = !KINDS[ticket.kind].hasPrice || ticket.price;
  const next = !hasItsPrice ? 0 : !ticket.quantity && !ticket.amount ? 1 : 2;
  const example = firstOrder(market, book);
  const button = `${ticket.side === 'BUY' ? t.buy : t.sell} ${market.base}`;
  return html`<section class="guide" aria-label=${t.guideTitle}>
    <div class="head"><h3>${t.guideTitle}</h3><span class="space"></span><button type="button" class="close" aria-label=${t.close}
      @click=${() => changed({ isGuided: false })}>×</button></div>
    <ol>${t.guide(button).map((step, index) => html`<li class=${index < next ? 'done' : ''} aria-current=${index === next ? 'step' : 'false'}>
      ${step}</li>`)}</ol>
    ${example && next < 2 ? html`<button type="button" @click=${() => edit({ side: 'BUY', kind: 'LIMIT', ...example })}>${t.fillIn}</button>` : nothing}
  </section>`;
}

function choice(name, label, values, texts) {
  // Fall back to the first value if the selected one is invalid for this order kind.
  const chosen = values.includes(state.ticket[name]) ? state.ticket[name] : values[0];
  return html`<label class="field">${label}
    <select name=${name} aria-label=${label} @change=${(event) => edit({ [name]: event.target.value })}>
      ${values.map((value) => html`<option value=${value} .selected=${chosen === value}>${texts[value]}</option>`)}
    </select></label>`;
}

function field(name, label, unit, step = '') {
  return numberField({ name, label, unit, hint: Number.isNaN(Number(step)) || !step ? step : number(step), value: state.ticket[name],
    isWrong: state.problem?.field === name, onValue: (value) => edit({ [name]: value }) });
}

function expiry() {
  const isWrong = state.problem?.field === 'expires';
  return html`<label class="field">${t.until}<input name="expires" type="datetime-local" .value=${state.ticket.expires}
    aria-invalid=${isWrong} aria-describedby=${isWrong ? 'problem' : nothing} @input=${(event) => edit({ expires: event.target.value })}></label>`;
}

/** A market buy may specify a quote amount instead of a quantity. */
function amountSwitch() {
  const { ticket } = state;
  return ticket.kind !== 'MARKET' || ticket.side !== 'BUY' ? nothing : html`<button type="button" class="link"
    @click=${() => edit({ isByAmount: !ticket.isByAmount })}>${ticket.isByAmount ? t.byQuantity : t.byAmount}</button>`;
}

function availableBalance() {
  const { ticket, market, own } = state;
  const asset = ticket.side === 'BUY' ? market.quote : market.base;
  return { asset, available: own.balances.find((balance) => balance.asset === asset)?.available };
}

let sizing = Promise.resolve();

/** The exchange says how large the order can be. */
function useShare(share) {
  if (state.ticket.side === 'BUY' && !isPriced()) {
    const { hasPrice, isPair } = KINDS[state.ticket.kind];
    changed({ problem: { field: hasPrice && !isPair ? 'price' : 'stop', problem: 'missing' } });
    return;
  }
  edit({ quantity: '', amount: '' });
  const { ticket, market } = state;
  const { quantityDecimals, valueDecimals, step } = unitsOf(market);
  sizing = act(async () => {
    const largest = await largestOrder();
    if (state.ticket === ticket) {
      edit(isByAmount(ticket) ? { amount: shortText(shareOf(share, largest.max_quote_quantity, valueDecimals, 1n), valueDecimals) }
        : { quantity: text(shareOf(share, largest.max_quantity, quantityDecimals, step), quantityDecimals) });
    }
  });
}

/** A balance rounded down to the decimals of this market. The table of balances has all digits. */
function tradable(balance, asset) {
  const { market } = state;
  const decimals = Math.max(2, decimalsOf(asset === market.base ? market.step_size : market.tick_size));
  return number(text(rescale(parse(balance, decimalsOf(balance)), decimalsOf(balance), decimals), decimals));
}

function wallet() {
  const { market, own } = state;
  return html`<table class="wallet right"><tr><th>${t.asset}</th><th>${t.available}</th><th>${t.reserved}</th></tr>
    ${own.balances.filter(({ asset }) => asset === market.base || asset === market.quote).map(({ asset, available, locked }) => html`<tr>
      <th scope="row">${asset}</th><td>${tradable(available, asset)}</td><td>${tradable(locked, asset)}</td></tr>`)}</table>`;
}

function availableFigure() {
  const { available, asset } = availableBalance();
  const deposit = state.user ? html`<a href=${`#/deposit?${new URLSearchParams({ asset })}`}>${t.deposit}</a>` : '–';
  return [t.available, Number(available) ? `${tradable(available, asset)} ${asset}` : deposit];
}

/** The fee and the cost as the exchange calculates them. Where the price is open, only the rate is known. */
function feeLines(market) {
  const { ticket } = state;
  const isBuy = ticket.side === 'BUY';
  const isKnown = isPriced() && (isBuy || pricingOf(ticket) === 'FIXED');
  const { fee, fee_asset: asset, cost } = isKnown && preview(ticket.kind !== 'MARKET') || {};
  if (!Number(fee)) {
    return [[t.fee, percent(Math.max(market.taker_fee_ppm, market.maker_fee_ppm, 0))]];
  }
  const isCapped = isByAmount(ticket) || KINDS[ticket.kind].hasPrice && !KINDS[ticket.kind].isPair;
  return [[t.fee, `${number(fee)} ${asset}`], ...isBuy && isCapped && asset === market.quote ? [[t.cost, `${number(cost)} ${asset}`]] : []];
}

function figures() {
  const { ticket, book } = state;
  const market = ownMarket();
  const { average, isThin } = estimate(ticket, market, book);
  const units = unitsOf(market);
  return review([
    [t.average, average === null ? '–' : `${number(text(average, units.priceDecimals), units.priceDecimals)} ${market.quote}`],
    ...feeLines(market),
  ], isThin ? [t.thin] : []);
}

function button(moreFigures = []) {
  const { ticket, market, isSending, user } = state;
  const isBuy = ticket.side === 'BUY';
  const isOpen = ['TRADING', 'AUCTION'].includes(market.state);
  const label = !user ? (isDemo ? t.first : t.logInFirst) : isSending ? t.sending : `${isBuy ? t.buy : t.sell} ${market.base}`;
  // Not disabled while it sends: a disabled button loses the focus.
  return html`<div class="send">${review([[t.value, valueText()], ...moreFigures], warnings().map(warningText))}
    <p id="problem" role="alert">${isOpen ? problemText() : t.notTrading(`${market.base}/${market.quote}`, t.states[market.state])}</p>
    <button type="submit" id="send" class=${isBuy ? 'buy' : 'sell'} ?disabled=${!isOpen && user} aria-disabled=${isSending}
      @click=${(event) => event.detail > 1 && event.preventDefault()}>${label}</button></div>`;
}

function problemText() {
  const { problem } = state;
  if (!problem) {
    return nothing;
  }
  const text = t.problems[problem.problem];
  return problem.text ?? (typeof text === 'function' ? text(number(problem.problem === 'notANumber' ? '1234.5' : problem.values)) : text);
}

async function send(event) {
  event.preventDefault();
  if (state.user) {
    const futures = isPerpetual(state.market.symbol) ? state.futures : null;
    if (futures?.asksForMargin()) {
      return;
    }
    await (futures?.awaitFigures() ?? sizing);
    await submit();
    const { problem } = state;
    if (problem?.field) {
      const input = event.target.elements[problem.field];
      input?.closest('details')?.setAttribute('open', '');
      input?.focus();
    }
  } else if (isDemo) {
    await act(startDemo);
  } else {
    changed({ dialog: { name: 'logIn' } });
  }
}
