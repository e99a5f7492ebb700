package io.bourse.deploy.admin.importing;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Column.Use;
import io.bourse.gateway.business.sheets.Heading;
import io.bourse.gateway.business.sheets.Numbers;
import io.bourse.gateway.business.sheets.Problems;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.users.Mailboxes;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.orders.IdempotencyIds;

import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the users of a file, with everything that decides about their access. */
final class UserFile implements Sheet.Form {
    static final Column NAME = Column.of(Use.REQUIRED, "username user login email mail mailaddress emailaddress");

    private static final Column MAIL = Column.of(Use.OPTIONAL, "email mail mailaddress emailaddress");
    private static final Column HASH =
        Column.of(Use.SECRET, "password_hash passworddigest encryptedpassword hashedpassword password");
    private static final Column ID = Column.of(Use.OPTIONAL, "user_id uid memberid customerid id");
    private static final Column LEVEL = Column.of(Use.OPTIONAL, "level verificationlevel kyclevel");
    private static final Column STATE = Column.of(Use.EVERY, "state status accountstate accountstatus userstate userstatus");
    private static final Column ACTIVE = Column.of(Use.EVERY, "active isactive activated isactivated enabled isenabled");
    private static final Column BLOCKED = Column.of(Use.EVERY, Stream
        .of("blocked", "banned", "disabled", "deactivated", "suspended", "deleted", "locked", "frozen", "closed")
        .map(word -> word + " is" + word + " " + word + "at").collect(Collectors.joining(" ")));
    private static final Column CONFIRMED =
        Column.of(Use.OPTIONAL, "email_verified emailverifiedat emailconfirmed emailconfirmedat isemailverified confirmedat");
    private static final Column FACTOR = Column.of(Use.SECRET, "second_factor otp otpenabled 2fa 2faenabled has2fa twofactor " +
        "twofactorenabled mfa mfaenabled totp totpenabled otpsecret totpsecret twofactorsecret");
    private static final Pattern YES = Pattern.compile("(?i)1([.,]0+)?|t|true|y|yes|on|ja|wahr|[0-9]{9,}|[0-9]+[-/.]\\w+[-/.].+");
    private static final Pattern NO = Pattern.compile("(?i)|0([.,]0+)?|f|false|n|no|off|nein|falsch|null|none|0000-00-00.*");
    private static final Pattern OPEN_STATE = Pattern.compile("(?i)active|activated|enabled|verified|approved|normal|ok");
    private static final Pattern CLOSED_STATE = Pattern.compile("(?i)banned|blocked|deleted|discarded|pending|suspended|" +
        "disabled|deactivated|inactive|locked|frozen|closed|terminated|rejected|gesperrt");
    private static final Pattern STATE_NAME = Pattern.compile(
        ".*(state|status|activ(e|ated)|aktiv|abled|bann|(^|is)ban($|[^k])|lock|sperr|suspen|delet|frozen|freez|restrict|" +
        "flagged|blacklist|level|tier|^can[a-z]|allowed).*");
    private static final Pattern HASH_NAME = Pattern.compile(".*(passw|pass$|pwd|^pw|hash|digest|kennwort).*");
    private static final Pattern HASH_TEXT = Pattern.compile("([$]\\w+[$]|pbkdf2|argon2|bcrypt|scrypt).{20,}");
    private static final Pattern MONEY_NAME = Pattern.compile(".*(balance|amount|funds|credit|saldo|guthaben).*");
    private static final Pattern LAST_SEEN_NAME = Pattern.compile("last.*|.*(changed|updated|activated|sent|reset)(at|on|date)");
    private static final int ID_LENGTH_MAX = 128;

    final Sheet sheet;

    /** A user as the members get it, and what it leaves behind. */
    record Entry(Command.ImportUser command, boolean losesFactor, boolean losesAddress) {
    }

    UserFile(final Path file, final Spellings spellings) {
        sheet = new Sheet(new LocalFile(file), spellings, this);
    }

    @Override
    public List<Column> columns() {
        return List.of(NAME, MAIL, HASH, ID, LEVEL, STATE, ACTIVE, BLOCKED, CONFIRMED, FACTOR);
    }

