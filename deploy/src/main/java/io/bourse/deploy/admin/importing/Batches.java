package io.bourse.deploy.admin.importing;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.PackedResult;
import io.bourse.client.AccountsReply;
import io.bourse.client.ClusterOperator;
import io.bourse.deploy.process.Processes;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.business.users.Registry;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import io.bourse.schema.ResultCode;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks the members about many lines at a time. Without a leader it throws {@link IllegalStateException}. */
final class Batches {
    private static final int LINES = 1_000;
    /** Each waits for up to 10 s. A large import causes snapshots, during which the leader is silent. */
    private static final int ATTEMPTS_MAX = 12;
    private static final long STANDSTILL_MS_MAX = 120_000;

    private final ClusterOperator members;

    Batches(final ClusterOperator members) {
        this.members = members;
        if (!registry().isOpen()) {
            throw new IllegalArgumentException("the exchange is still starting");
        }
    }

    Registry registry() {
        return Registry.of(members);
    }

    static void forEach(final Sheet sheet, final String verb, final Consumer<List<Line>> action) {
        final List<Line> lines = new ArrayList<>();
        sheet.forEach(verb, line -> {
            lines.add(line);
            if (lines.size() == LINES) {
                action.accept(lines);
                lines.clear();
            }
        });
        action.accept(lines);
    }

    /** For each path the first page of its rows, with their owner. */
    List<Message.Page> find(final List<byte[]> paths) {
        final List<byte[]> finds = paths.stream().map(path -> Codec.encode(new Message.Find(path, null, true))).toList();
        for (int attempt = 1; ; attempt++) {
            try {
                return members.queryAccounts(finds).stream().map(reply -> Codec.decode(reply.page(), Message.Page.class))
                    .toList();
            } catch (final IllegalStateException silence) {
                onSilence(attempt, silence);
            }
        }
    }

    /**
     * Executes the command of each line. A refusal is an {@link IllegalStateException}.
     *
     * @param missing is asked again after a silence of the leader, which may have executed some
     */
    private void execute(final Supplier<Map<Line, ? extends Command>> missing) {
        for (int attempt = 1; ; attempt++) {
            final Map<Line, ? extends Command> commands = missing.get();
            final List<AccountsReply> replies;
            try {
                replies = members.changeAccounts(commands.values().stream().map(Codec::encode).toList());
            } catch (final IllegalStateException silence) {
                onSilence(attempt, silence);
                continue;
            }
            requireExecuted(List.copyOf(commands.keySet()), replies);
            return;
        }
    }

    /** The last pass, which executes the commands of all lines. They were checked, so an error now means a concurrent change. */
    void executeAll(final Sheet sheet, final String verb, final Function<List<Line>, Map<Line, ? extends Command>> commands) {
        forEach(sheet, verb, lines -> execute(() -> commands.apply(lines)));
        try {
            sheet.problems().requireNone();
        } catch (final IllegalArgumentException changed) {
            throw new IllegalStateException(changed.getMessage(), changed);
        }
    }

    /** Waits until PostgreSQL has all that the members have done, for as long as it makes progress. */
    void awaitStored(final Postgres postgres) {
        final long wanted = registry().eventSequence();
        try (History history = new History(postgres, InstantSource.system())) {
            for (long stored = history.appliedEventSequence(); stored < wanted; stored = history.appliedEventSequence()) {
                final long before = stored;
                System.err.printf(Locale.ROOT, "waiting for PostgreSQL, which is %,d events behind%n", wanted - stored);
                if (!Processes.await(() -> history.appliedEventSequence() > before, STANDSTILL_MS_MAX)) {
                    throw new IllegalArgumentException("persistence does not catch up: see ./bourse status");
                }
            }
        }
    }

    private static void onSilence(final int attempt, final IllegalStateException silence) {
        if (attempt == ATTEMPTS_MAX) {
            throw silence;
        }
        System.err.println("no response from a leader yet; asking again");
    }

    private static void requireExecuted(final List<Line> lines, final List<AccountsReply> replies) {
        for (int i = 0; i < lines.size(); i++) {
            final AccountsReply reply = replies.get(i);
            if (reply.code() != ResultCode.OK) {
                throw new IllegalStateException("line " + lines.get(i).number() + " is rejected with " +
                    (reply.code() == ResultCode.NOT_AUTHORISED ? PackedResult.refusalOf(reply.count()) : reply.code()) +
                    "; GET /api/v1/admin/limits shows whether a limit is reached");
            }
        }
    }
}
