#!/usr/bin/env node
// Checks that a user's balances are part of the liabilities that an exchange has published. It needs nothing of Bourse.
//
//   node verify-reserves.mjs PROOF USER_ID ROOT
//
// PROOF is a file with the answer of GET /api/v1/user/reserves. Take ROOT from where the exchange has published it for all.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

/**
 * @typedef {{units: string, hash: string}} Sum
 * @typedef {Sum & {asset: string, decimals: number}} Tree
 * @typedef {{asset: string, units: string, salt: string, position: number, siblings: Sum[]}} Leaf
 * @typedef {{event_sequence: number, timestamp: number, trees: Tree[], leaves: Leaf[]}} Proof
 */

/** The number of leaves into which each balance is split. */
const PARTS = 2;

/** @param {unknown} isTrue @param {string} otherwise */
function check(isTrue, otherwise) {
  if (!isTrue) {
    throw new Error(otherwise);
  }
}

/** Parts have no spaces, so the text can be read in only one way. @param {(string | number)[]} parts */
function digest(...parts) {
  check(parts.every((part) => /^[\w-]+$/.test(String(part))), 'a field has other characters than letters and digits');
  return createHash('sha256').update(parts.join(' ')).digest('hex');
}

/** A negative sum would hide the balances of others. @param {string} text */
function units(text) {
  check(/^(0|[1-9]\d*)$/.test(text), `the sum ${text} is negative or no whole number`);
  return BigInt(text);
}

/** @param {bigint} amount @param {number} decimals */
function coins(amount, decimals) {
  const digits = amount.toString().padStart(decimals + 1, '0');
  return decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}

/** Returns a line for each asset. @param {Proof} proof @param {string} userId @param {string} root */
function verify(proof, userId, root) {
  const trees = proof.trees.flatMap((tree) => [tree.asset, tree.decimals, tree.units, tree.hash]);
  check(digest('round', proof.event_sequence, proof.timestamp, ...trees) === root, 'the proof belongs to another root');
  check(new Set(proof.trees.map((tree) => tree.asset)).size === proof.trees.length, 'an asset has two trees');
  check(proof.leaves.length > 0, 'the proof has no balance of this user, so it proves nothing');
  check(proof.leaves.every((leaf) => proof.trees.some((tree) => tree.asset === leaf.asset)), 'a balance belongs to no tree');
  return proof.trees.map((tree) => {
    const leaves = proof.leaves.filter((leaf) => leaf.asset === tree.asset);
    check(leaves.length === 0 || leaves.length === PARTS, `the balance of ${tree.asset} must have ${PARTS} parts, not ${leaves.length}`);
    let own = 0n;
    leaves.forEach((leaf, part) => {
      let node = { units: leaf.units, hash: digest('leaf', proof.event_sequence, userId, tree.asset, part, leaf.units, leaf.salt) };
      leaf.siblings.forEach((sibling, level) => {
        const [left, right] = (leaf.position >> level) % 2 === 0 ? [node, sibling] : [sibling, node];
        const sum = units(left.units) + units(right.units);
        node = { units: sum.toString(), hash: digest('node', left.hash, left.units, right.hash, right.units) };
      });
      check(node.hash === tree.hash && node.units === tree.units, `a balance of ${tree.asset} is not in the tree of this user`);
      own += units(leaf.units);
    });
    return `${tree.asset}: ${coins(own, tree.decimals)} of ${coins(units(tree.units), tree.decimals)}`;
  });
}

const [file, userId, root] = process.argv.slice(2);
if (root === undefined) {
  console.error('usage: node verify-reserves.mjs PROOF USER_ID ROOT');
  process.exit(2);
}
try {
  const bytes = readFileSync(file);
  /** @type {Proof} PowerShell saves UTF-16. */
  const proof = JSON.parse(new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-8').decode(bytes));
  check(Array.isArray(proof.trees) && Array.isArray(proof.leaves), `${file} is not a response of GET /api/v1/user/reserves`);
  console.log(verify(proof, userId.toLowerCase(), root.toLowerCase()).join('\n'));
  console.log(`VERIFIED. Compare the first numbers with your balances at ${new Date(proof.timestamp).toISOString()}.`);
} catch (failure) {
  console.error(`NOT VERIFIED: ${failure instanceof Error ? failure.message : failure}`);
  process.exit(1);
}
