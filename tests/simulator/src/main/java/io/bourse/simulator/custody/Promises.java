package io.bourse.simulator.custody;

import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.Users;
import io.bourse.simulator.chain.EvmNode;
import io.bourse.simulator.chain.Node.Movement;
import io.bourse.simulator.host.Trace;
import io.bourse.simulator.truth.TrueAccount;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.simulator.custody.Books.coins;

/** Compares the chain with the members' books. It uses nothing of the wallet but its report. */
final class Promises {
    /** The largest transfer step, by which a credit may be smaller than its deposit. */
    static final BigDecimal STEP_MAX = new BigDecimal("0.001");

    /** What may stay at the addresses: small deposits, and gas that sweeps have not used. */
    private static final BigDecimal REMAINDER_MAX = BigDecimal.ONE;

    /** The final deposits that have left the chain, whether or not they have returned. */
    final Map<String, Movement> withheld = new TreeMap<>();
    private final World world;
    private final Customers customers;
    private final Trace trace;
    private final Map<String, String> spellings = new HashMap<>();

    /** Something that is not as it should be in the end. */
    record Difference(String subject, String text) {
    }

    Promises(final World world, final Customers customers) {
        this.world = world;
        this.customers = customers;
        trace = world.scheduler.trace();
    }

    /** What must hold at every moment. */
    void checkSafety() {
        final List<Movement> chain = world.node.movements();
        final Map<String, BigDecimal> received = sums(chain.stream());
        if (received.containsKey(EvmNode.TOKEN + EvmNode.TOKEN_CONTRACT)) {
            trace.violation(WalletProcess.NAME, "A token was paid to its own contract.");
        }
        final Map<String, BigDecimal> receivedFinally = sums(chain.stream().filter(this::isFinal));
        final Map<String, BigDecimal> owed = owed(payout -> payout.status() != PaymentState.REJECTED);
        final Map<String, BigDecimal> settled = owed(payout -> payout.status() == PaymentState.SETTLED);
        for (final Row.Payout it : world.books().payouts()) {
            final String key = key(it);
            if (get(received, key).compareTo(get(owed, key)) > 0) {
                trace.violation(Books.subject(it.withdrawalId()), "Withdrawal " + it.withdrawalId() +
                    " was paid twice, or paid and " +
                    "refunded: " + it.address() + " has received " + get(received, key) + " and was owed " + get(owed, key) +
                    ".");
            }
            if (get(receivedFinally, key).compareTo(get(settled, key)) < 0) {
                trace.violation(Books.subject(it.withdrawalId()), "Withdrawal " + it.withdrawalId() +
                    " was settled, but no final transaction has paid it.");
            }
        }
        for (final Row.Deposit it : world.books().deposits()) {
            if (it.status() == DepositState.REVERSED && !withheld.containsKey(it.transactionId())) {
                trace.violation(it.address(), "The deposit " + it.reference() +
                    " was reversed, although it has never left the chain.");
            }
        }
        forEachAccount(chain).filter(Account::hasTooMuch).findFirst().ifPresent(account -> trace.violation(account.address,
            "A deposit was credited twice, or before it was final: " + account + "."));
    }

    /** What must hold some time after the last fault. */
    Optional<Difference> difference() {
        final List<Movement> chain = world.node.movements();
        return world.books().openPayouts().stream().findFirst()
            .map(it -> new Difference(Books.subject(it.withdrawalId()), "withdrawal " + it.withdrawalId() +
                " is neither paid nor refunded: " + world.wallet.round().waits().get(Long.toString(it.withdrawalId()))))
            .or(() -> forEachAccount(chain).filter(Account::hasTooLittle).findFirst()
                .map(account -> new Difference(account.address, "a deposit is not credited: " + account)))
            .or(() -> world.wallet.round().problems().stream().findFirst()
                .map(problem -> new Difference(WalletProcess.NAME, "the wallet has a problem")))
            .or(() -> world.setup.assets().stream().flatMap(asset -> difference(asset, chain).stream()).findFirst());
    }

    /** The deposits that were credited and are not on the chain. */
    List<Row.Deposit> lostCredits() {
        final Set<String> onChain = new HashSet<>();
        world.node.movements().forEach(it -> onChain.add(it.transactionId()));
        return world.books().deposits().stream().filter(it -> it.status().wasCredited())
            .filter(it -> withheld.containsKey(it.transactionId()) && !onChain.contains(it.transactionId())).toList();
    }

    /** One that an operator has paid outside the chain. */
    static boolean isPaidByHand(final Row.Payout payout) {
        return payout.status() == PaymentState.SETTLED && payout.transactionId() == null;
    }

