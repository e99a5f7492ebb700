package io.bourse.node.election;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.FragmentHandler;
import io.bourse.config.ClusterEndpoints;
import io.bourse.schema.members.Activity;
import io.bourse.schema.members.MemberStatusDecoder;
import io.bourse.schema.members.MemberStatusEncoder;
import io.bourse.schema.members.MessageHeaderDecoder;
import io.bourse.schema.members.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Exchanges the {@link MemberStatus} with the other members, on a second stream of their consensus ports. */
final class Peers {
    private static final int STREAM_ID = 130;
    private static final int FRAGMENT_LIMIT = 16;
    private static final int MESSAGE_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + MemberStatusEncoder.BLOCK_LENGTH;
    /** A member that has been silent for this long is absent. */
    private static final long SILENCE_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final long RESOLVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_LENGTH]);
    private final MemberStatusEncoder encoder =
        new MemberStatusEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MemberStatusDecoder decoder = new MemberStatusDecoder();
    private final FragmentHandler onMessage = (buffer, offset, length, _) -> onMessage(buffer, offset, length);
    private final Aeron aeron;
    private final Subscription subscription;
    private final Peer[] peers;
    private long nowNs;
    private MemberStatus resignation;

    private final class Peer {
        private final int memberId;
        private final String channel;
        private ExclusivePublication publication;
        private long resolveNs = System.nanoTime();
        private boolean isUninformed;
        private MemberStatus status;
        private long heardNs;
        private long presentSinceNs;

        private Peer(final int memberId, final ClusterEndpoints endpoints) {
            this.memberId = memberId;
            channel = endpoints.consensusChannel(memberId) + "|term-length=64k";
        }

        private boolean isHeardSince(final long timeNs) {
            return status != null && heardNs - timeNs > 0;
        }

        private void inform() {
            if (publication != null) {
                isUninformed = publication.offer(message) < 0;
            } else if (nowNs - resolveNs >= 0) {
                resolve();
            }
        }

        private void resolve() {
            try {
                publication = aeron.addExclusivePublication(channel, STREAM_ID);
            } catch (final RegistrationException unknownHost) {
                resolveNs = nowNs + RESOLVE_INTERVAL_NS;
            }
        }
    }

    /** The streams end with the Aeron client. */
    Peers(final Aeron aeron, final ClusterEndpoints endpoints, final int ownId) {
        this.aeron = aeron;
        subscription = aeron.addSubscription(endpoints.consensusChannel(ownId), STREAM_ID);
        peers = IntStream.range(0, endpoints.memberCount()).filter(id -> id != ownId).mapToObj(id -> new Peer(id, endpoints))
            .toArray(Peer[]::new);
    }

    /** Number of members, including this one. */
    int memberCount() {
        return peers.length + 1;
    }

    boolean isMajority(final long count) {
        return count > memberCount() / 2;
    }

    /** Reads what has arrived, and sends the own status to those that lack it. */
    void poll(final long timeNs) {
        nowNs = timeNs;
        subscription.poll(onMessage, FRAGMENT_LIMIT);
        for (final Peer peer : peers) {
            if (peer.isUninformed) {
                peer.inform();
            }
        }
    }

    /** Replaces the own status, which the next {@link #poll} sends. */
    void publish(final MemberStatus status) {
        encoder.leadershipTermId(status.leadershipTermId()).commitPosition(status.commitPosition()).memberId(status.memberId())
            .applicationVersion(status.applicationVersion()).successorId(status.successorId()).activity(status.activity())
            .leaving((short) (status.isLeaving() ? 1 : 0));
        for (final Peer peer : peers) {
            peer.isUninformed = true;
        }
    }

    /** The newest status of each other member that is present, beginning with the one that has been present longest. */
    List<MemberStatus> present() {
        return heardSince(nowNs - SILENCE_NS_MAX);
    }

    /** The newest status of each other member that has sent one after this time. */
    List<MemberStatus> heardSince(final long timeNs) {
        return Stream.of(peers).filter(peer -> peer.isHeardSince(timeNs))
            .sorted(Comparator.comparingLong(peer -> peer.presentSinceNs - nowNs)).map(peer -> peer.status).toList();
    }

    /** The member to which another one hands over, or {@link MemberStatus#NOBODY}. */
    int successorId() {
        for (final Peer peer : peers) {
            if (peer.isHeardSince(nowNs - SILENCE_NS_MAX) && peer.status.successorId() != MemberStatus.NOBODY) {
                return peer.status.successorId();
            }
        }
        return MemberStatus.NOBODY;
    }

    /** The status with which a leader has resigned in a handover since the last call; otherwise null. */
    MemberStatus takeResignation() {
        final MemberStatus taken = resignation;
        resignation = null;
        return taken;
    }

    private void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MESSAGE_LENGTH) {
            return;
        }
        header.wrap(buffer, offset);
        if (header.templateId() != MemberStatusDecoder.TEMPLATE_ID) {
            return;
        }
        decoder.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        for (final Peer peer : peers) {
            if (peer.memberId == decoder.memberId()) {
                peer.presentSinceNs = peer.isHeardSince(nowNs - SILENCE_NS_MAX) ? peer.presentSinceNs : nowNs;
                final boolean hasLed = peer.status != null && peer.status.activity() == Activity.LEADING;
                peer.status = new MemberStatus(peer.memberId, decoder.applicationVersion(), decoder.leadershipTermId(),
                    decoder.commitPosition(), decoder.activity(), decoder.successorId(), decoder.leaving() != 0);
                peer.heardNs = nowNs;
                if (hasLed && decoder.activity() == Activity.ELECTING && decoder.successorId() != MemberStatus.NOBODY) {
                    resignation = peer.status;
                }
            }
        }
    }
}
