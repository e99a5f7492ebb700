package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.wallet.NetworkAgent;
import io.bourse.wallet.NetworkAgent.Round;
import io.bourse.wallet.WalletFolder;
import io.bourse.wallet.store.Sql;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The wallet of a network of its own, whose rounds the test starts. It needs three confirmations. */
final class TestWallet implements AutoCloseable {
    private static final int BLOCKS_MAX = 40;

    private final WalletRig rig;
    private final String name;
    private final ObjectNode settings;
    private final Runnable miner;
    private final Path path;
    private final WalletFolder folder;
    private final AtomicLong steps = new AtomicLong();
    private final FaultyProxy node;
    private final FaultyProxy exchange;
    private NetworkAgent agent;

    /** Lists the assets of the settings that are missing, with 8 decimals. The miner makes one block. */
    TestWallet(final WalletRig rig, final String name, final String json, final Runnable miner) throws IOException {
        this.rig = rig;
        this.name = name;
        this.miner = miner;
        settings = (ObjectNode) RestClient.JSON.readTree(json);
        final List<String> listed = rig.operator().get("/api/v1/assets").ok().json().findValuesAsString("symbol");
        settings.get("assets").propertyStream().map(Map.Entry::getKey).filter(asset -> !listed.contains(asset))
            .forEach(asset -> rig.exchange().operators().listWithoutApprovals(asset, 8));
        final URI url = URI.create(settings.get("url").asString());
        node = new FaultyProxy(url, steps);
        exchange = new FaultyProxy(URI.create(rig.exchange().url()), steps);
        settings.put("url", node.url() + url.getPath()).put("confirmations", 3).put("statement_seconds", 0)
            .put("replace_after_blocks", 2);
        path = rig.folder().resolve(name);
        folder = new WalletFolder(path, rig.passphraseFile());
        folder.createKeys();
        restart();
    }

    /** Changes need a {@link #restart}. */
    ObjectNode settings() {
        return settings;
    }

    WalletFolder folder() {
        return folder;
    }

    FaultyProxy node() {
        return node;
    }

    FaultyProxy exchange() {
        return exchange;
    }

    /** The nonces or coins of the stored payments for withdrawals. */
    List<String> slots() throws IOException {
        stop();
        final List<String> slots = new ArrayList<>();
        try (Sql records = new Sql(path.resolve(name + ".sqlite"))) {
            records.visit(row -> row.getString(1), slots::add, "select slot from payments where withdrawal_id is not null");
        }
        restart();
        return slots;
    }

    void restart() throws IOException {
        stop();
        steps.set(Long.MAX_VALUE);
        RestClient.JSON.writeValue(path.resolve(WalletFolder.CHAINS).toFile(), Map.of(name, settings));
        agent = new NetworkAgent(folder, name, folder.chains().get(name), rig.custodian().at(exchange.url()));
    }

    /** Starts a round of which only so many requests and answers arrive, and restarts. Returns whether it was cut short. */
    boolean killAfter(final long stepCount) throws IOException {
        steps.set(stepCount);
        agent.round();
        final boolean isCut = steps.get() < 0;
        restart();
        return isCut;
    }

    byte[] copyRecords() throws IOException {
        stop();
        final byte[] copy = Files.readAllBytes(path.resolve(name + ".sqlite"));
        restart();
        return copy;
    }

    /** @param copy empty to lose them */
    void restoreRecords(final byte[] copy) throws IOException {
        stop();
        Files.write(path.resolve(name + ".sqlite"), copy);
        restart();
    }

    Round round() {
        return agent.round();
    }

    /** A round without problems. */
    void work() {
        assertEquals(List.of(), round().problems());
    }

    /** Makes blocks, each followed by a round without problems. */
    void blocks(final int count) {
        for (int i = 0; i < count; i++) {
            miner.run();
            work();
        }
    }

    /** Makes blocks and rounds, whatever their problems are. */
    void until(final String what, final BooleanSupplier condition) {
        List<String> problems = List.of();
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertTrue(i < BLOCKS_MAX, "waited in vain for " + what + "; problems: " + problems);
            miner.run();
            problems = round().problems();
        }
    }

    void assertProblem(final String part) {
        final List<String> problems = round().problems();
        assertTrue(problems.stream().anyMatch(each -> each.contains(part)), problems::toString);
    }

    /** The invariant of docs/operate/wallet.md, for each asset. */
    void assertBooksAgree() {
        final Round round = round();
        assertEquals(List.of(), round.problems());
        assertEquals(settings.get("assets").size(), round.differences().size());
        assertTrue(round.differences().values().stream().allMatch(each -> each.signum() == 0),
            () -> rig.operator().get("/api/v1/admin/wallet-statements").body());
    }

    String hot() {
        return rig.custodian().get("/api/v1/admin/networks/" + name + "/addresses").ok().json().at("/0/address").asString();
    }

    boolean isOpen() {
        return rig.operator().get("/api/v1/networks").ok().json().valueStream()
            .filter(it -> it.get("network").asString().equals(name)).allMatch(it -> it.get("is_open").asBoolean());
    }

    private void stop() {
        if (agent != null) {
            agent.close();
            agent = null;
        }
    }

    @Override
    public void close() {
        stop();
        node.close();
        exchange.close();
    }
}
