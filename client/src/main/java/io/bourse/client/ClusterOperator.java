package io.bourse.client;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.Header;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.media.EgressStreams;
import io.bourse.schema.AccountsCommandEncoder;
import io.bourse.schema.AccountsReplyDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.QueryAccountsEncoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.IntStream;

/**
 * Operator requests to the members, from any host in their network, with an {@code admin-N} key. Every request is answered or
 * fails within seconds. Used by one thread.
 */
public final class ClusterOperator implements AutoCloseable {
    /**
     * The response of a member.
     *
     * @param memberId      id of the member
     * @param eventPosition end position of its recorded events, in bytes; -1 if it did not answer
     * @param failure       the reason why it did not answer; empty if it did
     */
    public record MemberResponse(int memberId, long eventPosition, String failure) {
        /** Whether the member answered. */
        public boolean isWell() {
            return failure.isEmpty();
        }
    }

    /** The leader and its leadership term, which increases with every election. */
    public record Leader(int memberId, long leadershipTermId) {
    }

    private static final long MESSAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    /** Nothing keeps the session alive between requests, and the leader ends it after 20 s of silence. */
    private static final long SESSION_IDLE_MAX_NS = TimeUnit.SECONDS.toNanos(5);
    /** The leader drops replies that do not fit into the buffer of the session. */
    private static final int UNANSWERED_MAX = 64;
    private static final long REQUEST_ID = 1;

    private final AeronConnection connection;
    private final ClusterEndpoints endpoints;
    private final PrincipalKey key;
    private final ExpandableArrayBuffer request = new ExpandableArrayBuffer();
    private final Responses accountsResponses = new Responses();
    private AeronCluster accountsSession;
    private long answeredNs;

    private ClusterOperator(final AeronConnection connection, final ClusterEndpoints endpoints, final PrincipalKey key) {
        this.connection = connection;
        this.endpoints = endpoints;
        this.key = key;
    }

    /** Creates the connection to Aeron. Sends nothing to the members yet. */
    public static ClusterOperator connect(final ClusterEndpoints endpoints, final PrincipalKey key) {
        return new ClusterOperator(AeronConnection.connect(null, endpoints), endpoints, key);
    }

    /** Queries the end position of the recorded events of all members in parallel. */
    public List<MemberResponse> members() {
        return members(connection, endpoints, key);
    }

    /** Like {@link #members()}, with the connection and key of any process that may read events, on any thread. */
    public static List<MemberResponse> members(
        final AeronConnection connection, final ClusterEndpoints endpoints, final PrincipalKey key) {
        return members(new AeronTransport(connection, endpoints, key));
    }

    /** The same through any transport. */
    public static List<MemberResponse> members(final MemberEvents.Source members) {
        final List<MemberEvents> asked =
            IntStream.range(0, members.memberCount()).mapToObj(id -> members.events(id, MemberEvents.NONE)).toList();
        try {
            final boolean isAnswered = await(() -> {
                asked.forEach(member -> member.poll(System.nanoTime()));
                return asked.stream().allMatch(ClusterOperator::isDone);
            });
            return IntStream.range(0, asked.size()).mapToObj(id -> answer(id, asked.get(id), isAnswered)).toList();
        } finally {
            CloseHelper.quietCloseAll(asked);
        }
    }

    /** Returns the leader; empty if there is none or if it cannot be reached from here. */
    public Optional<Leader> leader() {
        try (AeronCluster session = open(new Responses())) {
            return Optional.of(new Leader(session.leaderMemberId(), session.leadershipTermId()));
        } catch (final AeronException nobodyLeads) {
            return Optional.empty();
        }
    }

    /**
     * Requests a snapshot of all members. The leader writes the request into the log.
     *
     * @throws IllegalStateException if the snapshot was not started; the message contains the reason
     */
    public void snapshot() {
        final Responses responses = new Responses();
        try (AeronCluster session = open(responses)) {
            final boolean isAnswered = await(() -> session.sendAdminRequestToTakeASnapshot(REQUEST_ID)) && await(() -> {
                session.pollEgress();
                return responses.code != null;
            });
            if (!isAnswered || responses.code != AdminResponseCode.OK) {
                throw new IllegalStateException("no snapshot: " + (isAnswered ? responses.code + " " + responses.message :
                    "the leader does not respond"));
            }
        } catch (final AeronException nobodyLeads) {
            throw new IllegalStateException("no snapshot, since no leader responds: " + nobodyLeads.getMessage(), nobodyLeads);
        }
    }

    /**
     * Queries users or custody; the module {@code accounts} encodes it.
     *
     * @throws IllegalStateException if no leader answers
     */
    public AccountsReply queryAccounts(final byte[] find) {
        return queryAccounts(List.of(find)).getFirst();
    }

    /** The same for several queries, which do not wait for each other. */
    public List<AccountsReply> queryAccounts(final List<byte[]> finds) {
        return ask(finds, (find, correlationId) -> {
            final var query = new QueryAccountsEncoder().wrapAndApplyHeader(request, 0, new MessageHeaderEncoder());
            query.header().correlationId(correlationId);
            return query.putFind(find, 0, find.length).limit();
        });
    }

