package io.bourse.deploy.importing;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.deploy.importing.Sheet.Column;
import io.bourse.deploy.importing.Sheet.Line;
import io.bourse.gateway.core.IdempotencyIds;
import io.bourse.gateway.users.Mailboxes;
import io.bourse.gateway.users.Users;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** The users of a file. The id of a user follows from its name, by which a second run knows its own work. */
final class UserImport {
    static final Column NAME = Column.required("username user login email mail mailaddress emailaddress");

    private static final Column MAIL = Column.optional("email mail mailaddress emailaddress");
    private static final Column HASH = Column.optional("passwordhash passworddigest encryptedpassword password");

    private final Sheet sheet;
    private final Batches batches;
    private long rowCount;
    private long newCount;
    private long lockedOutCount;

    UserImport(final Path file, final Batches batches) {
        sheet = new Sheet(file, List.of(NAME, MAIL, HASH), cells -> null);
        this.batches = batches;
    }

    String run(final boolean isDryRun) {
        sheet.forEach("read", line -> rowCount++);
        try (SeenKeys seen = new SeenKeys(rowCount)) {
            Batches.forEach(sheet, "checked", lines -> {
                lines.forEach(line -> seen.requireNew(line, NAME, key(line), "user"));
                final Map<Line, Command> commands = commands(lines);
                newCount += commands.size();
                lockedOutCount += commands.keySet().stream().filter(line -> (line.text(HASH) + line.text(MAIL)).isEmpty())
                    .count();
            });
        }
        if (!isDryRun && newCount > 0) {
            Batches.forEach(sheet, "imported", lines -> batches.execute(() -> commands(lines)));
        }
        return String.format(Locale.ROOT, "%,d users %s, %,d were imported before", newCount,
            isDryRun ? "can be imported" : "imported", rowCount - newCount) +
            (lockedOutCount == 0 ? "" : String.format(Locale.ROOT,
            "%n%,d have neither a password hash nor an email address: an operator has to give them a password", lockedOutCount));
    }

    /** The name of a line, as the members compare it. */
    static String key(final Line line) {
        if (!Users.TRADER_NAME.matcher(line.required(NAME)).matches()) {
            throw line.wrong(NAME, line.text(NAME) + " is no username: that has 3 to 64 letters a to z, digits or one of _.@+-");
        }
        return Row.User.keyOf(line.text(NAME));
    }

    static UUID userId(final Line line) {
        return IdempotencyIds.of("imported user", "", key(line));
    }

    /** For each line its user, or null. */
    static List<Row.User> users(final Batches batches, final List<Line> lines) {
        return batches.get(Row.User.class, lines.stream().map(line -> Index.USER_BY_NAME.path(key(line))).toList());
    }

    private Map<Line, Command> commands(final List<Line> lines) {
        final List<Row.User> known = users(batches, lines);
        final Map<Line, Command> commands = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            final Command.CreateUser command = command(lines.get(i));
            if (known.get(i) == null) {
                commands.put(lines.get(i), command);
            } else if (!known.get(i).userId().equals(command.userId())) {
                throw lines.get(i).wrong(NAME, "somebody has registered here as " + known.get(i).username());
            }
        }
        return commands;
    }

    private static Command.CreateUser command(final Line line) {
        final String hash = line.text(HASH);
        final String mail = line.text(MAIL);
        if (!hash.isEmpty() && !Users.isUsableHash(hash)) {
            throw line.wrong(HASH, "it is no hash of bcrypt (cost up to 14) or argon2 (up to 64 MiB). Leave it empty, " +
                "and the user sets a password by email");
        }
        if (!mail.isEmpty() && !Mailboxes.isAddress(mail)) {
            throw line.wrong(MAIL, mail + " is no email address in ASCII");
        }
        return new Command.CreateUser(userId(line), line.text(NAME), key(line), hash.isEmpty() ? null : hash, Row.User.TRADER,
            false, null, mail.isEmpty() ? null : mail);
    }
}
