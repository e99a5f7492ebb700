package io.bourse.wallet.chain;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Payments;
import io.bourse.wallet.store.Transfer;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import static io.bourse.wallet.chain.EvmBlocks.hex;
import static io.bourse.wallet.chain.EvmBlocks.number;

/** Ethereum and chains like it, with ERC-20 tokens. The wallet has the keys; a slot is an address with a nonce. */
public final class EvmChain implements Chain {
    private static final long PLAIN_GAS = 21_000;
    private static final int SWEEPS_MAX = 16;
    /** A sweep that fails, as from an address that the token has blocked, costs gas each time. */
    private static final Duration SWEEP_RETRY = Duration.ofDays(1);
    private static final Pattern KNOWN =
        Pattern.compile("(?i)already known|already imported|known transaction|nonce too low|replacement.*underpriced");

    private final ChainSettings settings;
    private final Holdings holdings;
    private final Payments payments;
    private final JsonRpc node;
    private final EvmKeys keys;
    private final EvmBlocks blocks;
    private final String ether;
    private boolean areTokensChecked;

    /** @param words those of BIP 39, from which all keys follow */
    public EvmChain(final ChainSettings settings, final Holdings holdings, final Payments payments, final String words) {
        this.settings = settings;
        this.holdings = holdings;
        this.payments = payments;
        node = new JsonRpc(settings.url(), settings.cookieFile());
        keys = new EvmKeys(words, Integer.parseInt(settings.chain()));
        blocks = new EvmBlocks(node, settings, holdings);
        ether = settings.ownCoin();
    }

    @Override
    public long height() {
        final String chainId = number(node.require("eth_chainId")).toString();
        if (!chainId.equals(settings.chain())) {
            throw new Problem("the node is on chain " + chainId + ", not on " + settings.chain());
        }
        if (node.require("eth_syncing").isObject()) {
            throw new Problem("the node is behind: it is catching up");
        }
        if (!areTokensChecked) {
            settings.assets().forEach(this::checkToken);
            areTokensChecked = true;
        }
        final JsonNode newest = node.require("eth_getBlockByNumber", "latest", false);
        settings.requireRecent(number(newest.get("timestamp")).longValueExact());
        return number(newest.get("number")).longValueExact();
    }

    private void checkToken(final String symbol, final ChainSettings.Coin coin) {
        if (coin.contract() != null) {
            final JsonNode decimals = node.require("eth_call", Map.of("to", coin.contract(), "data", Erc20.DECIMALS), "latest");
            if (decimals.asText().equals("0x") || !number(decimals).equals(BigInteger.valueOf(coin.decimals()))) {
                throw new Problem("the contract of " + symbol + " is no token with " + coin.decimals() + " decimals");
            }
        }
    }

    @Override
    public String hash(final long height) {
        return node.require("eth_getBlockByNumber", hex(height), false).get("hash").asText();
    }

    @Override
    public Block block(final long height) {
        return blocks.read(height);
    }

    /** What a transaction moves is known only when it is executed. */
    @Override
    public List<Transfer> unconfirmed() {
        return List.of();
    }

    @Override
    public String newAddress(final long number) {
        return keys.of(number).getAddress();
    }

    @Override
    public boolean owns(final long number, final String address) {
        return newAddress(number).equalsIgnoreCase(address);
    }

    @Override
    public BigDecimal balance(final long number, final String asset) {
        final ChainSettings.Coin coin = settings.assets().get(asset);
        final String address = holdings.address(number);
        final String block = hex(holdings.tip());
        return new BigDecimal(number(coin.contract() == null ? node.require("eth_getBalance", address, block)
            : node.require("eth_call", Map.of("to", coin.contract(), "data", Erc20.balanceOf(address)), block)), coin.decimals());
    }

    @Override
    public BigDecimal spendable(final String asset) {
        return free(Transfer.HOT, asset, null);
    }

    /** The final balance less what payments in no block will take, except the one with a slot. */
    private BigDecimal free(final long number, final String asset, final String exceptSlot) {
        BigDecimal free = holdings.finalBalance(number, asset);
        for (final Payment each : payments.unmined()) {
            if (each.order().sender() == number && !each.slot().equals(exceptSlot)) {
                free = free.subtract(each.order().asset().equals(asset) ? each.order().quantity() : BigDecimal.ZERO)
                    .subtract(asset.equals(ether) ? each.newest().fee() : BigDecimal.ZERO);
            }
        }
        return free;
    }

    @Override
    public Signed sign(final Payment.Order order) {
        return signAt(order, gas(order), nextNonce(holdings.address(order.sender())), price());
    }

    @Override
    public Signed replace(final Payment payment, final boolean isCancel) {
        final Payment.Order order = payment.order();
        final long gas = gas(order);
        final BigDecimal before = payment.newest().fee().signum() == 0 ? price()
            : payment.newest().fee().divide(BigDecimal.valueOf(gas), weiScale(), RoundingMode.UP);
        final BigDecimal price = price().max(before.multiply(FEE_STEP).setScale(weiScale(), RoundingMode.UP));
        return price.compareTo(settings.maxFeeRate()) > 0 ? null
            : signAt(isCancel ? nothing(order.sender()) : order, gas, nonce(payment), price);
    }

