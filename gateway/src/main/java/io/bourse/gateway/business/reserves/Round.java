package io.bourse.gateway.business.reserves;

import org.apache.commons.codec.digest.DigestUtils;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the exchange owes its users at one event. Sums are in minor units, as texts because they exceed 53 bits. */
public record Round(long eventSequence, long timestamp, String root, List<Tree> trees) {
    /** The tree of an asset. */
    public record Tree(String asset, int decimals, String units, String hash) {
    }

    /** A node, or a leaf. */
    public record Node(String units, String hash) {
        /** The partner of a node that has none. */
        static final Node EMPTY = new Node("0", "0".repeat(64));

        static Node leaf(
            final long eventSequence, final UUID userId, final String asset, final int part, final long units,
            final String salt) {
            return new Node(Long.toString(units), digest("leaf", eventSequence, userId, asset, part, units, salt));
        }

        /** The hash has both sums; with only theirs, two users could be shown different children. */
        static Node parent(final Node left, final Node right) {
            return new Node(Long.toString(Math.addExact(Long.parseLong(left.units), Long.parseLong(right.units))),
                digest("node", left.hash, left.units, right.hash, right.units));
        }
    }

    /** A part of a user's balance, with the siblings on its way to the root. The bits of the position give their sides. */
    public record Leaf(String asset, String units, String salt, int position, List<Node> siblings) {
    }

    static Round of(final long eventSequence, final long timestamp, final List<Tree> trees) {
        return new Round(eventSequence, timestamp, digest(Stream.concat(Stream.of("round", eventSequence, timestamp),
            trees.stream().flatMap(it -> Stream.of(it.asset, it.decimals, it.units, it.hash))).toArray()), trees);
    }

    private static String digest(final Object... parts) {
        return DigestUtils.sha256Hex(Stream.of(parts).map(String::valueOf).collect(Collectors.joining(" ")));
    }
}
