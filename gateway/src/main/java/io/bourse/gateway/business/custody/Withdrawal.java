package io.bourse.gateway.business.custody;

import io.bourse.client.Asset;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.persistence.query.TransferHistory.TransferRow;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** A pending withdrawal as a custodian sees it, in a list or through the webhook. */
public record Withdrawal(
    String withdrawalId, @OrNull String userId, String asset, String quantity, @OrNull String address, long timestamp) {
    /** May block. */
    public static Withdrawal of(final Catalogue catalogue, final TransferRow row) {
        final Asset asset = catalogue.requiredAsset(row.assetId());
        return new Withdrawal(Long.toString(row.withdrawalId()), Objects.toString(row.userId(), null), asset.symbol(),
            asset.amountText(row.amount()), row.target(), TimeUnit.NANOSECONDS.toMillis(row.requestedNs()));
    }
}
