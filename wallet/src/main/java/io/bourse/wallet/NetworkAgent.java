package io.bourse.wallet;

import io.bourse.client.rest.RestClient;
import io.bourse.wallet.chain.BitcoinChain;
import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.EvmChain;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payments;
import io.bourse.wallet.store.Sql;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The wallet of one network. It works in rounds, and can be stopped at any point of one. Not thread-safe. */
public final class NetworkAgent implements AutoCloseable {
    private static final int BLOCKS_PER_ROUND = 500;

    private final Link link;
    private final AddressPool addresses;
    private final Deposits deposits;
    private final Matching matching;
    private final Payer payer;
    private final Statements statements;
    private final Map<String, BigDecimal> differences = new HashMap<>();
    /** What the exchange was told; null if it has to be told. */
    private Boolean isOpen;
    private long nextStatementMs;

    /**
     * The result of a round.
     *
     * @param problems     for the operator; empty if all is well
     * @param isCatchingUp whether the node has more blocks
     * @param differences  of the newest statements, by asset
     */
    public record Round(List<String> problems, boolean isCatchingUp, long height, Map<String, BigDecimal> differences) {
    }

    /** @param exchange signs with a key of the scope CUSTODY */
    public NetworkAgent(final WalletFolder folder, final String network, final ChainSettings settings,
        final RestClient exchange) {
        final String words = settings.isEvm() ? folder.words() : null;
        final Sql sql = new Sql(folder.records(network));
        final Holdings holdings = new Holdings(sql, settings.confirmations(), settings.firstBlock());
        final Payments payments = new Payments(sql);
        final Chain chain = settings.isEvm() ? new EvmChain(settings, holdings, payments, words)
            : new BitcoinChain(settings, holdings, folder.passphrase());
        link = new Link(network, settings, sql, holdings, payments, chain, new Custodian(exchange, network),
            new LinkedHashSet<>());
        addresses = new AddressPool(link);
        deposits = new Deposits(link);
        matching = new Matching(link);
        payer = new Payer(link);
        statements = new Statements(link);
    }

    /** Follows the chain, reports deposits, pays, and sends statements when they are due. */
    public Round round() {
        link.warnings().clear();
        final List<String> problems = new ArrayList<>();
        boolean isCatchingUp = false;
        try {
            isCatchingUp = !work();
            announce(!isCatchingUp);
        } catch (final Problem problem) {
            problems.add(problem.getMessage());
            try {
                announce(false);
            } catch (final Problem unheard) {
                isOpen = null;
            }
        }
        problems.addAll(link.warnings());
        return new Round(problems, isCatchingUp, link.holdings().tip(), Map.copyOf(differences));
    }

    private boolean work() {
        requireSameChain();
        final long height = link.chain().height();
        final Custodian.Work work = link.exchange().work();
        link.sql().whenChanged("restore", work.restoreId(), () -> {
            deposits.repeatAll();
            isOpen = null;
        });
        if (isOpen == null) {
            announce(false);
        }
        addresses.refresh();
        if (!scan(height)) {
            return false;
        }
        try {
            matching.match(work.withdrawals().values());
            deposits.report();
            payer.pay(work);
        } catch (final Problem problem) {
            // Without an answer the records may lack a credit or a settlement that the ledger has.
            if (!(problem instanceof Problem.Unanswered)) {
                state();
            }
            throw problem;
        }
        state();
        return true;
    }

    /** Blocks are scanned again for a new asset, but the records cannot serve another chain or contract. */
    private void requireSameChain() {
        final ChainSettings settings = link.settings();
        final Map<String, String> facts = new TreeMap<>(Map.of("chain", settings.kind() + " " + settings.chain()));
        settings.assets().forEach((symbol, coin) ->
            facts.put("asset " + symbol, Objects.toString(coin.contract(), "no contract").toLowerCase(Locale.ROOT)));
        link.sql().visit(row -> Map.entry(row.getString(1), row.getString(2)), known -> {
            if (!known.getValue().equals(facts.get(known.getKey()))) {
                throw new Problem(
                    "the records have the " + known.getKey() + " with " + known.getValue() + ", chains.json has not");
            }
        }, "select name, value from marks where name = 'chain' or name like 'asset %'");
        facts.put("scan", settings.firstBlock() + " " + settings.traces());
        facts.forEach((name, value) -> link.sql().whenChanged(name, value, () -> link.holdings().rollBackTo(-1)));
    }

    /** Goes back to the newest block that the node still has, and then forward. Returns whether it has reached the height. */
    private boolean scan(final long height) {
        final Holdings holdings = link.holdings();
        final long firstBlock = link.settings().firstBlock();
        final long tip = holdings.tip();
        long common = Math.min(tip, height);
        while (common >= firstBlock && !link.chain().hash(common).equals(holdings.hash(common))) {
            if (holdings.hash(common) == null) {
                throw new Problem("the node has none of the last " + Holdings.BLOCKS_KEPT + " blocks of the records");
            }
            common--;
        }
        if (common == height && height < tip || height < firstBlock) {
            throw new Problem("the node is behind: it is at block " + height + ", the wallet at " + Math.max(tip, firstBlock));
        }
        if (common < tip) {
            holdings.rollBackTo(common);
        }
        for (long next = common + 1; next <= Math.min(height, common + BLOCKS_PER_ROUND); next++) {
            final Block block = link.chain().block(next);
            if (next > firstBlock && !block.parent().equals(holdings.hash(next - 1))) {
                return false;
            }
            holdings.add(block);
        }
        return holdings.tip() == height;
    }

    private void state() {
        if (System.currentTimeMillis() >= nextStatementMs) {
            boolean isWhole = true;
            for (final String asset : link.settings().assets().keySet()) {
                final Optional<BigDecimal> difference = statements.send(asset);
                difference.ifPresent(each -> differences.put(asset, each));
                isWhole &= difference.isPresent();
            }
            nextStatementMs =
                isWhole ? System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(link.settings().statementSeconds()) : 0;
        }
    }

    private void announce(final boolean open) {
        if (isOpen == null || isOpen != open) {
            isOpen = null;
            link.exchange().announce(link.settings(), open);
            isOpen = open;
        }
    }

    @Override
    public void close() {
        link.sql().close();
    }
}
