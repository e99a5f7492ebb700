package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Message.Find;
import io.bourse.accounts.data.Message.Page;
import io.bourse.accounts.data.PackedResult;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.client.AccountsReply;
import io.bourse.client.ClusterOperator;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.schema.ResultCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The rows and commands of the module {@code accounts}, through the log. Every call waits for the cluster, sees all that was
 * acknowledged before, and throws {@link RefusedException} or whatever the connection throws without a leader.
 */
public final class Registry {
    private final Function<byte[], AccountsReply> queries;
    private final Function<byte[], PackedResult> commands;
    private volatile boolean isOpen;
    /** No gateway runs during a restore. */
    private volatile List<Row.Restore> restores;

    Registry(final Function<byte[], AccountsReply> queries, final Function<byte[], PackedResult> commands) {
        this.queries = queries;
        this.commands = commands;
    }

    /** For a gateway, on any thread. */
    public static Registry of(final ClusterRequests cluster) {
        return new Registry(find -> cluster.queryAccounts(find).join(), command -> {
            final Outcome it = cluster.changeAccounts(command).join();
            return executed(it.code(), new PackedResult(it.subjectId(), it.count(), it.available(), it.locked()));
        });
    }

    /** For an operator's tool, on one thread. */
    public static Registry of(final ClusterOperator cluster) {
        return new Registry(cluster::queryAccounts, command -> {
            final AccountsReply reply = cluster.changeAccounts(command);
            return executed(reply.code(), new PackedResult(reply.subjectId(), reply.count(), 0, 0));
        });
    }

    /** Whether the import has ended, so that users can be served. It asks the cluster until then. */
    public boolean isOpen() {
        return isOpen || ask(new Find(Index.STATUS.path(), null, false)).isOpen();
    }

    /** Like {@link #isOpen}, by the responses so far. Does not block. */
    public boolean isKnownToBeOpen() {
        return isOpen;
    }

    /** Sequence of the newest event of the members. */
    public long eventSequence() {
        return queries.apply(Codec.encode(new Find(Index.STATUS.path(), null, false))).eventSequence();
    }

    /** Whether a restore has undone the event. False until the cluster has responded. */
    public boolean wasUndone(final long eventSequence) {
        if (restores == null && isOpen) {
            restores = list(Row.Restore.class, Index.RESTORE.path());
        }
        return restores != null && restores.stream().anyMatch(it ->
            it.lastEventSequence() != null && eventSequence > it.lastEventSequence() && eventSequence <= it.skippedId());
    }

    /** Whether the strict controls are on. */
    public boolean hasStrictControls() {
        return get(Row.Controls.class, Index.CONTROLS.path()).filter(Row.Controls::isStrict).isPresent();
    }

    /** Executes a command, and returns its result. */
    public <R extends Result> R execute(final Command.Returning<R> command) {
        return execute((Command) command).of(command);
    }

    /** Executes a command of any type. */
    public PackedResult execute(final Command command) {
        final byte[] encoded = Codec.encode(command);
        if (encoded.length > Message.LENGTH_MAX) {
            throw new RefusedException(ResultCode.MALFORMED, null);
        }
        return commands.apply(encoded);
    }

    static PackedResult executed(final ResultCode code, final PackedResult result) {
        if (code != ResultCode.OK) {
            throw new RefusedException(code, code == ResultCode.NOT_AUTHORISED ? PackedResult.refusalOf(result.count()) : null);
        }
        return result;
    }

    /** Executes a command. Returns false if it is refused for this reason. */
    public boolean executeUnless(final Refusal expected, final Command command) {
        try {
            execute(command);
            return true;
        } catch (final RefusedException refused) {
            if (refused.refusal() != expected) {
                throw refused;
            }
            return false;
        }
    }

    /** What may be done with those of the withdrawals that are pending, by their ids. */
    public Map<Long, Message.Clearance> clearances(final List<Long> withdrawalIds) {
        return withdrawalIds.stream().distinct().gather(Gatherers.windowFixed(Message.Review.WITHDRAWALS_MAX))
            .flatMap(ids -> Codec.decode(answer(Codec.encode(new Message.Review(ids))), Message.Reviewed.class).clearances()
                .stream())
            .collect(Collectors.toMap(Message.Clearance::withdrawalId, it -> it));
    }

    /** What the account of a user may do. */
    public Optional<Message.Standing> standing(final UUID userId) {
        return owned(Index.USER.path(userId)).map(Page::standing);
    }

    /** The row of a whole path. */
    public <R extends Row> Optional<R> get(final Class<R> type, final byte[] path) {
        return list(type, path).stream().findFirst();
    }

    /** The rows whose paths begin like this, in their order. */
    public <R extends Row> List<R> list(final Class<R> type, final byte[] start) {
        final List<R> rows = new ArrayList<>();
        forEach(type, start, rows::add);
        return rows;
    }

    /** At most so many of those rows, from the first after a whole path on; that may be null. */
    public <R extends Row> List<R> list(final Class<R> type, final byte[] start, final byte[] after, final int limit) {
        final List<R> rows = new ArrayList<>();
        byte[] next = after;
        do {
            final Page page = page(new Find(start, next, false));
            page.rows().stream().map(type::cast).limit(limit - rows.size()).forEach(rows::add);
            next = page.next();
        } while (next != null && rows.size() < limit);
        return rows;
    }

    /** Like {@link #list}, for any number of rows. */
    <R extends Row> void forEach(final Class<R> type, final byte[] start, final Consumer<R> action) {
        byte[] after = null;
        do {
            final Page page = page(new Find(start, after, false));
            page.rows().stream().map(type::cast).forEach(action);
            after = page.next();
        } while (after != null);
    }

    /** The row of a whole path with its user; empty if either is missing. */
    Optional<Page> owned(final byte[] path) {
        return Optional.of(page(new Find(path, null, true))).filter(page -> page.owner() != null);
    }

    private Page page(final Find find) {
        final Page page = ask(find);
        if (!page.isOpen()) {
            throw new RefusedException(ResultCode.NOT_AUTHORISED, Refusal.NOT_OPEN);
        }
        return page;
    }

    private Page ask(final Find find) {
        final byte[] encoded = Codec.encode(find);
        if (encoded.length > Message.LENGTH_MAX) {
            // No row has such a path.
            return new Page(true, List.of(), null, null, null);
        }
        final Page page = Codec.decode(answer(encoded), Page.class);
        if (page.isOpen()) {
            isOpen = true;
        }
        return page;
    }

    private byte[] answer(final byte[] query) {
        final AccountsReply reply = queries.apply(query);
        if (reply.code() != ResultCode.OK) {
            throw new RefusedException(reply.code(), null);
        }
        return reply.page();
    }
}
