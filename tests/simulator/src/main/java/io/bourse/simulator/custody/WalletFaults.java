package io.bourse.simulator.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.Users;
import io.bourse.simulator.Exchange;
import io.bourse.simulator.chain.BitcoinNode;
import io.bourse.simulator.chain.EvmNode;
import io.bourse.simulator.chain.Node;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;

import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Begins faults, and ends each after a random time. A kind of fault does not overlap with itself. */
final class WalletFaults {
    private static final long DURATION_MS_MAX = 20_000;
    private static final int CRASH_STEPS_MAX = 120;
    private static final int KEPT_BLOCKS = 8;
    private static final int DEEP_BLOCKS_MAX = 8;
    private static final Optional<Runnable> OVER = Optional.of(() -> { });

    private final Set<WalletFault> active = EnumSet.noneOf(WalletFault.class);
    private final World world;
    private final Scheduler scheduler;
    private final Setup setup;
    private final Node<?, ?> node;
    private final People people;
    private final Customers customers;
    private final Operator operator;
    private final Promises promises;

    WalletFaults(final World world, final People people) {
        this.world = world;
        this.people = people;
        scheduler = world.scheduler;
        setup = world.setup;
        node = world.node;
        customers = people.customers;
        operator = people.operator;
        promises = people.promises;
    }

    boolean areAllOver() {
        return active.isEmpty() && world.exchange().areFaultsOver();
    }

    /** Returns false if there is nothing now that could have this fault. */
    boolean inject(final WalletFault kind) {
        final Optional<Runnable> end = active.contains(kind) ? Optional.empty() : begin(kind);
        end.ifPresent(action -> {
            scheduler.trace().count("fault " + kind);
            scheduler.trace().note(Trace.FAULT, kind + " begins at block " + node.height());
            active.add(kind);
            scheduler.after(action == OVER.get() ? 0 : scheduler.durationNs(500, DURATION_MS_MAX), () -> {
                action.run();
                active.remove(kind);
                if (action != OVER.get()) {
                    scheduler.trace().note(Trace.FAULT, kind + " ends at block " + node.height());
                }
            });
        });
        return end.isPresent();
    }

