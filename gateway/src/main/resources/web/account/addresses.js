// Checks addresses of assets that have no network, whose form the exchange does not know. This module does not access the DOM.

const EVM = /^0x[0-9a-f]{40}$/i;
/** @type {Record<string, RegExp>} */
const FORMS = {
  BTC: /^((bc|tb|bcrt)1[02-9ac-hj-np-z]{11,87}|[123mn][1-9a-z]{25,34})$/i,
  LTC: /^((ltc|tltc|rltc)1[02-9ac-hj-np-z]{11,87}|[lm3nq][1-9a-z]{25,34})$/i,
  ETH: EVM,
  SOL: /^[1-9A-HJ-NP-Za-km-z]{32,44}$/,
};
const IBAN = /^[A-Z]{2}\d{2}[A-Z0-9]{11,30}$/;

/**
 * Whether an address cannot be right: it lacks the form of a well-known coin, it is for euros and no IBAN, or it is an IBAN with
 * wrong check digits.
 * @param {string} asset
 * @param {string} address
 */
export function isImpossible(asset, address) {
  const plain = address.replace(/\s/g, '').toUpperCase();
  if (Object.hasOwn(FORMS, asset)) {
    return !FORMS[asset].test(address);
  }
  if (asset === 'EUR' && !IBAN.test(plain)) {
    return true;
  }
  const isOfBank = IBAN.test(plain) && (asset === 'EUR' || /\s/.test(address) || address === plain);
  return isOfBank && BigInt([...plain.slice(4) + plain.slice(0, 4)].map((each) => parseInt(each, 36)).join('')) % 97n !== 1n;
}
