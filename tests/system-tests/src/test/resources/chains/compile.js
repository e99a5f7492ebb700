// Writes NAME.bin beside this file for each contract in it.
import { readFileSync, writeFileSync } from 'node:fs';
import solc from 'solc';

const beside = (name) => `${import.meta.dirname}/${name}`;
const sources = Object.fromEntries(['DemoToken.sol', 'Contracts.sol']
  .map((name) => [name, { content: readFileSync(beside(name), 'utf8') }]));
const output = JSON.parse(solc.compile(JSON.stringify({ language: 'Solidity', sources, settings: {
  optimizer: { enabled: true }, evmVersion: 'shanghai', metadata: { appendCBOR: false },
  outputSelection: { '*': { '*': ['evm.bytecode.object'] } } } })));
if (!output.contracts) {
  throw new Error(JSON.stringify(output.errors));
}
for (const [name, contract] of Object.values(output.contracts).flatMap(Object.entries)) {
  writeFileSync(beside(`${name}.bin`), `${contract.evm.bytecode.object}\n`);
}
