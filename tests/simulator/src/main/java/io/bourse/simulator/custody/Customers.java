package io.bourse.simulator.custody;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Row;
import io.bourse.client.rest.RestClient;
import io.bourse.gateway.business.users.Users;
import io.bourse.simulator.chain.BitcoinNode;
import io.bourse.simulator.chain.EvmNode;
import io.bourse.simulator.host.JdkCalls;
import io.bourse.simulator.host.Scheduler;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** A few customers who deposit and withdraw in every way that the chain allows. What they achieve is read from the books. */
final class Customers {
    private static final int COUNT = 4;
    private static final int CALL_DEPTH_MAX = 1_000;
    private static final int SMALL_COINS = 130;

    /** The ids of the ether that has come without a transaction. */
    final Set<String> rewards = new HashSet<>();
    private final World world;
    private final Scheduler scheduler;
    private final List<Users.User> users = new ArrayList<>();
    private String lastRecipient;

    Customers(final World world) {
        this.world = world;
        scheduler = world.scheduler;
    }

    List<Users.User> users() {
        return users;
    }

    /** Blocks. */
    void signUp() {
        for (int i = 0; i < COUNT; i++) {
            final UUID userId = JdkCalls.randomUUID();
            world.exchange().users().signUp(userId, null, null, false);
            users.add(world.exchange().users().user(userId).orElseThrow());
        }
    }

    /** The deposit addresses that customers have. */
    List<Row.DepositAddress> addresses() {
        return world.books().addresses.values().stream().filter(address -> address.userId() != null).toList();
    }

    /** Blocks. */
    void takeAddress(final Users.User user) {
        session(user).ifPresent(client -> client.get("/api/v1/user/deposit-address?asset=" + world.setup.assets().getFirst()));
    }

    /** Some deposits are below the minimum, and all have more decimals than the exchange. */
    void deposit() {
        if (addresses().isEmpty()) {
            return;
        }
        final String address = scheduler.pick(addresses()).address();
        final BigDecimal quantity = scheduler.chance(0.1) ? quantity(0.001, 0.04) : quantity(1, 20);
        final String asset = scheduler.pick(world.setup.assets());
        final String id = world.node instanceof final EvmNode evm && asset.equals(EvmNode.ETHER) && scheduler.chance(0.4)
            ? payUnusually(evm, address, quantity) : world.node.pay(asset, address, quantity);
        scheduler.trace().count("request deposit");
        scheduler.trace().note(address, "a customer deposits " + quantity + " " + asset + " to " + address + " in " + id);
    }

    /** More coins than one transaction can spend. */
    void depositSmallCoins() {
        addresses().stream().findFirst().ifPresent(address -> {
            for (int i = 0; i < SMALL_COINS; i++) {
                world.node.pay(BitcoinNode.COIN, address.address(), new BigDecimal("0.1"));
            }
        });
    }

    /** Blocks. */
    void withdraw() {
        lastRecipient = lastRecipient != null && scheduler.chance(0.2) ? lastRecipient : world.node.newOutsideAddress();
        withdrawTo(scheduler.pick(world.setup.assets()), lastRecipient, id -> { });
    }

    /**
     * Blocks.
     *
     * @param onRequested receives the id of the withdrawal
     */
    void withdrawTo(final String asset, final String address, final Consumer<Long> onRequested) {
        final Users.User user = scheduler.pick(users);
        session(user)
            .map(client -> client.post("/api/v1/user/addresses", new TreeMap<>(Map.of("asset", asset, "address", address))))
            .filter(RestClient.Response::isOk)
            .ifPresent(saved -> onRequested.accept(withdraw(user, asset, Long.parseLong(saved.text("address_id")))));
    }

    /** Blocks. The gateway must reject the address. Release 0.9.0 did not, so the members may have it all the same. */
    void withdrawToInvalidAddress(final String address) {
        final Users.User user = scheduler.pick(users);
        withdrawTo(BitcoinNode.COIN, address, id -> scheduler.trace().violation("", "The invalid address " + address +
            " was saved."));
        withdraw(user, BitcoinNode.COIN, world.exchange().registry()
            .execute(new Command.AddAddress(user.userId(), 1, address, "", 0, World.NETWORK, null)).id());
    }

    private long withdraw(final Users.User user, final String asset, final long addressId) {
        final int assetId = world.setup.assets().indexOf(asset) + 1;
        scheduler.trace().count("request withdrawal");
        try {
            return world.exchange().registry().execute(new Command.Withdraw(JdkCalls.randomUUID(), user.userId(), assetId,
                Books.amount(quantity(0.1, 15).setScale(2, RoundingMode.DOWN)), addressId, false)).withdrawalId();
        } finally {
            world.exchange().registry().execute(new Command.RemoveAddress(user.userId(), addressId));
        }
    }

    private String payUnusually(final EvmNode evm, final String address, final BigDecimal quantity) {
        if (scheduler.chance(0.2)) {
            final String id = evm.reward(address, quantity);
            rewards.add(id);
            return id;
        }
        return evm.payByContract(address, quantity, scheduler.chance(0.1) ? scheduler.random().nextInt(CALL_DEPTH_MAX) : 1);
    }

    /** Empty if the customer is frozen. */
    private Optional<RestClient> session(final Users.User user) {
        return world.exchange().users().sessions().open(user, "127.0.0.1", "simulator")
            .map(RestClient.anonymous(World.EXCHANGE_URL)::withToken);
    }

    private BigDecimal quantity(final double from, final double to) {
        return BigDecimal.valueOf(scheduler.random().nextDouble(from, to))
            .setScale(world.setup.isEvm ? 12 : Books.DECIMALS, RoundingMode.DOWN);
    }
}