    @Override
    public Optional<String> doubt(final Heading heading, final Line line) {
        final String text = line.text(heading);
        final String name = heading.name();
        if (text.isEmpty() || LAST_SEEN_NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        if (HASH_NAME.matcher(name).matches() || HASH_TEXT.matcher(text).matches()) {
            return Optional.of("a password hash");
        }
        if (STATE_NAME.matcher(name).matches() || CLOSED_STATE.matcher(text).matches()) {
            return Optional.of("a state");
        }
        return MONEY_NAME.matcher(name).matches() && Numbers.mayBeMoney(text) ? Optional.of("money") : Optional.empty();
    }

    /** The id of an imported user follows from its name, by which a second run knows its own work. */
    static UUID userId(final String usernameKey) {
        return IdempotencyIds.of("imported user", "", usernameKey);
    }

    /** Notes every error of a line. The result is empty if there is one. */
    Optional<Entry> read(final Line line) {
        final Problems problems = sheet.problems();
        final Optional<String> name = problems.read(() -> name(line));
        final Optional<String> mail = problems.read(() -> mail(line));
        final Optional<String> hash = problems.read(() -> hash(line));
        final Optional<String> id = problems.read(() -> formerId(line));
        final Optional<Long> level = problems.read(() -> level(line));
        final Optional<Boolean> isBlocked = problems.read(() -> isBlocked(line));
        if (Stream.of(name, mail, hash, id, level, isBlocked).anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        final String key = Row.User.keyOf(name.get());
        final Command.CreateUser user =
            new Command.CreateUser(userId(key), name.get(), key, orNull(hash), Row.User.TRADER, false, null, orNull(mail));
        return Optional.of(new Entry(new Command.ImportUser(user, level.get(), isBlocked.get(), orNull(id)),
            !NO.matcher(line.text(FACTOR)).matches(), !mail.get().equals(line.text(MAIL))));
    }

    private static String name(final Line line) {
        final String name = Normalizer.normalize(line.required(NAME), Normalizer.Form.NFC);
        if (!Users.isTraderName(name)) {
            throw line.wrong(NAME, name + " is no username: that has " + Users.TRADER_NAME_RULE);
        }
        return name;
    }

    /** An address that was never confirmed may be a stranger's, who could reset the password. */
    private String mail(final Line line) {
        final String mail = line.text(MAIL);
        if (!mail.isEmpty() && !Mailboxes.isAddress(mail)) {
            throw line.wrong(MAIL, mail + " is no email address in ASCII");
        }
        return sheet.header().of(CONFIRMED).stream().allMatch(column -> flag(line, column)) ? mail : "";
    }

    /** Django marks a user without a password by an exclamation mark. */
    private static String hash(final Line line) {
        final String hash = line.text(HASH);
        if (hash.matches("|!|![A-Za-z0-9]{40}")) {
            return "";
        }
        if (!Users.isUsableHash(hash)) {
            throw line.wrong(HASH, "it is no hash of bcrypt (cost up to 14), argon2 (up to 64 MiB) or PBKDF2 (up to 2,000,000 " +
                "iterations). Leave it empty, and the user sets a password by email");
        }
        return hash;
    }

    private static String formerId(final Line line) {
        if (line.text(ID).length() > ID_LENGTH_MAX) {
            throw line.wrong(ID, "an id has at most " + ID_LENGTH_MAX + " characters");
        }
        return line.text(ID);
    }

    private static long level(final Line line) {
        final String text = line.text(LEVEL);
        if (!text.matches("|[0-" + Row.Level.MAX + "]([.,]0+)?([eE][+]?0+)?")) {
            throw line.wrong(LEVEL, text + " is no level from 0 to " + Row.Level.MAX);
        }
        return text.isEmpty() ? 0 : text.charAt(0) - '0';
    }

    private boolean isBlocked(final Line line) {
        return sheet.header().of(STATE).stream().anyMatch(column -> isClosed(line, column)) ||
            sheet.header().of(ACTIVE).stream().anyMatch(column -> !flag(line, column)) ||
            sheet.header().of(BLOCKED).stream().anyMatch(column -> flag(line, column));
    }

    private static boolean isClosed(final Line line, final Heading column) {
        final String text = line.text(column);
        if (OPEN_STATE.matcher(text).matches()) {
            return false;
        }
        if (CLOSED_STATE.matcher(text).matches()) {
            return true;
        }
        throw line.unclear(column, "the state is not known", "replace '" + text + "' by active or blocked, or say --column " +
            "'active=%1$s', --column 'blocked=%1$s' or --ignore '%1$s'".formatted(column.text()));
    }

    /** A time, as in deleted_at, means yes. */
    private static boolean flag(final Line line, final Heading column) {
        final String text = line.text(column);
        if (NO.matcher(text).matches()) {
            return false;
        }
        if (YES.matcher(text).matches()) {
            return true;
        }
        throw line.wrong(column, text + " is neither true nor false");
    }

    private static String orNull(final Optional<String> text) {
        return text.filter(each -> !each.isEmpty()).orElse(null);
    }
}
