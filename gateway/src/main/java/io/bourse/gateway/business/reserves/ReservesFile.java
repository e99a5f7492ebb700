package io.bourse.gateway.business.reserves;

import io.bourse.gateway.business.reserves.Round.Leaf;
import io.bourse.gateway.business.reserves.Round.Node;
import io.bourse.gateway.transport.request.Json;
import tools.jackson.core.JacksonException;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads the file of a round, only the parts that it needs. For each asset the file has the owners by account id, and then the
 * nodes level by level from the leaves. At its end are the {@link Contents} as JSON, and their offset.
 */
public final class ReservesFile implements AutoCloseable {
    /** Number of leaves into which a balance is split, so that a sibling shows nobody's balance. */
    static final int PARTS = 2;
    static final int SALT_LENGTH = 16;
    static final int HASH_LENGTH = 32;
    /** The account id, and for each part its position and salt. */
    static final int OWNER_LENGTH = Long.BYTES + PARTS * (Integer.BYTES + SALT_LENGTH);
    static final int NODE_LENGTH = Long.BYTES + HASH_LENGTH;

    private static final int CONTENTS_LENGTH_MAX = 4 << 20;

    private final RandomAccessFile file;
    private final Contents contents;

    /** Where an asset begins. */
    record Section(long offset, int ownerCount) {
    }

    /** The sections have the order of the trees. */
    record Contents(Round round, List<Section> sections) {
    }

    /** @throws IOException also if it is no such file */
    public ReservesFile(final Path path) throws IOException {
        file = new RandomAccessFile(path.toFile(), "r");
        try {
            final long end = file.length() - Long.BYTES;
            final long offset = read(end, Long.BYTES).getLong();
            if (offset < 0 || offset >= end || end - offset > CONTENTS_LENGTH_MAX) {
                throw new IOException("it is cut short");
            }
            contents = Json.convert(
                Json.tree(new String(read(offset, (int) (end - offset)).array(), StandardCharsets.UTF_8)), Contents.class);
        } catch (final IOException | JacksonException damaged) {
            file.close();
            throw new IOException(path + " is no whole file of bourse reserves", damaged);
        }
    }

    public Round round() {
        return contents.round();
    }

    /** The leaves of an account, by asset and part. */
    public List<Leaf> leaves(final long accountId) throws IOException {
        final List<Leaf> leaves = new ArrayList<>();
        for (int i = 0; i < contents.sections().size(); i++) {
            final Section section = contents.sections().get(i);
            final ByteBuffer owner = owner(section, accountId);
            while (owner != null && owner.hasRemaining()) {
                leaves.add(leaf(round().trees().get(i).asset(), section, owner.getInt(), hex(owner, SALT_LENGTH)));
            }
        }
        return leaves;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Its entry after the id; null if there is none. */
    private ByteBuffer owner(final Section section, final long accountId) throws IOException {
        int low = 0;
        int high = section.ownerCount() - 1;
        while (low <= high) {
            final int middle = low + high >>> 1;
            final ByteBuffer entry = read(section.offset() + (long) middle * OWNER_LENGTH, OWNER_LENGTH);
            final long found = entry.getLong();
            if (found == accountId) {
                return entry;
            } else if (found < accountId) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return null;
    }

    private Leaf leaf(final String asset, final Section section, final int position, final String salt) throws IOException {
        long level = section.offset() + (long) section.ownerCount() * OWNER_LENGTH;
        final String units = node(level, position).units();
        final List<Node> siblings = new ArrayList<>();
        for (int count = section.ownerCount() * PARTS; count > 1; count = (count + 1) / 2) {
            final int sibling = position >> siblings.size() ^ 1;
            siblings.add(sibling < count ? node(level, sibling) : Node.EMPTY);
            level += (long) count * NODE_LENGTH;
        }
        return new Leaf(asset, units, salt, position, siblings);
    }

    private Node node(final long level, final int index) throws IOException {
        return node(read(level + (long) index * NODE_LENGTH, NODE_LENGTH));
    }

    /** Reads the next node. */
    static Node node(final ByteBuffer bytes) {
        return new Node(Long.toString(bytes.getLong()), hex(bytes, HASH_LENGTH));
    }

    private static String hex(final ByteBuffer from, final int length) {
        final byte[] bytes = new byte[length];
        from.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private ByteBuffer read(final long offset, final int length) throws IOException {
        final byte[] bytes = new byte[length];
        file.seek(offset);
        file.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
