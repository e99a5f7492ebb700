package io.bourse.load;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.schema.ExchangeKind;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Creates accounts for generated load, with more money than their orders can lock. */
public final class LoadAccounts {
    /** Deposit per asset and account, in minor units. */
    private static final long AMOUNT = 1_000_000_000_000_000L;
    /** Well below the largest supply of an asset. */
    private static final long AMOUNT_OF_ALL = 1_000 * AMOUNT;
    /** Their requests fit into the queue of the cluster agent. */
    private static final int ACCOUNTS_AT_ONCE = 1_000;

    private LoadAccounts() {
    }

    /**
     * Creates accounts and deposits money.
     *
     * @param assetIds assets to deposit
     * @return ids of the accounts
     * @throws LoadException if the exchange rejects a request
     */
    public static long[] open(final ClusterRequests requests, final int count, final int... assetIds) {
        requireNotReal(requests);
        final long amount = Math.min(AMOUNT, AMOUNT_OF_ALL / count);
        final long[] accountIds = new long[count];
        for (int from = 0; from < count; from += ACCOUNTS_AT_ONCE) {
            final List<CompletableFuture<Outcome>> accounts = new ArrayList<>();
            for (int i = from; i < Math.min(count, from + ACCOUNTS_AT_ONCE); i++) {
                accounts.add(requests.createAccount(UUID.randomUUID()));
            }
            final List<CompletableFuture<Outcome>> deposits = new ArrayList<>();
            for (int i = 0; i < accounts.size(); i++) {
                accountIds[from + i] = require(accounts.get(i)).subjectId();
                for (final int assetId : assetIds) {
                    deposits.add(requests.depositPlayMoney(accountIds[from + i], assetId, amount, UUID.randomUUID()));
                }
            }
            deposits.forEach(LoadAccounts::require);
        }
        return accountIds;
    }

    /** Throws {@link LoadException} at a real exchange, which would refuse the play money after the accounts are made. */
    static void requireNotReal(final ClusterRequests requests) {
        try {
            if (requests.exchangeKind().join() == ExchangeKind.REAL) {
                throw new LoadException("this exchange holds real money, and a load needs play money: run it against a demo");
            }
        } catch (final CompletionException failure) {
            throw new LoadException("the exchange does not say whether it is a demo: " + failure.getCause().getMessage());
        }
    }

    /** Waits for the outcome of a request. Throws {@link LoadException} if the request is rejected. */
    public static Outcome require(final CompletableFuture<Outcome> response) {
        final Outcome outcome;
        try {
            outcome = response.join();
        } catch (final CompletionException e) {
            throw new LoadException("the cluster does not respond (" + e.getCause().getMessage() + "); is the exchange up?", e);
        }
        if (!outcome.isOk()) {
            throw new LoadException("the exchange has rejected a request of the load tool: " + outcome.code());
        }
        return outcome;
    }
}
