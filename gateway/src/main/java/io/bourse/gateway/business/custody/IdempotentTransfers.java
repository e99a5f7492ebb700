package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Result;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.Balance;
import io.bourse.client.cluster.ClusterRequests.Balances;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.TransferHistory.TransferRow;
import io.bourse.schema.ResultCode;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Responds to repeated transfers. The engine executes an id once, but forgets old responses, and release 0.4.0 forgot the ids
 * too. The history has both.
 */
public final class IdempotentTransfers {
    private final ClusterRequests cluster;
    private final History history;
    private final Overview overview;

    public IdempotentTransfers(final ClusterRequests cluster, final History history, final Overview overview) {
        this.cluster = cluster;
        this.history = history;
        this.overview = overview;
    }

    /** A transfer. {@code toAccountId} is 0 unless it goes to another account, {@code amount} is in minor units. */
    public record Transfer(UUID id, long accountId, long toAccountId, Asset asset, long amount) {
    }

    /** The stored transfer that this one repeats; 409 if its id was used for another transfer. */
    private Optional<TransferRow> earlier(final Transfer transfer) {
        final Optional<TransferRow> earlier = history.transfers().find(transfer.id);
        earlier.ifPresent(row -> requireSame(transfer, row));
        return earlier;
    }

    /** Sends the command unless the id was executed before. */
    Result.Balance once(final Transfer transfer, final Supplier<Result.Balance> command) {
        return earlier(transfer).isPresent() ? balance(transfer) : command.get();
    }

    /** The same for a withdrawal, which must also have the same address. */
    Result.Withdrawn once(final Transfer transfer, final Command.Withdraw withdrawal, final Supplier<Result.Withdrawn> command) {
        final Optional<TransferRow> earlier = earlier(transfer);
        if (earlier.isEmpty()) {
            return command.get();
        }
        if (withdrawal.addressId() != overview.addressOf(transfer.id)) {
            throw RequestErrors.of(ResultCode.IDEMPOTENCY_MISMATCH);
        }
        return new Result.Withdrawn(earlier.get().withdrawalId(), withdrawal.settleAtOnce(), balance(transfer));
    }

    private static void requireSame(final Transfer transfer, final TransferRow earlier) {
        if (earlier.accountId() != transfer.accountId || earlier.toAccountId() != transfer.toAccountId ||
            earlier.assetId() != transfer.asset.assetId() || earlier.amount() != transfer.amount) {
            throw RequestErrors.of(ResultCode.IDEMPOTENCY_MISMATCH);
        }
    }

    private Result.Balance balance(final Transfer transfer) {
        final Balances response = cluster.balances(transfer.accountId).join();
        RequestErrors.requireOk(response.code());
        final Balance balance = response.of(transfer.asset.assetId());
        return new Result.Balance(balance.available(), balance.locked());
    }
}
