package io.bourse.gateway.api.rest;

import io.bourse.client.Asset;
import io.bourse.gateway.transport.request.OrMissing;

/** How the quantity of a withdrawal is divided between the exchange and the address. Other payments have neither part. */
record WithdrawalCost(@OrMissing String withdrawalFee, @OrMissing String netQuantity) {
    /** @param fee null for another payment */
    static WithdrawalCost of(final Asset asset, final long amount, final Long fee) {
        return fee == null ? new WithdrawalCost(null, null)
            : new WithdrawalCost(asset.amountText(fee), asset.amountText(amount - fee));
    }
}
