package io.bourse.node.consensus;

import io.aeron.FragmentAssembler;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.LangUtil;
import org.agrona.UnsafeApi;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.UnaryOperator;

/**
 * The private parts of Aeron's consensus module that the guard uses. No other class knows their names. Only the module's own
 * thread may call this, and the methods about an election only while there is one.
 */
final class ModuleInternals {
    private static final Field ADAPTER = field("ConsensusModuleAgent", "consensusAdapter");
    private static final Field ASSEMBLER = field("ConsensusAdapter", "fragmentAssembler");
    private static final Field MEMBERS = field("ConsensusModuleAgent", "activeMembers");
    private static final Field ELECTION = field("ConsensusModuleAgent", "election");
    private static final Method HANDLE_ERROR = method("Election", "handleError", long.class, Throwable.class);
    private static final Method ENTER_ELECTION = method("ConsensusModuleAgent", "enterElection", boolean.class, String.class);
    private static final Method SET_TERM = method("ConsensusModuleAgent", "leadershipTermId", long.class);
    private static final Method REMOVE_ENTRY = method("RecordingLog", "removeEntry", long.class, int.class);

    /** The numbers that an election keeps. */
    enum Variable {
        /** The term that the member reports for the end of its log, and by which it compares logs. */
        LOG_TERM_ID("logLeadershipTermId"),
        /** The term that the member leads, or for which it acknowledges log positions. */
        LEADER_TERM_ID("leadershipTermId"),
        /** The newest term that the member has voted in or heard of. */
        NEWEST_TERM_ID("candidateTermId"),
        /** The end of the member's log. */
        LOG_END("appendPosition"),
        /** The position up to which a follower executes its log. */
        NOTIFIED_COMMIT_POSITION("notifiedCommitPosition");

        private final Field field;

        Variable(final String name) {
            field = field("Election", name);
        }
    }

    private final Object agent;

    /** @param agent Aeron's {@code ConsensusModuleAgent} */
    ModuleInternals(final Object agent) {
        this.agent = agent;
    }

    /** Passes every message of another member to a new handler, which is given Aeron's own. */
    void intercept(final UnaryOperator<FragmentHandler> newHandler) {
        final Object adapter = read(ADAPTER, agent);
        // The field is final, and later versions of Java warn when reflection changes such a field.
        UnsafeApi.putReference(
            adapter, UnsafeApi.objectFieldOffset(ASSEMBLER), new FragmentAssembler(newHandler.apply((FragmentHandler) adapter)));
    }

    /** All members, including this one, in the order of their ids. */
    ClusterMember[] members() {
        return (ClusterMember[]) read(MEMBERS, agent);
    }

    long get(final Variable variable) {
        return (long) read(variable.field, read(ELECTION, agent));
    }

    void set(final Variable variable, final long value) {
        try {
            variable.field.setLong(read(ELECTION, agent), value);
        } catch (final IllegalAccessException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Sets the term to which the module takes the next entries of its log to belong. */
    void executedTermId(final long termId) {
        call(SET_TERM, agent, termId);
    }

    /** Begins an election, as Aeron does when it loses its leader or its followers. There must be none yet. */
    void enterElection(final boolean hasLeaderResigned, final String reason) {
        call(ENTER_ELECTION, agent, hasLeaderResigned, reason);
    }

    /** Lets the election begin again, as Aeron does after a timeout. */
    void restartElection(final long nowNs, final String reason) {
        call(HANDLE_ERROR, read(ELECTION, agent), nowNs, new ClusterEvent(reason));
    }

    static void remove(final RecordingLog log, final RecordingLog.Entry entry) {
        call(REMOVE_ENTRY, log, entry.leadershipTermId, entry.entryIndex);
    }

    private static Object read(final Field field, final Object owner) {
        try {
            return field.get(owner);
        } catch (final IllegalAccessException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void call(final Method method, final Object owner, final Object... arguments) {
        try {
            method.invoke(owner, arguments);
        } catch (final InvocationTargetException failure) {
            LangUtil.rethrowUnchecked(failure.getCause());
        } catch (final IllegalAccessException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static Field field(final String className, final String name) {
        try {
            final Field field = Class.forName("io.aeron.cluster." + className).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (final ReflectiveOperationException failure) {
            throw otherVersion(failure);
        }
    }

    private static Method method(final String className, final String name, final Class<?>... parameters) {
        try {
            final Method method = Class.forName("io.aeron.cluster." + className).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (final ReflectiveOperationException failure) {
            throw otherVersion(failure);
        }
    }

    private static LinkageError otherVersion(final ReflectiveOperationException cause) {
        return new LinkageError("a member needs exactly the version of Aeron that Bourse was built with", cause);
    }
}
