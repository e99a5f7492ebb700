package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.Balance;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.business.custody.IdempotentTransfers.Transfer;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.limits.TransferLimit;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.UUID;

/** Moves a customer's money at that customer's request. A repeated request moves nothing. */
public final class Funds {
    private final ClusterRequests cluster;
    private final Registry registry;
    private final Custody custody;
    private final IdempotentTransfers transfers;
    private final boolean isDemo;
    private final boolean isAutoSettle;
    private final TransferLimit transferLimit = new TransferLimit();

    public Funds(
        final ClusterRequests cluster, final Registry registry, final Custody custody, final IdempotentTransfers transfers,
        final boolean isDemo, final boolean isAutoSettle) {
        this.cluster = cluster;
        this.registry = registry;
        this.custody = custody;
        this.transfers = transfers;
        this.isDemo = isDemo;
        this.isAutoSettle = isAutoSettle;
    }

    public Result.Balance depositPlayMoney(final Transfer deposit) {
        final Asset asset = deposit.asset();
        return transfers.once(deposit, () -> {
            final AssetTerms terms = new AssetTerms(cluster, registry, asset);
            if (deposit.amount() % terms.limit().step() != 0) {
                throw terms.offStep();
            }
            final Balance held = cluster.balances(deposit.accountId()).join().of(asset.assetId());
            if (deposit.amount() > PlayMoney.AMOUNT_MAX - held.available() - held.locked()) {
                throw TradingCode.LIMIT_REACHED.error("A user of a demo instance can hold at most " +
                    asset.amountText(PlayMoney.AMOUNT_MAX) + " " + asset.symbol() + ".");
            }
            final Outcome outcome = RequestErrors.awaitOk(
                cluster.depositPlayMoney(deposit.accountId(), asset.assetId(), deposit.amount(), deposit.id()));
            return new Result.Balance(outcome.available(), outcome.locked());
        });
    }

    /**
     * @param addressId 0 for none, which only a demo allows
     * @param feeMax    null if the customer accepts any fee
     */
    public Result.Withdrawn withdraw(
        final Principal caller, final Transfer withdrawal, final long addressId, final Long feeMax) {
        // On a demo instance an address chooses the way of real money, through the play wallet.
        final boolean settleAtOnce = isAutoSettle && !(isDemo && addressId != 0);
        final Command.Withdraw command = new Command.Withdraw(withdrawal.id(), caller.user().userId(),
            withdrawal.asset().assetId(), withdrawal.amount(), addressId, settleAtOnce);
        return transfers.once(withdrawal, command, () ->
            custody.debit(caller, withdrawal.asset(), feeMax == null ? command : new Command.WithdrawAtFee(command, feeMax)));
    }

    public Result.Balance transfer(final Principal caller, final Transfer transfer, final UUID toUserId) {
        return transfers.once(transfer, () -> {
            if (!isDemo) {
                transferLimit.onTransfer(caller.accountId(), false);
            }
            final Command.Transfer command = new Command.Transfer(transfer.id(), caller.user().userId(), toUserId,
                transfer.asset().assetId(), transfer.amount(), isDemo);
            final AssetTerms terms = new AssetTerms(cluster, registry, transfer.asset());
            try {
                return custody.debit(caller, transfer.asset(), command);
            } catch (final RefusedException refused) {
                throw switch (refused.refusal()) {
                    case UNKNOWN_ADDRESS -> AccountCode.UNKNOWN_ADDRESS.error("Save the address " + Row.Address.OF_USER +
                        toUserId + " for this asset first: POST /api/v1/user/addresses" +
                        ". A sub-account transfers to other users through its master.");
                    case APPROVAL_NEEDED -> AccountCode.APPROVAL_NEEDED.error("More than " +
                        terms.coins(terms.limit().approvalAbove()) + " needs the approval of operators: withdraw it.");
                    case null, default -> refused;
                };
            }
        });
    }
}
