package io.bourse.wallet;

import io.bourse.accounts.data.WaitReason;
import io.bourse.client.rest.RestClient;
import io.bourse.wallet.Custodian.Withdrawal;
import io.bourse.wallet.Custodian.Work;
import io.bourse.wallet.chain.BitcoinChain;
import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.EvmChain;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;
import io.bourse.wallet.store.Transfer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The wallet of one network. It works in rounds, and can be stopped at any point of one. Not thread-safe. */
public final class NetworkAgent implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(NetworkAgent.class);
    /** Somebody may replace the wallet of a node while this process runs. */
    private static final Duration PROOF_LIFE = Duration.ofMinutes(5);

    private final Findings findings = new Findings();
    private final Records records;
    private final Chain chain;
    private final Custodian exchange;
    private final Announcer announcer;
    private final Listing listing;
    private final AddressPool addresses;
    private final Scanner scanner;
    private final Deposits deposits;
    private final Attribution attribution;
    private final Settlement settlement;
    private final Statements statements;
    private final Audit audit;
    private final Broadcaster broadcaster;
    private final Payer payer;
    private final Treasury treasury;
    private Long signingProvedNs;
    private boolean isTracingProved;
    private boolean isCatchingUp;
    private String lastDefect;

    /**
     * The result of a round.
     *
     * @param problems     for the operator; empty if all is well
     * @param isCatchingUp whether the node has more blocks
     * @param differences  of the newest statements, by asset
     * @param waits        why each open withdrawal has not ended, by its id
     */
    public record Round(
        List<String> problems, boolean isCatchingUp, long height, Map<String, BigDecimal> differences,
        Map<String, WaitReason> waits) {
    }

    /** @param exchange signs with a key of the scope CUSTODY */
    public NetworkAgent(final WalletFolder folder, final String network, final ChainSettings settings,
        final RestClient exchange) {
        this(network, settings, settings.isEvm() ? folder.words() : folder.nodePassphrase(network, settings),
            folder.records(network), exchange);
    }

    /** @param secret the recovery phrase for an EVM chain, and the passphrase of the node's wallet for a Bitcoin chain */
    public NetworkAgent(
        final String network, final ChainSettings settings, final String secret, final Path file, final RestClient client) {
        records = new Records(new Sql(file), settings.confirmations());
        chain = settings.isEvm() ? new EvmChain(settings, records, secret) : new BitcoinChain(settings, records.holdings(),
            secret);
        exchange = new Custodian(client, network);
        announcer = new Announcer(settings, exchange);
        listing = new Listing(settings, records, chain, announcer, findings);
        addresses = new AddressPool(records, chain, exchange);
        scanner = new Scanner(settings, records, chain, findings);
        deposits = new Deposits(settings, records, chain, exchange, findings);
        attribution = new Attribution(settings, records, chain, exchange);
        settlement = new Settlement(records, chain, exchange, scanner, attribution, findings);
        statements = new Statements(settings, records, chain, exchange, findings);
        audit = new Audit(settings, records, chain, scanner, statements, findings);
        broadcaster = new Broadcaster(settings, records, chain, exchange, findings);
        payer = new Payer(settings, records, chain, exchange, broadcaster, findings);
        treasury = new Treasury(settings, records, chain, broadcaster, findings);
    }

    /** Follows the chain, credits deposits, reconciles and pays. Whatever fails closes the network until a round succeeds. */
    public Round round() {
        final List<String> problems = new ArrayList<>();
        List<String> open = List.of();
        findings.begin(List.of());
        isCatchingUp = false;
        try {
            open = work();
        } catch (final RuntimeException failure) {
            problems.add(describe(failure));
            signingProvedNs = null;
        }
        problems.addAll(findings.warnings());
        final Round round =
            new Round(problems, isCatchingUp, records.holdings().tip(), statements.differences(), findings.waits());
        try {
            announcer.open(listing.listed(), open);
            announcer.report(round);
            return round;
        } catch (final Problem unheard) {
            return new Round(Stream.concat(problems.stream(), Stream.of(unheard.getMessage())).distinct().toList(), false,
                round.height(), round.differences(), round.waits());
        }
    }

    /** Returns the assets that are open. */
    private List<String> work() {
        final Work work = exchange.work();
        findings.begin(work.withdrawals().keySet());
        records.sql().whenChanged("restore", work.restoreId(), () -> {
            deposits.repeatAll();
            announcer.forget();
            listing.usable().forEach(statements::hurry);
        });
        announcer.begin();
        isCatchingUp = !readChain(work);
        if (isCatchingUp) {
            return List.of();
        }
        if (work.instructions().isPaused()) {
            work.withdrawals().keySet().forEach(id -> findings.waits(id, WaitReason.PAUSED));
            return List.of();
        }
        final List<String> usable = listing.usable();
        reconcile(work, usable);
        final List<String> payable = usable.stream().filter(statements::isCovered).toList();
        broadcaster.sendAll(work, listing.listed());
        final List<Withdrawal> unfunded = payer.pay(work, payable);
        treasury.move(work, payable, unfunded);
        return payable;
    }

    /** Returns whether the records have reached the node's newest block. */
    private boolean readChain(final Work work) {
        final long height = chain.height();
        records.holdings().limitFinality(chain.finalizedHeight());
        listing.check();
        addresses.refresh();
        if (signingProvedNs == null || System.nanoTime() - signingProvedNs > PROOF_LIFE.toNanos()) {
            chain.proveSigning();
            signingProvedNs = System.nanoTime();
        }
        if (!isTracingProved) {
            chain.proveTracing(height);
            isTracingProved = true;
        }
        scanner.obey(work.instructions());
        scanner.rescan(listing.listed());
        scanner.retrace();
        return scanner.follow(height);
    }

    /** Brings the exchange up to the chain. It fails if coins have come or gone in a way that only an operator can explain. */
    private void reconcile(final Work work, final List<String> assets) {
        final Optional<String> reversal = deposits.reportMissing(assets);
        if (reversal.isEmpty()) {
            deposits.reportMined(assets);
        }
        final List<Transfer> unexplained = new ArrayList<>(attribution.match(work.withdrawals().values()));
        unexplained.removeIf(it -> !assets.contains(it.asset()));
        settlement.settle(work, assets);
        audit.step(assets);
        for (final String asset : assets) {
            final List<Transfer> own = unexplained.stream().filter(it -> it.asset().equals(asset)).toList();
            final Optional<BigDecimal> difference = statements.sendIfDue(asset, !own.isEmpty());
            if (!own.isEmpty() && difference.isPresent() && attribution.adoptFromLedger(own, difference.get())) {
                unexplained.removeAll(own);
                statements.hurry(asset);
                statements.sendIfDue(asset, true);
            }
        }
        statements.warnOfMissingCoins(assets);
        if (reversal.isPresent()) {
            throw new Problem(reversal.get());
        }
        if (!unexplained.isEmpty()) {
            throw new Problem("the transaction " + unexplained.getFirst().transactionId() + " has paid " +
                unexplained.getFirst().address() +
                ", and no withdrawal has it: settle its withdrawal with this transaction_id, " +
                "or add it to \"accepted\"");
        }
    }

    /** A response of a node that is not as specified, or a full disk, is a problem like the others. */
    private String describe(final RuntimeException failure) {
        if (failure instanceof Problem) {
            return failure.getMessage();
        }
        if (!failure.toString().equals(lastDefect)) {
            LOGGER.error("a round has failed", failure);
        }
        lastDefect = failure.toString();
        return lastDefect;
    }

    @Override
    public void close() {
        records.close();
    }
}
