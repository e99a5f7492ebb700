// Compares responses and events with the models that Binance's futures connector declares for TypeScript.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

const FILE = new URL('node_modules/@binance/derivatives-trading-usds-futures/dist/index.d.mts', import.meta.url);
const DECLARATIONS = readFileSync(FILE, 'utf8').replace(/\s*\/\*\*.*?\*\//gs, '');

/** Binance sends these only for trailing stops, triggered stops, errors in a batch and hedge mode, or on request. */
const CONDITIONAL = new Set(['activatePrice', 'priceRate', 'actualType', 'code', 'msg', 'HEDGE', 'modifyId']);

/** @type {(pattern: RegExp) => Map<string, string>} */
const declared = (pattern) => new Map([...DECLARATIONS.matchAll(pattern)].map(([, name, body]) => [name, body]));
const RESULTS = declared(/^ {2}(\w+)\(.*(?:RestApiResponse|WebsocketStream)<([\w$]+)>/gm);
const ALIASES = declared(/^(?:type|interface) ([\w$]+) (?:=|extends) (.*?)(?:;| \{\})$/gm);
const OBJECTS = declared(/^interface ([\w$]+) \{\n(.*?)^\}/gms);

/**
 * The fields of a type that a value lacks, or has with another type.
 *
 * @param {string} type
 * @param {any} value
 * @param {string} path
 * @returns {string[]}
 */
function faults(type, value, path) {
  const element = /^Array<(.*)>$/.exec(type)?.[1];
  if (element) {
    if (!Array.isArray(value)) {
      return [`${path} is no array`];
    }
    // One model has the fields of all kinds of filters.
    return (path.endsWith('.filters') ? [Object.assign({}, ...value)] : value).flatMap((each) => faults(element, each, path));
  }
  if (type.includes(' | ')) {
    const outcomes = type.split(' | ').map((each) => faults(each, value, path));
    return outcomes.some((each) => each.length === 0) ? [] : outcomes.flat();
  }
  const alias = ALIASES.get(type);
  if (alias) {
    return faults(alias, value, path);
  }
  const body = OBJECTS.get(type);
  if (!body) {
    return value === null || type === typeof value ? [] : [`${path} is no ${type}`];
  }
  return [...body.matchAll(/(\w+)\??: (.*);/g)].filter(([, name]) => name in value || !CONDITIONAL.has(name))
    .flatMap(([, name, its]) => (name in value ? faults(its, value[name], `${path}.${name}`) : [`${path}.${name} is missing`]));
}

/**
 * Asserts that each result of a method of the connector has content, and every field of its model.
 *
 * @param {[string, any][]} results pairs of a method's name and its result
 */
export function assertComplete(results) {
  const found = results.flatMap(([method, value]) =>
    (value.length === 0 ? [`${method} is empty`] : faults(RESULTS.get(method) ?? 'known method', value, method)));
  assert.deepEqual([...new Set(found)], []);
}