    /** Returns the action that ends the fault. */
    private Optional<Runnable> begin(final WalletFault kind) {
        return switch (kind) {
            case CRASH -> once(() -> world.wallet.crashAfter(scheduler.random().nextInt(CRASH_STEPS_MAX)));
            case RECORDS_LOST -> once(() -> world.wallet.restoreRecords(new byte[0]));
            case RECORDS_RESTORED -> Optional.of(world.wallet.copyRecords()).map(copy -> () -> world.wallet.restoreRecords(copy));
            case HISTORY_LOST -> once(world.books()::loseHistory);
            case EXCHANGE_RESTORED -> restoreExchange();
            case EXCHANGE_FAULT -> !active.contains(WalletFault.EXCHANGE_RESTORED) && world.exchange().injectFault() ? OVER
                : Optional.empty();
            case REORGANISATION -> reorganise(scheduler.random().nextInt(1, Setup.CONFIRMATIONS));
            case DEPOSIT_LEAVES -> withholdDeposit();
            case MEMPOOL_LOST -> once(node::evict);
            case FEES_RISE -> change(node::setFeeFactor, scheduler.pick(List.of(2, 5, 50)), 1);
            case THEFT -> node.steal(world.hotAddress(), BigDecimal.ONE).flatMap(id -> once(() -> operator.thefts.add(id)));
            case SMALL_COINS -> onBitcoin(bitcoin -> scheduler.chance(0.3) ? once(customers::depositSmallCoins)
                : Optional.empty());
            case PAYMENT_PINNED -> onBitcoin(this::pin);
            case MINING_PAYOUT -> onBitcoin(this::payReward);
            case FINALITY_STALLS -> onEvm(evm -> change(evm::finalizeUpTo, evm.height(), Integer.MAX_VALUE));
            case NODE_DOWN -> world.nodeLink.become(NodeLink.Condition.DOWN);
            case NODE_LAGS -> change(node::lag, scheduler.random().nextInt(1, KEPT_BLOCKS), 0);
            case NODE_THROTTLES -> world.nodeLink.become(NodeLink.Condition.THROTTLING);
            case EMPTY_RESPONSES -> world.nodeLink.become(NodeLink.Condition.EMPTY);
            case NODE_PRUNES -> onEvm(evm -> once(() -> evm.keepStates(KEPT_BLOCKS)))
                .or(() -> onBitcoin(bitcoin -> change(bitcoin::keepBlocks, KEPT_BLOCKS, Integer.MAX_VALUE)));
            case UNTRACEABLE_BLOCK -> onEvm(evm -> once(evm::mineUntraceable));
            case NODE_WALLET_RESTORED -> onBitcoin(bitcoin -> once(bitcoin::restoreWallet));
            case WRONG_PASSPHRASE ->
                onBitcoin(bitcoin -> change(bitcoin::setPassphrase, "another one", WalletProcess.PASSPHRASE));
            case TRACES_OFF -> onEvm(evm -> configure(value -> setup.hasTraces = value, false, true));
            case FIRST_BLOCK_RAISED -> configure(value -> setup.firstBlock = value, (long) node.height(), 1L);
            case TOKEN_DELISTED -> onEvm(evm -> configure(value -> setup.contract = value, null, EvmNode.TOKEN_CONTRACT));
            case TOKEN_MISTYPED ->
                onEvm(evm -> configure(value -> setup.contract = value, evm.newOutsideAddress(), EvmNode.TOKEN_CONTRACT));
            case PER_DAY_LOWERED -> configure(value -> setup.perDay = value, BigDecimal.TEN, Setup.PER_DAY);
            case CONFIRMATIONS_RAISED ->
                configure(value -> setup.confirmations = value, 2 * Setup.CONFIRMATIONS, Setup.CONFIRMATIONS);
            case STEP_CHANGED ->
                act(() -> operator.execute(new Command.SetLimit(scheduler.random().nextInt(setup.assets().size()) + 1,
                null, null, null, scheduler.pick(List.of(1L, 100L, Books.amount(Promises.STEP_MAX))))));
            case REJECTED_BY_OPERATOR -> anyOpen()
                .flatMap(id -> act(() -> operator.execute(new Command.Finish(id, false, false))));
            case DISHONEST_OPERATOR -> act(operator::cheat);
            case SETTLED_BY_HAND -> anyOpen().flatMap(id -> act(() -> operator.settleByHand(id)));
            case USER_FROZEN -> freeze(scheduler.pick(customers.users()));
            case NETWORK_PAUSED -> act(() -> pause(true)).map(any -> () -> people.ask(() -> pause(false)));
            case RESCAN ->
                act(() -> operator.execute(new Command.RescanNetwork(World.NETWORK, scheduler.random().nextInt(node.height()))));
            case INVALID_ADDRESS ->
                onBitcoin(bitcoin -> act(() -> customers.withdrawToInvalidAddress(bitcoin.newInvalidAddress())));
            case BLOCKED_RECIPIENT -> onEvm(this::withdrawToBlocked);
            case CENSORED_RECIPIENT -> onEvm(this::withdrawToCensored);
            case CONTRACT_AS_RECIPIENT ->
                onEvm(evm -> act(() -> customers.withdrawTo(EvmNode.TOKEN, EvmNode.TOKEN_CONTRACT, id -> { })));
        };
    }

    /** The wallet works on between the backup and the restore, and the people wait. */
    private Optional<Runnable> restoreExchange() {
        if (!people.isIdle() || !world.exchange().areFaultsOver()) {
            return Optional.empty();
        }
        final Exchange.Backup backup = world.exchange().backUp();
        people.hold();
        return Optional.of(() -> {
            world.use(world.exchange().restore(backup));
            people.resumeAfterRestore();
        });
    }

    /** No chain replaces its genesis block. */
    private Optional<Runnable> reorganise(final int depth) {
        return depth > node.height() ? Optional.empty() : once(() -> node.reorganise(depth, id -> scheduler.chance(0.7)));
    }

