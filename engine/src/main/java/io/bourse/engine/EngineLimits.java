package io.bourse.engine;

/**
 * The first {@link Limit limits} of what the engine holds. A command that would exceed a limit is rejected. Memory grows in
 * chunks with actual use. All members of a cluster must begin with the same limits, also to replay a log: rejects are part of
 * the outcome. An account shares its limits with its sub-accounts, except that of stored answers.
 *
 * @param accounts             accounts
 * @param assets               assets
 * @param instruments          instruments
 * @param openOrders           open orders in total, including stops and pending orders of lists
 * @param openOrdersPerAccount open orders of one account
 * @param levels               price levels with resting orders or parked stops, over all instruments and both sides; orders
 *                             that were accepted before get theirs regardless
 * @param gateways             gateways that ever logged on
 * @param rememberedTransfers  stored answers to deposits, withdrawals and transfers; beyond that the oldest is dropped
 * @param rememberedTransfersPerAccount the same for one account
 * @param transferIds          ids of withdrawals, transfers and play money that users use in a period of 30 days
 * @param transferIdsPerAccount the same for one account
 * @param pendingWithdrawals   withdrawals requested and not finished
 * @param blockedSessions      sessions that are blocked
 * @param trailingOrders       trailing stops of one instrument
 * @param expiriesPerCommand   orders that expire, timers that fire and client sessions that end at the start of one command
 * @param triggersPerCommand   stops and pending orders that are activated in one command
 * @param subAccounts          sub-accounts of one account
 * @param pendingWithdrawalsPerAccount pending withdrawals of one account
 * @param trailingOrdersPerAccount trailing stops of one account in one instrument
 * @param supplyShares         a deposit may raise the holding of an account to the maximum supply of an asset divided by this
 * @param nonces               remembered nonces of requests; beyond that the oldest is dropped
 * @param noncesPerAccount     the same for one account
 */
public record EngineLimits(
    int accounts, int assets, int instruments, int openOrders, int openOrdersPerAccount, int levels, int gateways,
    int rememberedTransfers, int rememberedTransfersPerAccount, int transferIds, int transferIdsPerAccount,
    int pendingWithdrawals, int blockedSessions, int trailingOrders, int expiriesPerCommand, int triggersPerCommand,
    int subAccounts, int pendingWithdrawalsPerAccount, int trailingOrdersPerAccount, int supplyShares,
    int nonces,
    int noncesPerAccount) {

    /** Checks that every limit is at least 1. */
    public EngineLimits {
        requirePositive("accounts", accounts);
        requirePositive("assets", assets);
        requirePositive("instruments", instruments);
        requirePositive("openOrders", openOrders);
        requirePositive("openOrdersPerAccount", openOrdersPerAccount);
        requirePositive("levels", levels);
        requirePositive("gateways", gateways);
        requirePositive("rememberedTransfers", rememberedTransfers);
        requirePositive("rememberedTransfersPerAccount", rememberedTransfersPerAccount);
        requirePositive("transferIds", transferIds);
        requirePositive("transferIdsPerAccount", transferIdsPerAccount);
        requirePositive("pendingWithdrawals", pendingWithdrawals);
        requirePositive("blockedSessions", blockedSessions);
        requirePositive("trailingOrders", trailingOrders);
        requirePositive("expiriesPerCommand", expiriesPerCommand);
        requirePositive("triggersPerCommand", triggersPerCommand);
        requirePositive("subAccounts", subAccounts);
        requirePositive("pendingWithdrawalsPerAccount", pendingWithdrawalsPerAccount);
        requirePositive("trailingOrdersPerAccount", trailingOrdersPerAccount);
        requirePositive("supplyShares", supplyShares);
        requirePositive("nonces", nonces);
        requirePositive("noncesPerAccount", noncesPerAccount);
    }

    /** Default limits of an exchange. */
    public static EngineLimits defaults() {
        return new EngineLimits(1_000_000, 256, 1_024, 2_000_000, 100_000, 1_000_000, 64, 262_144, 1_000,
            16_777_216, 1_048_576, 100_000, 10_000, 1_000, 1_000, 100, 20, 1_000, 50, 64, 524_288, 16_384);
    }

    private static void requirePositive(final String name, final int value) {
        if (value < 1) {
            throw new IllegalArgumentException("limit " + name + "=" + value + " must be at least 1");
        }
    }
}
