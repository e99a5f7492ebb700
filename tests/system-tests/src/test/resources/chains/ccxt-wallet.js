// Withdraws 10 coins with ccxt, or prints what ccxt reads of an asset's network, address and transfers.
import ccxt from 'ccxt';

const [url, apiKey, secret, code, address, action] = process.argv.slice(2);
const exchange = new ccxt.binance({ apiKey, secret });
for (const [name, each] of Object.entries(exchange.urls.api).filter(([, value]) => typeof value === 'string')) {
  exchange.urls.api[name] = each.replace(/^https:\/\/[^/]+/, url);
}

async function read() {
  const [network] = Object.values((await exchange.fetchCurrencies())[code].networks);
  return {
    network: [network.deposit, network.withdraw, network.fee, network.limits.withdraw.min],
    address: (await exchange.fetchDepositAddress(code)).address,
    deposits: (await exchange.fetchDeposits(code)).map((it) => [it.amount, it.status]),
    withdrawals: (await exchange.fetchWithdrawals(code)).map((it) => [it.amount, it.fee.cost, it.status, it.txid]),
  };
}

console.log(JSON.stringify(action === 'withdraw' ? await exchange.withdraw(code, 10, address) : await read()));
