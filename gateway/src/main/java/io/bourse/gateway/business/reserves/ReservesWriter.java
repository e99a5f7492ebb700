package io.bourse.gateway.business.reserves;

import io.bourse.gateway.business.reserves.Round.Node;
import io.bourse.gateway.transport.request.Json;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.business.reserves.ReservesFile.NODE_LENGTH;
import static io.bourse.gateway.business.reserves.ReservesFile.OWNER_LENGTH;
import static io.bourse.gateway.business.reserves.ReservesFile.PARTS;
import static io.bourse.gateway.business.reserves.ReservesFile.SALT_LENGTH;

/** Writes a {@link ReservesFile}, one asset after the other. */
public final class ReservesWriter {
    private final SecureRandom random = new SecureRandom();
    private final List<Round.Tree> trees = new ArrayList<>();
    private final List<ReservesFile.Section> sections = new ArrayList<>();
    private final FileChannel file;
    private final long eventSequence;

    /** What an account has of an asset, in minor units; above 0. */
    public record Balance(long accountId, UUID userId, long units) {
    }

    /** @param file is empty */
    public ReservesWriter(final FileChannel file, final long eventSequence) {
        this.file = file;
        this.eventSequence = eventSequence;
    }

    /** @param balances by rising account id */
    public void add(final String asset, final int decimals, final List<Balance> balances) throws IOException {
        final int[] positions = shuffled(balances.size() * PARTS);
        final ByteBuffer owners = ByteBuffer.allocate(balances.size() * OWNER_LENGTH);
        ByteBuffer level = ByteBuffer.allocate(positions.length * NODE_LENGTH);
        int next = 0;
        for (final Balance balance : balances) {
            owners.putLong(balance.accountId());
            long left = balance.units();
            for (int part = 0; part < PARTS; part++) {
                final long units = part == PARTS - 1 ? left : random.nextLong(left + 1);
                final byte[] salt = new byte[SALT_LENGTH];
                random.nextBytes(salt);
                owners.putInt(positions[next]).put(salt);
                put(level.position(positions[next++] * NODE_LENGTH),
                    Node.leaf(eventSequence, balance.userId(), asset, part, units, HexFormat.of().formatHex(salt)));
                left -= units;
            }
        }
        sections.add(new ReservesFile.Section(file.position(), balances.size()));
        write(owners);
        while (level.capacity() > NODE_LENGTH) {
            write(level);
            level = parents(level.clear());
        }
        final Node root = balances.isEmpty() ? Node.EMPTY : ReservesFile.node(level.clear());
        trees.add(new Round.Tree(asset, decimals, root.units(), root.hash()));
    }

    /** Ends the file and makes it durable. */
    public Round finish(final long timestampMs) throws IOException {
        final Round round = Round.of(eventSequence, timestampMs, trees);
        final byte[] contents = Json.bytes(new ReservesFile.Contents(round, sections));
        write(ByteBuffer.allocate(contents.length + Long.BYTES).put(contents).putLong(file.position()));
        file.force(true);
        return round;
    }

    private int[] shuffled(final int count) {
        final int[] positions = new int[count];
        for (int i = 0; i < count; i++) {
            final int other = random.nextInt(i + 1);
            positions[i] = positions[other];
            positions[other] = i;
        }
        return positions;
    }

    private static ByteBuffer parents(final ByteBuffer level) {
        final ByteBuffer parents = ByteBuffer.allocate((level.capacity() / NODE_LENGTH + 1) / 2 * NODE_LENGTH);
        while (level.hasRemaining()) {
            put(parents, Node.parent(ReservesFile.node(level), level.hasRemaining() ? ReservesFile.node(level) : Node.EMPTY));
        }
        return parents;
    }

    private static void put(final ByteBuffer to, final Node node) {
        to.putLong(Long.parseLong(node.units())).put(HexFormat.of().parseHex(node.hash()));
    }

    private void write(final ByteBuffer whole) throws IOException {
        whole.clear();
        while (whole.hasRemaining()) {
            file.write(whole);
        }
    }
}
