package io.bourse.deploy.admin.importing;

import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Page;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Problems;
import io.bourse.gateway.business.sheets.Sheet.Line;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Finds the imported users whom the lines of a file mean by name, email address or former id. */
final class BalanceOwners {
    private static final int TEXT_LENGTH_MAX = Row.Mailbox.LENGTH_MAX;

    private final Column column;
    private final Problems problems;
    private final Batches batches;

    BalanceOwners(final BalanceFile file, final Batches batches) {
        column = file.owner;
        problems = file.sheet.problems();
        this.batches = batches;
    }

    /** A line that does not mean exactly one imported user is noted as a problem and left out. */
    Map<Line, Row.User> find(final List<Line> lines) {
        final Iterator<Page> pages = batches.find(lines.stream().flatMap(line -> paths(line).stream()).toList()).iterator();
        final Map<UUID, Row.User> users = new HashMap<>();
        final Map<Line, Set<UUID>> ids = new LinkedHashMap<>();
        for (final Line line : lines) {
            final Set<UUID> own = ids.computeIfAbsent(line, _ -> new HashSet<>());
            for (int i = paths(line).size(); i > 0; i--) {
                final Page page = pages.next();
                page.rows().forEach(row -> own.add(row instanceof final Row.Origin it ? it.importedUserId() : row.userId()));
                Optional.ofNullable(page.owner()).ifPresent(user -> users.put(user.userId(), user));
            }
        }
        final List<byte[]> unread =
            ids.values().stream().flatMap(Set::stream).filter(id -> !users.containsKey(id)).map(Index.USER::path).toList();
        batches.find(unread).forEach(page -> users.put(page.owner().userId(), page.owner()));
        final Map<Line, Row.User> owners = new HashMap<>();
        ids.forEach((line, own) -> problems.check(() -> owners.put(line, only(line, own.stream().map(users::get).toList()))));
        return owners;
    }

    private List<byte[]> paths(final Line line) {
        final String text = line.text(column);
        if (text.length() > TEXT_LENGTH_MAX) {
            return List.of();
        }
        if (column == BalanceFile.ID) {
            return List.of(Index.ORIGIN_BY_FORMER_ID.path(text));
        }
        final byte[] byName = Index.USER_BY_NAME.path(Row.User.keyOf(text));
        return text.contains("@") ? List.of(byName, Index.MAILBOX_BY_ADDRESS.path(Row.Mailbox.keyOf(text))) : List.of(byName);
    }

    private Row.User only(final Line line, final List<Row.User> candidates) {
        final String text = line.required(column);
        if (candidates.isEmpty()) {
            throw line.wrong(column, "there is no user " + text + ": import the users first");
        }
        final List<Row.User> imported =
            candidates.stream().filter(user -> user.userId().equals(UserFile.userId(user.usernameKey()))).toList();
        if (imported.isEmpty()) {
            throw line.wrong(column, text + " has registered here, and was not imported");
        }
        if (imported.size() == 1) {
            return imported.getFirst();
        }
        return imported.stream().filter(user -> column == BalanceFile.NAME && user.usernameKey().equals(Row.User.keyOf(text)))
            .findFirst().orElseThrow(() -> line.wrong(column, text + " belongs to several users: give usernames instead"));
    }
}
