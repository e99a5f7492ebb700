package io.bourse.gateway.api.rest;

import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;

import java.util.OptionalLong;

/** Networks, deposits and payouts in responses and on the private stream. */
public final class WalletResponses {
    private WalletResponses() {
    }

    public record Network(
        String network, String asset, String addressFormat, boolean hasMemo, int confirmations, String minDeposit,
        String minWithdrawal, @OrNull String maxWithdrawal, String withdrawalFee, String withdrawalStep, boolean isOpen) {

        public static Network of(final Asset asset, final Row.Network row, final OptionalLong max) {
            return new Network(row.network(), row.asset(), row.addressFormat(), row.hasMemo(), row.confirmations(),
                asset.amountText(row.minDeposit()), asset.amountText(row.minWithdrawal()),
                max.isPresent() ? asset.amountText(max.getAsLong()) : null, asset.amountText(row.withdrawalFee()),
                asset.amountText(row.step()), row.isOpen());
        }
    }

    public record Deposit(
        String network, String asset, String quantity, String address, String transactionId, String reference,
        int confirmations, String depositStatus, long timestamp) {

        public static Deposit of(final Asset asset, final Row.Deposit row) {
            return new Deposit(row.network(), row.asset(), asset.amountText(row.amount()), row.address(), row.transactionId(),
                row.reference(), row.confirmations(), row.status().name(), row.seen().toEpochMilli());
        }
    }

    public record Payout(
        String withdrawalId, String network, String asset, String quantity, String withdrawalFee, String address,
        @OrMissing String memo, String withdrawalStatus, @OrNull String transactionId, long timestamp,
        @OrMissing String batch) {

        public static Payout of(final Asset asset, final Row.Payout row) {
            return new Payout(Long.toString(row.withdrawalId()), row.network(), row.asset(), asset.amountText(row.amount()),
                asset.amountText(row.fee()), row.address(), row.memo(), row.status().name(), row.transactionId(),
                row.requested().toEpochMilli(), row.isByBank() ? row.slot() : null);
        }
    }
}
