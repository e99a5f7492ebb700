package io.bourse.wallet.chain;

import io.bourse.wallet.store.Holdings;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A network in {@code chains.json}. docs/operate/wallet.md describes the fields; the optional ones have their defaults here. */
public record ChainSettings(
    String kind, URI url, Path cookieFile, String chain, String addressFormat, Long firstBlock, Integer confirmations,
    BigDecimal maxFeeRate, Integer replaceAfterBlocks, Long gasLimit, Boolean traces, BigDecimal dust, String coldAddress,
    Integer pollMs, Integer statementSeconds, Integer maxBlockAgeSeconds, List<String> accepted, Map<String, Coin> assets,
    Boolean finalized, Path passphraseFile, boolean unsafeAllCoinsOnline) {
    private static final int DECIMALS_MAX = 36;
    private static final int BITCOIN_DECIMALS = 8;
    private static final int ETHER_DECIMALS = 18;

    /** An asset on the network. Quantities are in coins. */
    public record Coin(
        String contract, Integer decimals, BigDecimal minDeposit, BigDecimal minWithdrawal, BigDecimal withdrawalFee,
        BigDecimal perDay, BigDecimal minSweep, BigDecimal hotMax, BigDecimal adjustment, Long firstBlock) {
        /** @throws IllegalArgumentException if a field is missing or wrong */
        public Coin {
            require(decimals != null && decimals >= 0 && decimals <= DECIMALS_MAX, "decimals must be 0 to " + DECIMALS_MAX);
            require(Stream.of(minDeposit, minWithdrawal, withdrawalFee, perDay).allMatch(Objects::nonNull),
                "min_deposit, min_withdrawal, withdrawal_fee and per_day are needed");
            require(firstBlock == null || firstBlock >= 1, "first_block must be 1 or more");
            minSweep = Objects.requireNonNullElse(minSweep, minDeposit);
            adjustment = Objects.requireNonNullElse(adjustment, BigDecimal.ZERO);
            final int scale = decimals;
            require(Stream.of(minDeposit, minWithdrawal, withdrawalFee, perDay, minSweep, hotMax).filter(Objects::nonNull)
                .allMatch(each -> each.signum() >= 0 && each.stripTrailingZeros().scale() <= scale),
                "quantities must not be negative or have more than " + decimals + " decimals");
            require(minWithdrawal.compareTo(withdrawalFee) > 0, "min_withdrawal must be above withdrawal_fee");
        }
    }

    /** @throws IllegalArgumentException if a field is missing or wrong */
    public ChainSettings {
        final boolean isEvm = "evm".equals(kind);
        require(isEvm || "bitcoin".equals(kind), "kind must be evm or bitcoin");
        require(url != null && url.getHost() != null && url.toString().matches("https?://.*") && url.getUserInfo() == null,
            "url must begin with http:// or https://; a user and password belong into cookie_file");
        require(chain != null && (!isEvm || chain.matches("[1-9][0-9]{0,8}")),
            isEvm ? "chain must be the chain id" : "chain must be what getblockchaininfo calls it, such as main");
        require(firstBlock != null && firstBlock >= 1, "first_block must be a block before the first deposit, 1 or more");
        require(confirmations != null && confirmations >= 1 && confirmations < Holdings.BLOCKS_KEPT,
            "confirmations must be 1 or more, and below " + Holdings.BLOCKS_KEPT);
        require(maxFeeRate != null && maxFeeRate.signum() > 0, "max_fee_rate must be above 0");
        require(isEvm ? addressFormat == null && dust == null : addressFormat != null && gasLimit == null && traces == null,
            "address_format is needed for the kind bitcoin; it and dust are only for that kind, gas_limit and traces for evm");
        require(isEvm || finalized == null, "finalized is only for the kind evm");
        require(!isEvm || passphraseFile == null, "passphrase_file is only for the kind bitcoin");
        addressFormat = isEvm ? kind : addressFormat;
        replaceAfterBlocks = Objects.requireNonNullElse(replaceAfterBlocks, isEvm ? 10 : 3);
        gasLimit = Objects.requireNonNullElse(gasLimit, 100_000L);
        traces = Objects.requireNonNullElse(traces, true);
        dust = Objects.requireNonNullElse(dust, isEvm ? BigDecimal.ZERO : new BigDecimal("0.00000546"));
        pollMs = Objects.requireNonNullElse(pollMs, 3_000);
        statementSeconds = Objects.requireNonNullElse(statementSeconds, 300);
        maxBlockAgeSeconds = Objects.requireNonNullElse(maxBlockAgeSeconds, isEvm ? 600 : 10_800);
        accepted = Objects.requireNonNullElse(accepted, List.of());
        require(replaceAfterBlocks > 0 && gasLimit > 0 && pollMs > 0 && maxBlockAgeSeconds > 0 && statementSeconds >= 0 &&
            dust.signum() >= 0, "replace_after_blocks, gas_limit, poll_ms and max_block_age_seconds must be above 0, " +
            "statement_seconds and dust 0 or more");
        requireAssets(assets, isEvm, dust, coldAddress);
    }

    private static void requireAssets(
        final Map<String, Coin> assets, final boolean isEvm, final BigDecimal dust, final String coldAddress) {
        require(assets != null && assets.values().stream().allMatch(Objects::nonNull) &&
            assets.values().stream().filter(coin -> coin.contract() == null).count() == 1 && (isEvm || assets.size() == 1),
            "assets needs the chain's own coin, which has no contract; only the kind evm can have others");
        require(assets.values().stream().map(coin -> String.valueOf(coin.contract()).toLowerCase(Locale.ROOT)).distinct()
            .count() == assets.size(), "two assets have the same contract");
        assets.forEach((symbol, coin) -> {
            final int own = isEvm ? ETHER_DECIMALS : BITCOIN_DECIMALS;
            require(symbol.matches("[A-Z0-9]+"), symbol + " is no symbol of an asset");
            require(coin.contract() != null || coin.decimals() == own, symbol + " has " + own + " decimals on the chain");
            require(coin.contract() == null || EvmKeys.isAddress(coin.contract()),
                "the contract of " + symbol + " is no address");
            require(coin.minWithdrawal().subtract(coin.withdrawalFee()).compareTo(dust) >= 0,
                "min_withdrawal less withdrawal_fee is dust, below " + dust.toPlainString());
            require(coin.hotMax() == null || coldAddress != null, "hot_max needs a cold_address");
            require(coldAddress == null || !coldAddress.equalsIgnoreCase(coin.contract()),
                "cold_address is the contract of " + symbol + ", where coins would be lost");
        });
        require(!isEvm || coldAddress == null || EvmKeys.isAddress(coldAddress),
            "cold_address is no address, or has a typing error");
    }

    /** Whether it needs the wallet's own keys. */
    public boolean isEvm() {
        return "evm".equals(kind);
    }

    /** Whether some asset never leaves the hot wallet for a cold address. */
    public boolean keepsAllCoinsOnline() {
        return assets.values().stream().anyMatch(coin -> coin.hotMax() == null);
    }

    /** The asset in which network fees are paid. */
    public String ownCoin() {
        return assets.keySet().stream().filter(symbol -> assets.get(symbol).contract() == null).findFirst().orElseThrow();
    }

    /** The first block in which an asset may have been deposited. */
    public long firstBlock(final String asset) {
        return Objects.requireNonNullElse(assets.get(asset).firstBlock(), firstBlock);
    }

    /** Refuses a node whose newest block is too old. */
    void requireRecent(final long blockTimeSeconds) {
        if (Instant.now().getEpochSecond() - blockTimeSeconds > maxBlockAgeSeconds) {
            throw new Problem("the node is behind: its newest block is from " + Instant.ofEpochSecond(blockTimeSeconds));
        }
    }

    private static void require(final boolean condition, final String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
