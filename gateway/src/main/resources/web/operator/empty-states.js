// What a panel says when it has no rows.

import { say } from './say.js';

const BY_TITLE = new Map([
  [say`Markets`, say`There is no market yet. List two assets, and then a market for them.`],
  [say`Auctions`, say`No market is in an auction.`],
  [say`Announced changes`, say`No change of rules is announced.`],
  [say`Fees of other tiers`, say`All customers pay the same fees. Add a tier in the fees of a market.`],
  [say`Assets`, say`There is no asset yet. Begin with the currency in which prices are quoted.`],
  [say`Users`, say`No customer was found.`],
  [say`Open orders`, say`This customer has no open orders.`],
  [say`Balances`, say`This customer has not deposited anything yet.`],
  [say`Pending withdrawals`, say`No withdrawal waits for an approval or a payment.`],
  [say`Pending deposits`, say`No deposit waits for confirmations or a second operator.`],
  [say`Bank accounts`, say`Customers can pay by bank transfer once an asset has a bank account.`],
  [say`Withdrawals to pay`, say`No bank transfer is due. Payments also lists the withdrawals that are held.`],
  [say`Corrections`, say`No balance has been corrected. A correction needs two operators.`],
  [say`By market`, say`Nothing was traded in this period.`],
  [say`Accounts that mostly trade with each other`, say`No pair of accounts stands out.`],
  [say`Audit log`, say`No entry was found. Try a shorter text.`],
  [say`Proposals`, say`No operator has proposed anything. Payments also lists what has no approval yet.`],
]);

/** @type {(title: string) => string} */
export const emptyState = (title) => BY_TITLE.get(title) ?? say`Nothing to show at the moment.`;
