package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.users.Registry;

import java.util.List;
import java.util.OptionalLong;

/** The networks of all assets as users see them. */
public record NetworkTerms(List<Row.Network> all, List<Row.WithdrawalMax> maxima) {
    /** Asks the cluster. */
    public static NetworkTerms read(final Registry registry) {
        return new NetworkTerms(WalletHealth.read(registry).stream().flatMap(wallet -> wallet.terms().stream()).toList(),
            registry.list(Row.WithdrawalMax.class, Index.WITHDRAWAL_MAX.path()));
    }

    /** Asks the cluster for the maximum of one network alone. It is empty if the wallet has set none. */
    public static OptionalLong readWithdrawalMax(final Registry registry, final Row.Network network) {
        return registry.get(Row.WithdrawalMax.class, Index.WITHDRAWAL_MAX.path(network.network(), network.asset())).stream()
            .mapToLong(Row.WithdrawalMax::amount).findFirst();
    }

    public List<Row.Network> of(final Asset asset) {
        return all.stream().filter(each -> each.asset().equals(asset.symbol())).toList();
    }

    /** Empty if the wallet has set none. */
    public OptionalLong withdrawalMax(final Row.Network network) {
        return maxima.stream().filter(max -> max.network().equals(network.network()))
            .filter(max -> max.asset().equals(network.asset())).mapToLong(Row.WithdrawalMax::amount).findFirst();
    }
}
