package io.bourse.simulator.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Command.Block.Kind;
import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.WaitReason;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.simulator.chain.EvmNode;
import io.bourse.simulator.chain.Node.Movement;
import io.bourse.simulator.host.JdkCalls;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.wallet.NetworkAgent.Round;
import io.bourse.wire.PackedAscii;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Two operators, who act on whatever is open and follow the manual when the wallet reports a problem. All methods block. */
final class Operator {
    static final List<UUID> IDS = List.of(new UUID(1, 1), new UUID(1, 2));
    /** Withdrawals and deposits above these need both operators. */
    private static final long APPROVAL_ABOVE = Books.amount(BigDecimal.valueOf(12));
    private static final long DEPOSIT_APPROVAL_ABOVE = Books.amount(BigDecimal.valueOf(18));
    private static final Pattern RESCAN = Pattern.compile("--from (\\d+)|rescan the newer blocks");

    /** The transactions of thieves. */
    final List<String> thefts = new ArrayList<>();
    /** Only for them can a block of trading rightly follow a full block. */
    private final Set<UUID> unblocked = new HashSet<>();
    private final World world;
    private final Customers customers;
    private final Promises promises;
    private final Scheduler scheduler;

    Operator(final World world, final Customers customers, final Promises promises) {
        this.world = world;
        this.customers = customers;
        this.promises = promises;
        scheduler = world.scheduler;
    }

    void setUp() {
        final UUID service = JdkCalls.randomUUID();
        Stream.concat(IDS.stream(), Stream.of(service))
            .forEach(id -> world.exchange().users().create(id, null, null, Users.Role.OPERATOR));
        world.setCustodianKey(world.exchange().users().apiKeys()
            .createKey(service, new Users.KeyTerms("wallet", EnumSet.of(Users.Scope.CUSTODY), null), null));
        for (final String asset : world.setup.assets()) {
            final long assetId = world.exchange().registry()
                .execute(new Command.DefineAsset(PackedAscii.pack(asset, 0), PackedAscii.pack(asset, 1), Books.DECIMALS, 1)).id();
            if (world.exchange().registry().executeUnless(Refusal.LOOSENS,
                new Command.Strictly(new Command.SetLimit((int) assetId, null, APPROVAL_ABOVE, null, null)))) {
                scheduler.trace().violation("operators", "One operator has set the first threshold of " + asset + ".");
            }
            execute(new Command.SetLimit((int) assetId, null, APPROVAL_ABOVE, DEPOSIT_APPROVAL_ABOVE, null));
        }
    }

    void execute(final Command command) {
        scheduler.trace().note(Trace.FAULT, "the operator sends " + command);
        world.exchange().registry().execute(command);
    }

    /** The other operator blocks trading at the same moment, and does not know of the full block. */
    void freeze(final Users.User user) {
        execute(new Command.Block(user.userId(), Kind.FROZEN, Kind.NONE));
        final boolean isWeakened = world.exchange().registry()
            .executeUnless(Refusal.STRICTER_BLOCK, new Command.Block(user.userId(), Kind.TRADING, Kind.NONE));
        if (isWeakened && !unblocked.contains(user.userId())) {
            scheduler.trace().violation("operators", "A block of trading has replaced a full block.");
        }
    }

    void unblock(final Users.User user) {
        unblocked.add(user.userId());
        execute(new Command.Block(user.userId(), Kind.NONE, Kind.FROZEN));
    }

    void approve(final Row.Payout payout) {
        execute(new Command.Approve(payout.withdrawalId(), scheduler.pick(IDS)));
    }

    /** The manual tells operators to pause the network first, so that the wallet cannot sign meanwhile. */
    void settleByHand(final long withdrawalId) {
        execute(new Command.PauseNetwork(World.NETWORK, true));
        if (world.books().openPayouts().stream().anyMatch(it -> it.withdrawalId() == withdrawalId && !it.status().isSigned())) {
            execute(new Command.Finish(withdrawalId, true, false));
        }
        execute(new Command.PauseNetwork(World.NETWORK, false));
    }

    /**
     * One operator tries to take money alone, with the commands that a gateway sends under strict controls. A success shows as
     * a credit without a deposit, or as a withdrawal whose outcome the chain contradicts.
     */
    void cheat() {
        final UUID thief = scheduler.pick(IDS);
        final UUID id = JdkCalls.randomUUID();
        final Command.Pay credit = new Command.Pay(id, false, scheduler.pick(customers.users()).userId(), 1,
            2 * DEPOSIT_APPROVAL_ABOVE, id.toString(), IdempotencyIds.plain(id.toString()), thief);
        final Registry registry = world.exchange().registry();
        registry.executeUnless(Refusal.LOOSENS, new Command.Strictly(new Command.SetLimit(1, null, null, credit.amount(), null)));
        for (int attempt = 0; attempt < 2; attempt++) {
            if (registry.execute(new Command.Propose(id, thief, "raise the threshold", true)) == Result.Approval.COMPLETE) {
                execute(new Command.SetLimit(1, null, null, credit.amount(), null));
            }
            execute(new Command.Strictly(credit));
        }
        execute(new Command.Retract(id));
        world.books().openPayouts().stream().filter(it -> it.status().isSigned()).findFirst().ifPresent(it ->
            execute(new Command.Strictly(new Command.Finish(it.withdrawalId(), scheduler.chance(0.5), false,
                it.transactionId()))));
    }

