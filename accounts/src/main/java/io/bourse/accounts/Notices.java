package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.Notice;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** The mails that wait. Each is made by the command that it tells of, so none is lost and none tells of what did not happen. */
class Notices {
    private static final int DETAIL_LENGTH_MAX = 256;
    /** Of a user, while the memory is crowded. */
    private static final int CROWDED_MAX = 4;
    /** All notices together may take one of so many parts of the memory for users. */
    private static final int MEMORY_PARTS = 8;

    private final Rows rows;
    private final Owners owners;

    Notices(final Rows rows, final Owners owners) {
        this.rows = rows;
        this.owners = owners;
    }

    /** Writes to a user, or the master of a sub-account, who has a confirmed address. It refuses nothing. */
    void tell(final Row.User user, final Notice.Kind kind, final String... details) {
        final UUID userId = user.masterUserId() == null ? user.userId() : user.masterUserId();
        final Row.Mailbox mailbox = rows.get(Row.Mailbox.class, Index.MAILBOX.path(userId));
        if (mailbox == null) {
            return;
        }
        final List<Notice> waiting = of(userId);
        if (waiting.size() < room() - 1) {
            append(waiting, userId, mailbox.address(), kind, details);
        } else {
            final Notice last = waiting.getLast();
            final boolean isCounting = last.kind().equals(Notice.Kind.MORE.name());
            // With a new number, so that a gateway which is sending the former count does not end the new one.
            append(waiting, userId, mailbox.address(), Notice.Kind.MORE,
                Long.toString(isCounting ? Long.parseLong(last.details().getFirst()) + 1 : 1));
            if (isCounting) {
                rows.remove(last);
            }
        }
    }

    /** The same for a user who is named by its id, and may not exist. */
    void announce(final UUID userId, final Notice.Kind kind, final String... details) {
        final Row.User user = rows.get(Row.User.class, Index.USER.path(userId));
        if (user != null) {
            tell(user, kind, details);
        }
    }

    /** Tells of a danger to a position. A liquidation has many steps, which share the notice while it waits. */
    void warn(final Row.User user, final Notice.Kind kind, final String symbol) {
        final boolean isWaiting = of(user.masterUserId() == null ? user.userId() : user.masterUserId()).stream()
            .anyMatch(each -> each.kind().equals(kind.name()) && each.details().equals(List.of(symbol)));
        if (!isWaiting) {
            tell(user, kind, symbol);
        }
    }

    /** Refuses a request whose only purpose is a mail that would have no room. */
    void requireRoom(final UUID userId) {
        Refused.require(of(userId).size() < room(), Refusal.TOO_MANY);
    }

    void add(final UUID userId, final String address, final Notice.Kind kind, final String... details) {
        append(of(userId), userId, address, kind, details);
    }

    private void append(
        final List<Notice> waiting, final UUID userId, final String address, final Notice.Kind kind, final String... details) {
        makeRoom();
        // The time keeps it apart from those that were sent.
        final long number = Math.max(Codec.micros(rows.now()), waiting.isEmpty() ? 0 : waiting.getLast().number() + 1);
        rows.put(new Notice(userId, number, kind.name(), address,
            Stream.of(details).map(text -> text.substring(0, Math.min(text.length(), DETAIL_LENGTH_MAX))).toList(), rows.now(), 0,
            rows.now()));
    }

    void begin(final Command.BeginNotice it) {
        final Notice notice = rows.get(Notice.class, Index.NOTICE.path(it.userId(), it.number()));
        Refused.require(notice != null && !notice.due().isAfter(rows.now()), Refusal.NOT_DUE);
        change(notice, notice.attempts() + 1, rows.now().plus(Notice.SENDING));
    }

    void end(final Command.EndNotice it) {
        final Notice notice = rows.get(Notice.class, Index.NOTICE.path(it.userId(), it.number()));
        if (notice != null && it.pauseMs() == null) {
            rows.remove(notice);
        } else if (notice != null) {
            change(notice, notice.attempts(), Addresses.after(rows.now(), it.pauseMs()));
        }
    }

    void removeAll(final UUID userId) {
        of(userId).forEach(rows::remove);
    }

    /** While no mail is sent, the notices that are due first make way, so that they do not take the memory of users. */
    void makeRoom() {
        while (rows.memory(Index.NOTICE) > owners.lengthMax() / MEMORY_PARTS) {
            rows.remove(rows.first(Notice.class, Index.NOTICE_BY_DUE.path()));
        }
    }

    private int room() {
        return owners.isCrowded() ? CROWDED_MAX : Notice.PER_USER_MAX;
    }

    private void change(final Notice was, final int attempts, final Instant due) {
        rows.put(new Notice(was.userId(), was.number(), was.kind(), was.address(), was.details(), was.created(), attempts, due));
    }

    /** Oldest first. */
    private List<Notice> of(final UUID userId) {
        return rows.list(Notice.class, Index.NOTICE.path(userId));
    }
}