    /**
     * Changes users or custody. The command is sent once.
     *
     * @throws IllegalStateException if no leader answers; the command may have been executed
     */
    public AccountsReply changeAccounts(final byte[] command) {
        return changeAccounts(List.of(command)).getFirst();
    }

    /** The same for several commands, which are executed in their order and do not wait for each other. */
    public List<AccountsReply> changeAccounts(final List<byte[]> commands) {
        return ask(commands, (command, correlationId) -> {
            final var change = new AccountsCommandEncoder().wrapAndApplyHeader(request, 0, new MessageHeaderEncoder());
            change.header().correlationId(correlationId);
            return change.putCommand(command, 0, command.length).limit();
        });
    }

    @Override
    public void close() {
        closeAccountsSession();
        connection.close();
    }

    /** @param encoder writes a message with a correlation id into the request, and returns its length */
    private List<AccountsReply> ask(final List<byte[]> messages, final ToIntBiFunction<byte[], Long> encoder) {
        final List<AccountsReply> replies = new ArrayList<>();
        accountsResponses.replies = replies;
        final long firstId = accountsResponses.awaited;
        try {
            if (accountsSession == null || System.nanoTime() - answeredNs > SESSION_IDLE_MAX_NS) {
                closeAccountsSession();
                accountsSession = open(accountsResponses);
            }
            boolean isSent = true;
            for (int i = 0; i < messages.size() && isSent; i++) {
                final int length = encoder.applyAsInt(messages.get(i), firstId + i);
                final int sentCount = i;
                isSent = await(() -> hasReplies(sentCount - UNANSWERED_MAX) && accountsSession.offer(request, 0, length) > 0);
            }
            if (isSent && await(() -> hasReplies(messages.size()))) {
                answeredNs = System.nanoTime();
                return replies;
            }
        } catch (final AeronException nobodyLeads) {
            closeAccountsSession();
            throw new IllegalStateException("no leader responds: " + nobodyLeads.getMessage(), nobodyLeads);
        } finally {
            // A late reply to these messages must not be taken for one to the next.
            accountsResponses.awaited = firstId + messages.size();
        }
        closeAccountsSession();
        throw new IllegalStateException("the leader does not respond");
    }

    private void closeAccountsSession() {
        CloseHelper.quietClose(accountsSession);
        accountsSession = null;
    }

    private boolean hasReplies(final int count) {
        while (accountsSession.pollEgress() > 0) {
            Thread.onSpinWait();
        }
        return accountsResponses.replies.size() >= count;
    }

    private AeronCluster open(final EgressListener responses) {
        return AeronCluster.connect(new AeronCluster.Context()
            .aeron(connection.aeron())
            .ownsAeronClient(false)
            .ingressChannel("aeron:udp?term-length=64k")
            .ingressEndpoints(endpoints.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=" + ArchiveEvents.localEndpoint(endpoints.archiveControlChannel(0)))
            .egressStreamId(EgressStreams.newId())
            .egressListener(responses)
            .credentialsSupplier(new PrincipalCredentials(key))
            .messageTimeoutNs(MESSAGE_TIMEOUT_NS));
    }

    private static boolean isDone(final MemberEvents member) {
        return member.state() == MemberEvents.State.READY || member.state() == MemberEvents.State.FAILED;
    }

    private static MemberResponse answer(final int memberId, final MemberEvents member, final boolean isAnswered) {
        final boolean isWell = member.state() == MemberEvents.State.READY;
        final boolean isSilent = !isAnswered || member.failure().contains(TimeoutException.class.getSimpleName());
        return new MemberResponse(memberId, isWell ? member.endPosition() : -1,
            isWell ? "" : isSilent ? "no response" : member.failure());
    }

    private static boolean await(final BooleanSupplier condition) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy();
        final long deadlineNs = System.nanoTime() + RESPONSE_TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            idle.idle(0);
        }
        return true;
    }

    /** Receives the responses of the consensus module, and the replies about users and custody. */
    private static final class Responses implements EgressListener {
        private AdminResponseCode code;
        private String message = "";
        private long awaited = 1;
        private List<AccountsReply> replies;

        @Override
        public void onMessage(
            final long clusterSessionId, final long timestamp, final DirectBuffer buffer, final int offset,
            final int length, final Header header) {
            final AccountsReplyDecoder response =
                new AccountsReplyDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (response.correlationId() == awaited) {
                replies.add(AccountsReply.of(response));
                awaited++;
            }
        }

        @Override
        public void onAdminResponse(
            final long clusterSessionId, final long correlationId, final AdminRequestType requestType,
            final AdminResponseCode responseCode, final String text, final DirectBuffer payload,
            final int payloadOffset, final int payloadLength) {
            code = responseCode;
            message = text;
        }
    }
}
