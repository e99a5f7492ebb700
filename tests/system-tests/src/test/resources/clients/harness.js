// Runs the tests of a client library and finds its methods that no test has called.
import assert from 'node:assert/strict';

const TEST_LIMIT_MS = 30_000;

export const [url, apiKey, secret] = process.argv.slice(-3);
export const socketUrl = url.replace(/^http/, 'ws');
export const SYMBOL = 'SOLUSDC';

const called = new Set();

/** Wraps a client to record its calls. Methods run on the original object, so that private fields work. */
export function noted(client) {
  return new Proxy(client, {
    get(target, name) {
      const value = target[name];
      return typeof value !== 'function' ? value : (...given) => {
        called.add(name);
        return value.apply(target, given);
      };
    },
  });
}

/** Names of the methods of an object and of what it inherits from. */
export function methodsOf(object, isWanted = () => true) {
  const names = new Set();
  for (let type = object; type && type !== Object.prototype; type = Object.getPrototypeOf(type)) {
    for (const name of Object.getOwnPropertyNames(type)) {
      if (name !== 'constructor' && typeof object[name] === 'function' && isWanted(object[name], name)) {
        names.add(name);
      }
    }
  }
  return [...names];
}

/** Polls a function until it returns a value other than undefined. */
export async function until(what, read) {
  const endMs = Date.now() + TEST_LIMIT_MS;
  for (;;) {
    const value = await read();
    if (value !== undefined && value !== false) {
      return value;
    }
    assert(Date.now() < endMs, `there is no ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

/** Buffers stream messages and lets a test wait for the first match. */
export function inbox() {
  const heard = [];
  return { add: (message) => heard.push(message), first: (what, fits) => until(what, () => heard.find(fits)), heard };
}

/**
 * Runs every test and ends the process.
 *
 * @param tests   functions by name
 * @param known   methods of the library for spot trading and market data
 * @param reasons why some of them are not called: pairs of a pattern and a sentence
 */
export async function run(tests, known, reasons) {
  let failures = 0;
  const only = process.env.ONLY;
  for (const [name, test] of Object.entries(tests)) {
    if (only && !name.match(only)) {
      continue;
    }
    let timer;
    try {
      await Promise.race([test(), new Promise((resolve, reject) => {
        timer = setTimeout(() => reject(new Error('it takes too long')), TEST_LIMIT_MS);
      })]);
      console.log(`ok ${name}`);
    } catch (error) {
      failures++;
      console.log(`FAILED ${name}: ${error?.stack ?? JSON.stringify(error)} ${JSON.stringify(error?.body ?? error)}`);
    }
    clearTimeout(timer);
  }
  const left = known.filter((name) => !called.has(name));
  for (const name of left.filter((each) => !reasons.some(([pattern]) => pattern.test(each)))) {
    failures++;
    console.log(`UNTESTED ${name}`);
  }
  for (const [pattern, reason] of reasons) {
    const names = left.filter((name) => pattern.test(name));
    console.log(`not called: ${names.length} methods (${reason}): ${names.join(' ')}`);
  }
  console.log(`METHODS ${known.length - left.length}`);
  process.exit(failures === 0 ? 0 : 1);
}