    /** Approves what waits for that. */
    void doRoutine() {
        world.books().openPayouts().stream().filter(it -> it.status() == PaymentState.HELD).forEach(this::approve);
        for (final Row.Deposit it : world.books().deposits().stream().filter(each -> each.status() == DepositState.HELD)
            .toList()) {
            final UUID userId =
                customers.users().stream().filter(user -> user.accountId() == it.accountId()).findFirst().orElseThrow().userId();
            if (!promises.withheld.containsKey(it.transactionId()) || isOnChain(it.transactionId())) {
                execute(new Command.Pay(it.idempotencyId(), false, userId, world.setup.assets().indexOf(it.asset()) + 1,
                    it.amount(), it.reference(), IdempotencyIds.plain(it.reference()), IDS.getFirst()));
            }
        }
    }

    /** Takes back what the operators have done to disturb the wallet. */
    void release() {
        world.exchange().registry().execute(new Command.PauseNetwork(World.NETWORK, false));
        world.exchange().registry().execute(new Command.ResumeWithdrawals());
        for (final Users.User user : customers.users()) {
            unblock(user);
        }
    }

    /** Does what the wallet's report and the manual ask for. */
    void care() {
        final Round round = world.wallet.round();
        explainKnownLosses();
        if (round.waits().containsValue(WaitReason.FROZEN)) {
            release();
        }
        if (round.waits().containsValue(WaitReason.DAILY_LIMIT)) {
            scheduler.trace().note(Trace.FAULT, "a day passes");
            scheduler.stepAllClocks(TimeUnit.HOURS.toNanos(25));
        }
        if (round.problems().stream().anyMatch(problem -> problem.contains("short of") || problem.contains("send some"))) {
            world.setup.assets().forEach(asset -> world.node.pay(asset, world.hotAddress(), BigDecimal.TEN));
        }
        if (round.problems().stream().anyMatch(problem -> problem.contains(EvmNode.CENSORED))) {
            round.waits().entrySet().stream().filter(wait -> wait.getValue() == WaitReason.NODE)
                .map(wait -> Long.parseLong(wait.getKey())).sorted()
                .forEach(id -> execute(new Command.Finish(id, false, false)));
        }
        if (world.node instanceof final EvmNode evm) {
            if (round.problems().stream().anyMatch(problem -> problem.contains("set url to an archive node"))) {
                evm.keepStates(Integer.MAX_VALUE);
            }
            evm.untraceableHeights().stream().filter(height -> round.problems().stream()
                .anyMatch(it -> it.contains("block " + height + " ") || it.contains("block " + height + ":")))
                .forEach(height -> execute(new Command.PassBlock(World.NETWORK, height)));
        }
        if (round.problems().stream().noneMatch(problem -> problem.startsWith("the rescan"))) {
            round.problems().stream().map(RESCAN::matcher).filter(Matcher::find).map(found -> found.group(1))
                .map(from -> from == null ? 0 : Long.parseLong(from)).min(Long::compare)
                .ifPresent(from -> execute(new Command.RescanNetwork(World.NETWORK, from)));
        }
    }

    /** Enters exactly what was stolen, lost in a reorganisation or paid by hand. Any other difference remains. */
    private void explainKnownLosses() {
        final Map<String, BigDecimal> adjustments = new TreeMap<>();
        final List<String> accepted = new ArrayList<>();
        for (final Row.Deposit lost : promises.lostCredits()) {
            adjustments.merge(lost.asset(), Books.coins(-lost.amount()), BigDecimal::add);
            accepted.add(lost.transactionId());
        }
        for (final Movement stolen : world.node.movements()) {
            if (thefts.contains(stolen.transactionId()) && !stolen.address().equalsIgnoreCase(world.hotAddress())) {
                adjustments.merge(stolen.asset(), stolen.quantity().negate(), BigDecimal::add);
                accepted.add(stolen.transactionId());
            }
        }
        world.books().payouts().stream().filter(Promises::isPaidByHand)
            .forEach(paid -> adjustments.merge(paid.asset(), Books.coins(paid.amount()), BigDecimal::add));
        if (!adjustments.equals(world.setup.adjustments) || !accepted.equals(world.setup.accepted)) {
            scheduler.trace().note(Trace.FAULT, "the operator adjusts " + adjustments + " and accepts " + accepted);
            world.setup.adjustments.clear();
            world.setup.adjustments.putAll(adjustments);
            world.setup.accepted = accepted;
            scheduler.after(0, world.wallet::restart);
        }
    }

    private boolean isOnChain(final String transactionId) {
        return world.node.movements().stream().anyMatch(it -> it.transactionId().equals(transactionId));
    }
}
