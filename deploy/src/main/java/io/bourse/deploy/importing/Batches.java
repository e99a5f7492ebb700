package io.bourse.deploy.importing;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.AccountsReply;
import io.bourse.client.ClusterOperator;
import io.bourse.deploy.importing.Sheet.Line;
import io.bourse.gateway.users.Registry;
import io.bourse.schema.ResultCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Asks the members about many lines at a time. Without a leader it throws {@link IllegalStateException}. */
final class Batches {
    private static final int LINES = 1_000;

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

    /** For each whole path its row, or null. */
    <R extends Row> List<R> get(final Class<R> type, final List<byte[]> paths) {
        return members.queryAccounts(paths.stream().map(path -> Codec.encode(new Message.Find(path, null, false))).toList())
            .stream().map(reply -> Codec.decode(reply.page(), Message.Page.class).rows().stream().findFirst().map(type::cast)
                .orElse(null)).toList();
    }

    /** Executes the command of each line. A refusal is an {@link IllegalStateException}. */
    void execute(final Map<Line, Command> commands) {
        final List<Line> lines = List.copyOf(commands.keySet());
        final List<AccountsReply> replies =
            members.changeAccounts(lines.stream().map(commands::get).map(Codec::encode).toList());
        for (int i = 0; i < lines.size(); i++) {
            final AccountsReply reply = replies.get(i);
            if (reply.code() != ResultCode.OK) {
                throw new IllegalStateException("line " + lines.get(i).number + " is refused with " +
                    (reply.code() == ResultCode.NOT_AUTHORISED ? Refusal.values()[reply.count()] : reply.code()) +
                    "; GET /api/v1/admin/limits shows whether a limit is reached");
            }
        }
    }
}