    /** A Bitcoin payment may have been signed for the coin, so that always returns. */
    private Optional<Runnable> withholdDeposit() {
        final List<Node.Movement> deposits = node.movements().stream()
            .filter(it -> it.height() > node.height() - DEEP_BLOCKS_MAX && it.quantity().compareTo(BigDecimal.ONE) >= 0)
            .filter(it -> world.books().deposits().stream().anyMatch(known -> known.transactionId().equals(it.transactionId())))
            .toList();
        if (deposits.isEmpty()) {
            return Optional.empty();
        }
        final Node.Movement deposit = scheduler.pick(deposits);
        return node.withhold(deposit).map(bringBack -> {
            promises.withheld.put(deposit.transactionId(), deposit);
            return setup.isEvm && scheduler.chance(0.3) ? OVER.get() : bringBack;
        });
    }

    /** Fees rise too, so that the payment needs a replacement. Only the smaller fee can be outbid within max_fee_rate. */
    private Optional<Runnable> pin(final BitcoinNode bitcoin) {
        bitcoin.pin(new BigDecimal(scheduler.pick(List.of("0.00002", "0.002"))));
        return change(bitcoin::setFeeFactor, 5, 1);
    }

    private Optional<Runnable> payReward(final BitcoinNode bitcoin) {
        return !bitcoin.hasMatureBlocks() || customers.addresses().isEmpty() ? Optional.empty()
            : once(() -> bitcoin.reward(scheduler.pick(customers.addresses()).address(), BigDecimal.TEN));
    }

    private Optional<Runnable> withdrawToBlocked(final EvmNode evm) {
        final String address = evm.newOutsideAddress();
        return act(() -> customers.withdrawTo(EvmNode.TOKEN, address,
            id -> scheduler.after(scheduler.durationNs(1, 2_000), () -> evm.block(address))));
    }

    /** The node rejects it for a while, or for good if other withdrawals follow. */
    private Optional<Runnable> withdrawToCensored(final EvmNode evm) {
        final String address = evm.newOutsideAddress();
        evm.censor(address);
        return act(() -> customers.withdrawTo(scheduler.pick(setup.assets()), address, id -> { }));
    }

    private Optional<Runnable> freeze(final Users.User user) {
        return act(() -> operator.freeze(user)).map(any -> () -> people.ask(() -> operator.unblock(user)));
    }

    private void pause(final boolean isPaused) {
        operator.execute(new Command.PauseNetwork(World.NETWORK, isPaused));
    }

    /** After a restore, a withdrawal that the exchange shows as waiting may have been paid. */
    private Optional<Long> anyOpen() {
        final List<Row.Payout> open = people.wasRestored() ? List.of() : world.books().openPayouts();
        return open.isEmpty() ? Optional.empty() : Optional.of(scheduler.pick(open).withdrawalId());
    }

    private Optional<Runnable> act(final Runnable action) {
        return active.contains(WalletFault.EXCHANGE_RESTORED) ? Optional.empty() : once(() -> people.ask(action));
    }

    private <V> Optional<Runnable> configure(final Consumer<V> setting, final V during, final V afterwards) {
        return change(setting.andThen(value -> world.wallet.restart()), during, afterwards);
    }

    private static <V> Optional<Runnable> change(final Consumer<V> setting, final V during, final V afterwards) {
        setting.accept(during);
        return Optional.of(() -> setting.accept(afterwards));
    }

    private static Optional<Runnable> once(final Runnable action) {
        action.run();
        return OVER;
    }

    private Optional<Runnable> onEvm(final Function<EvmNode, Optional<Runnable>> fault) {
        return node instanceof final EvmNode evm ? fault.apply(evm) : Optional.empty();
    }

    private Optional<Runnable> onBitcoin(final Function<BitcoinNode, Optional<Runnable>> fault) {
        return node instanceof final BitcoinNode bitcoin ? fault.apply(bitcoin) : Optional.empty();
    }
}