    private Optional<Difference> difference(final String asset, final List<Movement> chain) {
        final Row.Statement statement = world.books().statements.get(asset);
        final int lastMoved = chain.isEmpty() ? 0 : chain.getLast().height();
        if (statement == null || statement.height() < lastMoved + Setup.CONFIRMATIONS || world.node.hasPending()) {
            return Optional.of(new Difference(WalletProcess.NAME, "the coins of " + asset + " do not come to rest"));
        }
        final BigDecimal held = world.books().addresses.values().stream().map(it -> world.node.balance(asset, it.address()))
            .reduce(BigDecimal.ZERO, BigDecimal::add);
        if (statement.difference(Books.DECIMALS).signum() != 0 || new BigDecimal(statement.onChain()).compareTo(held) != 0) {
            return Optional.of(new Difference(WalletProcess.NAME, "the coins differ from the ledger: the chain has " + held +
                ", and " + statement + " differs by " + statement.difference(Books.DECIMALS).toPlainString()));
        }
        return held.compareTo(Setup.HOT_MAX.multiply(new BigDecimal("1.1")).add(REMAINDER_MAX)) <= 0 ? Optional.empty()
            : Optional.of(new Difference(WalletProcess.NAME, "the surplus has not reached the cold address: the wallet has " +
                held + " " + asset));
    }

    /**
     * What the engine has credited to a customer, by the balance and the withdrawals.
     *
     * @param least what it must get for its deposits
     * @param most  the sum of those that are or were final
     */
    private record Account(String address, String asset, BigDecimal credited, BigDecimal least, BigDecimal most) {
        boolean hasTooMuch() {
            return credited.compareTo(most) > 0;
        }

        boolean hasTooLittle() {
            return credited.compareTo(least) < 0;
        }
    }

    /** The rewards of an address in one block are one rise of its balance, and so one deposit. */
    private List<Movement> withRewardsJoined(final List<Movement> chain) {
        final List<Movement> joined = new ArrayList<>();
        final Map<String, Movement> rewards = new TreeMap<>();
        for (final Movement it : chain) {
            if (customers.rewards.contains(it.transactionId())) {
                rewards.merge(it.address() + it.height(), it, (first, _) ->
                    new Movement(it.transactionId(), it.height(), it.asset(), it.address(), first.quantity().add(it.quantity())));
            } else {
                joined.add(it);
            }
        }
        joined.addAll(rewards.values());
        return joined;
    }

    private Stream<Account> forEachAccount(final List<Movement> movements) {
        final List<Movement> chain = withRewardsJoined(movements);
        return customers.addresses().stream().flatMap(address -> world.setup.assets().stream().map(asset -> {
            final Predicate<Movement> isDeposit =
                it -> it.address().equalsIgnoreCase(address.address()) && it.asset().equals(asset) &&
                it.quantity().compareTo(Setup.MIN_DEPOSIT) >= 0;
            final List<Movement> deposits = chain.stream().filter(isDeposit).toList();
            final BigDecimal most = sum(Stream.concat(withheld.values().stream().filter(isDeposit),
                deposits.stream().filter(this::isFinal).filter(it -> !withheld.containsKey(it.transactionId())))
                .map(Movement::quantity));
            return new Account(address.address(), asset, credited(address, asset),
                sum(deposits.stream().map(it -> it.quantity().subtract(STEP_MAX))), most);
        }));
    }

    private BigDecimal credited(final Row.DepositAddress address, final String asset) {
        final long accountId = customers.users().stream().filter(user -> user.userId().equals(address.userId()))
            .mapToLong(Users.User::accountId).findFirst().orElseThrow();
        final TrueAccount.Balance balance = world.exchange().truth().account(accountId).balances()
            .getOrDefault(world.setup.assets().indexOf(asset) + 1, new TrueAccount.Balance(0, 0));
        final long withdrawn =
            world.books().payouts().stream().filter(it -> it.accountId() == accountId && it.asset().equals(asset))
            .filter(it -> it.status() == PaymentState.SETTLED).mapToLong(Row.Payout::amount).sum();
        return coins(balance.available() + balance.locked() + withdrawn);
    }

    private boolean isFinal(final Movement movement) {
        return world.node.height() - movement.height() + 1 >= Setup.CONFIRMATIONS &&
            movement.height() <= world.node.finalizedHeight();
    }

    private Map<String, BigDecimal> owed(final Predicate<Row.Payout> counts) {
        return world.books().payouts().stream().filter(counts).filter(it -> !isPaidByHand(it))
            .collect(Collectors.toMap(this::key, it -> coins(it.amount() - it.fee()), BigDecimal::add));
    }

    private String key(final Row.Payout payout) {
        return payout.asset() + spellings.computeIfAbsent(payout.address(), world.node::spelling);
    }

    private static Map<String, BigDecimal> sums(final Stream<Movement> movements) {
        return movements.collect(Collectors.toMap(it -> it.asset() + it.address(), Movement::quantity, BigDecimal::add));
    }

    private static BigDecimal get(final Map<String, BigDecimal> sums, final String key) {
        return sums.getOrDefault(key, BigDecimal.ZERO);
    }

    private static BigDecimal sum(final Stream<BigDecimal> quantities) {
        return quantities.reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
