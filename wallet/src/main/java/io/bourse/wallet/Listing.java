package io.bourse.wallet;

import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Records;
import io.bourse.wallet.store.Sql;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the settings against the chain, the exchange and the records, and stores only what has passed. A token that fails is
 * left out, and the others work.
 */
final class Listing {
    private final ChainSettings settings;
    private final Sql sql;
    private final Holdings holdings;
    private final Chain chain;
    private final Announcer announcer;
    private final Findings findings;
    private final Set<String> listed = new TreeSet<>();
    private boolean hasBegun;

    Listing(
        final ChainSettings settings, final Records records, final Chain chain, final Announcer announcer,
        final Findings findings) {
        this.settings = settings;
        this.chain = chain;
        this.announcer = announcer;
        this.findings = findings;
        sql = records.sql();
        holdings = records.holdings();
    }

    /** The assets whose transfers are read from new blocks. */
    Set<String> listed() {
        return listed;
    }

    /** The listed assets whose earlier blocks have all been read. Only these are credited, paid and reconciled. */
    List<String> usable() {
        final List<String> incomplete = sql.list(row -> row.getString(1), "select asset from rescans");
        return listed.stream().filter(asset -> !incomplete.contains(asset)).toList();
    }

    /** The node must have confirmed its chain. */
    void check() {
        if (!hasBegun) {
            sql.atomically(this::begin);
            hasBegun = true;
        }
        for (final String asset : settings.assets().keySet()) {
            try {
                list(asset);
            } catch (final Problem.Refused refused) {
                final String problem = asset + " is not listed: " + refused.getMessage();
                if (asset.equals(settings.ownCoin())) {
                    throw new Problem(problem);
                }
                findings.warn(problem);
            }
        }
        for (final String known : sql.list(row -> row.getString(1),
            "select substr(name, 7) from marks where name like 'asset %'")) {
            if (!listed.contains(known)) {
                sql.run("insert or ignore into rescans values (?, ?)", known, holdings.tip() + 1);
            }
        }
    }

    /** Records without any transfer begin anew with other settings. All others keep every block that they have read. */
    private void begin() {
        final String name = settings.kind() + " " + settings.chain();
        final boolean isChanged = !name.equals(sql.mark("chain")) || sql.mark("start", 0) != settings.firstBlock();
        final boolean isEmpty =
            sql.text("select 1 from transfers union all select 1 from deposits union all select 1 from payments limit 1") == null;
        if (isEmpty && isChanged) {
            holdings.rollBackTo(-1);
            sql.run("delete from rescans");
            sql.run("delete from marks where name != 'restore'");
            sql.setMark("chain", name);
            sql.setMark("start", settings.firstBlock());
        }
        if (!name.equals(sql.mark("chain"))) {
            throw new Problem("the records are of the chain " + sql.mark("chain") + ", and chains.json names another one");
        }
    }

    private void list(final String asset) {
        if (listed.contains(asset)) {
            return;
        }
        final String contract = Objects.toString(settings.assets().get(asset).contract(), "no contract").toLowerCase(Locale.ROOT);
        final String known = sql.mark("asset " + asset);
        if (!contract.equals(known) && sql.text("select 1 from transfers where asset = ? limit 1", asset) != null) {
            throw new Problem.Refused("", "the records have its transfers with " + known + ", and chains.json has " + contract);
        }
        chain.check(asset);
        announcer.introduce(asset);
        final long from = settings.firstBlock(asset);
        final boolean isRead = contract.equals(known) && sql.mark("from " + asset, Long.MAX_VALUE) <= from;
        if (!isRead) {
            sql.atomically(() -> {
                sql.setMark("asset " + asset, contract);
                sql.setMark("from " + asset, from);
                sql.run("replace into rescans values (?, ?)", asset, from);
            });
        }
        chain.watch(asset);
        listed.add(asset);
    }
}