    private Signed signAt(final Payment.Order order, final long gas, final long nonce, final BigDecimal price) {
        final ChainSettings.Coin coin = settings.assets().get(order.asset());
        final String slot = EvmBlocks.slot(holdings.address(order.sender()), nonce);
        final BigDecimal fee = price.multiply(BigDecimal.valueOf(gas));
        final BigDecimal etherLeft = free(order.sender(), ether, slot).subtract(fee);
        final BigDecimal most = coin.contract() == null ? etherLeft : free(order.sender(), order.asset(), slot);
        // A sweep of ether pays its fee from what it moves.
        final BigDecimal quantity = order.sender() == Transfer.HOT ? order.quantity() : order.quantity().min(most);
        if (etherLeft.signum() < 0 || quantity.compareTo(most) > 0) {
            return null;
        }
        final BigInteger units = quantity.movePointRight(coin.decimals()).toBigIntegerExact();
        final RawTransaction transaction = RawTransaction.createTransaction(BigInteger.valueOf(nonce),
            price.movePointRight(weiScale()).toBigIntegerExact(), BigInteger.valueOf(gas),
            coin.contract() == null ? order.address() : coin.contract(), coin.contract() == null ? units : BigInteger.ZERO,
            coin.contract() == null ? "" : Erc20.transfer(order.address(), units));
        final String bytes = Numeric.toHexString(
            TransactionEncoder.signMessage(transaction, Long.parseLong(settings.chain()), keys.of(order.sender())));
        return new Signed(Hash.sha3(bytes), bytes, fee, List.of(slot));
    }

    @Override
    public void broadcast(final String bytes) {
        try {
            node.call("eth_sendRawTransaction", bytes);
        } catch (final Problem.Refused refused) {
            if (!KNOWN.matcher(refused.getMessage()).find()) {
                throw refused;
            }
        }
    }

    /** Tokens leave an address before its ether does, which pays their gas. */
    @Override
    public List<Payment.Order> chores() {
        final List<Payment.Order> chores = new ArrayList<>();
        final String hot = holdings.address(Transfer.HOT);
        final long highest = payments.unmined().stream().filter(each -> each.order().sender() == Transfer.HOT)
            .mapToLong(EvmChain::nonce).max().orElse(0);
        if (highest > 0 && nextNonce(hot) < highest) {
            chores.add(nothing(Transfer.HOT));
        }
        final Set<Long> handled = new HashSet<>();
        final long failedSinceMs = System.currentTimeMillis() - SWEEP_RETRY.toMillis();
        for (final String asset : settings.assets().keySet().stream().sorted(Comparator.comparing(ether::equals)).toList()) {
            final BigDecimal least = settings.assets().get(asset).minSweep().max(BigDecimal.ONE.movePointLeft(weiScale()));
            for (final long number : holdings.holders(asset, least, SWEEPS_MAX)) {
                final BigDecimal quantity = holdings.finalBalance(number, asset);
                if (quantity.compareTo(least) >= 0 && !payments.isBusy(number, holdings.address(number), failedSinceMs) &&
                    handled.add(number)) {
                    sweep(new Payment.Order(number, asset, hot, quantity)).ifPresent(chores::add);
                }
            }
        }
        return chores;
    }

    /** The sweep, or the gas that it needs first: twice as much, so that its fee can be raised. */
    private Optional<Payment.Order> sweep(final Payment.Order order) {
        final BigDecimal fee = price().multiply(BigDecimal.valueOf(gas(order)));
        final BigDecimal missing = fee.add(fee).subtract(holdings.finalBalance(order.sender(), ether));
        if (order.asset().equals(ether)) {
            return missing.signum() < 0 ? Optional.of(order) : Optional.empty();
        }
        return Optional.of(missing.compareTo(fee) <= 0 ? order
            : new Payment.Order(Transfer.HOT, ether, holdings.address(order.sender()), missing));
    }

    private Payment.Order nothing(final long sender) {
        return new Payment.Order(sender, ether, holdings.address(sender), BigDecimal.ZERO);
    }

    /** The node's count covers transactions that lost records no longer have. */
    private long nextNonce(final String address) {
        long nonce = number(node.require("eth_getTransactionCount", address, "pending")).longValueExact();
        while (payments.isReserved(EvmBlocks.slot(address, nonce)) || holdings.spend(EvmBlocks.slot(address, nonce)) != null) {
            nonce++;
        }
        return nonce;
    }

    /** A recipient may be a contract. Gas that is not used costs nothing. */
    private long gas(final Payment.Order order) {
        return order.asset()
            .equals(ether) && holdings.number(order.address()) != Transfer.OUTSIDE ? PLAIN_GAS : settings.gasLimit();
    }

    /** A step above the node's price, because the base fee may rise before the next block. */
    private BigDecimal price() {
        return new BigDecimal(number(node.require("eth_gasPrice")), weiScale()).multiply(FEE_STEP).min(settings.maxFeeRate())
            .setScale(weiScale(), RoundingMode.DOWN);
    }

    private int weiScale() {
        return settings.assets().get(ether).decimals();
    }

    private static long nonce(final Payment payment) {
        return Long.parseLong(payment.slot().substring(payment.slot().indexOf(':') + 1));
    }
}
