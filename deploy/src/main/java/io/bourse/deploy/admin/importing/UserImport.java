package io.bourse.deploy.admin.importing;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Page;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.persistence.query.Holdings;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** Brings the users of a file to the members, or takes them back. */
final class UserImport {
    private final UserFile file;
    private final Sheet sheet;
    private final Batches batches;
    private final Map<Remark, Long> counts = new EnumMap<>(Remark.class);
    private final Set<Long> levels = new TreeSet<>();
    private long changeCount;

    /** What the summary counts. */
    private enum Remark {
        BLOCKED("are blocked, as they were"),
        LOSES_FACTOR("lose their second factor: tell them to set it up again"),
        LOSES_ADDRESS("lose an email address that they had not confirmed"),
        LOCKED_OUT("have neither a password hash nor an email address: an operator has to give them a password"),
        STAYS_ACTIVE("of those imported before are blocked in the file but ACTIVE here: block them, or undo their import");

        private final String text;

        Remark(final String text) {
            this.text = text;
        }
    }

    /** A valid line, and the user who has its name at present. */
    private record Match(Line line, UserFile.Entry entry, Page present) {
        boolean isImported() {
            return present.owner() != null;
        }
    }

    UserImport(final UserFile file, final Batches batches) {
        this.file = file;
        this.batches = batches;
        sheet = file.sheet;
    }

    String run(final boolean isDryRun) {
        final long rowCount = check(matches -> matches.forEach(this::count));
        levels.remove(0L);
        batches.registry().list(Row.Level.class, Index.LEVEL.path()).forEach(level -> levels.remove(level.level()));
        if (!isDryRun && changeCount > 0) {
            levels.forEach(level -> batches.registry().execute(new Command.ImportLevel(level)));
            batches.executeAll(sheet, "imported", lines -> commands(lines, false, match -> match.entry.command()));
        }
        final StringBuilder summary = new StringBuilder(String.format(Locale.ROOT, "%,d users %s, %,d were imported before",
            changeCount, isDryRun ? "can be imported" : "imported", rowCount - changeCount));
        counts.forEach((remark, count) -> summary.append(String.format(Locale.ROOT, "%n%,d %s", count, remark.text)));
        return summary + (levels.isEmpty() ? "" : "\nThe levels " + levels + " are new, and have the rights of level 0.");
    }

    String undo(final Holdings holdings, final boolean isDryRun) {
        final long rowCount = check(matches -> {
            final List<Match> imported = matches.stream().filter(Match::isImported).toList();
            final Set<Long> funded = holdings.funded(imported.stream().map(each -> each.present.owner().accountId()).toList());
            imported.stream().filter(each -> funded.contains(each.present.owner().accountId())).forEach(each ->
                sheet.problems().add(each.line.wrong(UserFile.NAME, "the user has money: undo the import of balances first")));
            changeCount += imported.size();
        });
        if (!isDryRun && changeCount > 0) {
            batches.executeAll(sheet, "undone",
                lines -> commands(lines, true, match -> new Command.UndoUserImport(match.present.owner().userId())));
        }
        return String.format(Locale.ROOT, "%,d users %s, %,d are not imported", changeCount,
            isDryRun ? "can be removed" : "removed", rowCount - changeCount);
    }

    /** Returns the number of rows, if none is wrong. */
    private long check(final Consumer<List<Match>> action) {
        final long rowCount = sheet.survey(_ -> { });
        try (SeenKeys seen = new SeenKeys(rowCount)) {
            Batches.forEach(sheet, "checked", lines -> {
                final List<Match> matches = match(lines);
                matches.forEach(each -> sheet.problems()
                    .check(() -> seen.requireNew(each.line, UserFile.NAME, each.entry.command().user().usernameKey(), "user")));
                action.accept(matches);
            });
        }
        sheet.problems().requireNone();
        return rowCount;
    }

    private List<Match> match(final List<Line> lines) {
        final Map<Line, UserFile.Entry> entries = new LinkedHashMap<>();
        lines.forEach(line -> file.read(line).ifPresent(entry -> entries.put(line, entry)));
        final Iterator<Page> pages = batches.find(entries.values().stream()
            .map(entry -> Index.USER_BY_NAME.path(entry.command().user().usernameKey())).toList()).iterator();
        final List<Match> matches = new ArrayList<>();
        entries.forEach((line, entry) -> {
            final Page page = pages.next();
            if (page.owner() == null || page.owner().userId().equals(entry.command().user().userId())) {
                matches.add(new Match(line, entry, page));
            } else {
                sheet.problems().add(line.wrong(UserFile.NAME, "somebody has registered here as " + page.owner().username()));
            }
        });
        return matches;
    }

    private Map<Line, Command> commands(
        final List<Line> lines, final boolean ofImported, final Function<Match, Command> command) {
        final Map<Line, Command> commands = new LinkedHashMap<>();
        match(lines).stream().filter(each -> each.isImported() == ofImported)
            .forEach(each -> commands.put(each.line, command.apply(each)));
        return commands;
    }

    private void count(final Match match) {
        final Command.ImportUser command = match.entry.command();
        if (match.isImported()) {
            count(Remark.STAYS_ACTIVE, command.isFrozen() && !match.present.standing().isFrozen());
            return;
        }
        changeCount++;
        levels.add(command.level());
        count(Remark.BLOCKED, command.isFrozen());
        count(Remark.LOSES_FACTOR, match.entry.losesFactor());
        count(Remark.LOSES_ADDRESS, match.entry.losesAddress());
        count(Remark.LOCKED_OUT, command.user().passwordHash() == null && command.user().mailAddress() == null);
    }

    private void count(final Remark remark, final boolean applies) {
        if (applies) {
            counts.merge(remark, 1L, Long::sum);
        }
    }
}
