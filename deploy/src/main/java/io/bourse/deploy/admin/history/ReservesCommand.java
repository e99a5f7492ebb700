package io.bourse.deploy.admin.history;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.Account;
import io.bourse.engine.Asset;
import io.bourse.engine.Engine;
import io.bourse.engine.RecordKind;
import io.bourse.gateway.business.reserves.ReservesWriter;
import io.bourse.gateway.business.reserves.Round;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.StateAtEvent;
import io.bourse.persistence.query.History;
import io.bourse.service.LogReplay;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code ./bourse reserves}. */
@Command(
    name = "reserves", mixinStandardHelpOptions = true,
    description = "Writes a Merkle sum tree of what the exchange owes its users, from the snapshots and log of a member, and " +
        "shows its root. Gateways serve each user's proof from the file (docs/operate/reserves.md).")
public final class ReservesCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    @Option(names = "--event", paramLabel = "N", description = "Event sequence. Default: the newest that PostgreSQL has")
    private Long wanted;

    @Option(names = "--to", paramLabel = "FILE",
        description = "It is replaced at once. Default: the file that the gateways of the data folder read")
    private Path to;

    @Override
    public Integer call() {
        if (wanted != null && wanted < 0) {
            throw new StartupException("--event must be 0 or more");
        }
        if (to == null && target.host().isPresent()) {
            throw new StartupException("give --to FILE, and copy that file to the --reserves-file of each gateway");
        }
        final Path file = to == null ? target.folder().reserves() : to;
        try {
            show(write(file, StateAtEvent.replayTo(target.memberFolders(), wanted == null ? newest() : wanted)), file);
        } catch (final NodeException e) {
            throw new StartupException(e.getMessage(), e);
        }
        return 0;
    }

    private long newest() {
        try (History history = new History(Stores.of(target).postgres(), InstantSource.system())) {
            return history.appliedEventSequence();
        }
    }

    /** The file has all balances, so only its owner may read it. */
    private static Round write(final Path file, final LogReplay state) {
        final Engine engine = state.engine();
        final Path draft = file.resolveSibling(file.getFileName() + ".new");
        final List<Account> accounts = accounts(engine);
        try {
            Files.deleteIfExists(draft);
            Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                final ReservesWriter writer = new ReservesWriter(channel, state.eventSequence());
                for (int assetId = 1; assetId <= engine.assetCount(); assetId++) {
                    final Asset asset = engine.asset(assetId);
                    if (asset != null) {
                        System.err.println("summing " + asset.symbol());
                        writer.add(asset.symbol(), asset.decimals(), balances(state, accounts, assetId));
                    }
                }
                final Round round = writer.finish(TimeUnit.NANOSECONDS.toMillis(engine.timestampNs()));
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
                return round;
            }
        } catch (final IOException e) {
            throw new StartupException("cannot write " + file + ": " + e, e);
        }
    }

    /** Without the collected fees, which belong to the exchange. */
    private static List<Account> accounts(final Engine engine) {
        final List<Account> accounts = new ArrayList<>();
        StateRecords.forEach(engine, (kind, fields) -> {
            if (kind == RecordKind.ACCOUNT) {
                accounts.add(engine.account(fields.get("accountId")));
            }
        });
        return accounts;
    }

    /** The clearing account holds the money of futures wallets, which counts for their owners instead, at the mark prices. */
    private static List<ReservesWriter.Balance> balances(final LogReplay state, final List<Account> accounts, final int assetId) {
        return accounts.stream().filter(it -> it.accountId() != state.perpetuals().clearingAccountId())
            .map(it -> new ReservesWriter.Balance(it.accountId(), new UUID(it.externalIdHigh(), it.externalIdLow()),
            owed(state, it.accountId(), assetId)))
            .filter(balance -> balance.units() > 0).toList();
    }

    private static long owed(final LogReplay state, final long accountId, final int assetId) {
        return state.engine().available(accountId, assetId) + state.engine().locked(accountId, assetId) +
            state.perpetuals().wallets(accountId).stream().filter(it -> it.assetId() == assetId).mapToLong(WalletView::liability)
            .sum();
    }

    private static void show(final Round round, final Path file) {
        System.out.println("owed to users at event " + round.eventSequence() + ", " + Instant.ofEpochMilli(round.timestamp()));
        round.trees().forEach(tree -> System.out.printf("  %-12s %32s%n", tree.asset(),
            new BigDecimal(tree.units()).movePointLeft(tree.decimals()).toPlainString()));
        System.out.println("root " + round.root());
        System.out.println("The proofs are in " + file + ". Publish the root where it cannot be changed.");
    }
}
