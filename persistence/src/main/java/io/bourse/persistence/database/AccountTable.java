package io.bourse.persistence.database;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.persistence.jooq.Tables;
import io.bourse.persistence.jooq.enums.UserRole;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Record;
import org.jooq.Table;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;

/** The table of a kind of {@link Row}. Its columns have the names of the row's components. */
public record AccountTable<R extends Row>(Class<R> type, Table<?> table, List<Field<?>> columns) {
    /** The setting with which a connection may write these tables. */
    public static final String WRITER = "bourse.projection";
    /** In the order of the import: targets come before their approvals. */
    public static final List<AccountTable<?>> ALL = List.of(
        of(Row.User.class, Tables.USERS), of(Row.Key.class, Tables.API_KEYS), of(Row.Factor.class, Tables.SECOND_FACTORS),
        of(Row.Passkey.class, Tables.PASSKEYS), of(Row.Challenge.class, Tables.PASSKEY_CHALLENGES),
        of(Row.RecoveryCode.class, Tables.RECOVERY_CODES), of(Row.Session.class, Tables.SESSIONS),
        of(Row.Address.class, Tables.WITHDRAWAL_ADDRESSES), of(Row.Limit.class, Tables.WITHDRAWAL_LIMITS),
        of(Row.Target.class, Tables.WITHDRAWAL_TARGETS), of(Row.Approval.class, Tables.WITHDRAWAL_APPROVALS),
        of(Row.Reference.class, Tables.PAYMENT_REFERENCES), of(Row.Spelling.class, Tables.PAYMENT_SPELLINGS),
        of(Row.DepositApproval.class, Tables.DEPOSIT_APPROVALS), of(Row.Correction.class, Tables.CORRECTIONS),
        of(Row.AuditEntry.class, Tables.AUDIT_LOG), of(Row.AuditOutcome.class, Tables.AUDIT_OUTCOMES),
        of(Row.Erasure.class, Tables.ERASURES), of(Row.Status.class, Tables.ACCOUNTS_STATUS),
        of(Row.Restore.class, Tables.RESTORES), of(Row.Network.class, Tables.NETWORKS),
        of(Row.DepositAddress.class, Tables.DEPOSIT_ADDRESSES), of(Row.Deposit.class, Tables.DEPOSITS),
        of(Row.Payout.class, Tables.PAYOUTS), of(Row.Statement.class, Tables.WALLET_STATEMENTS),
        of(Row.Level.class, Tables.LEVELS), of(Row.LevelLimit.class, Tables.LEVEL_LIMITS),
        of(Row.Verification.class, Tables.VERIFICATIONS), of(Row.Mailbox.class, Tables.MAILBOXES),
        of(Row.MailCode.class, Tables.MAIL_CODES), of(Row.Notice.class, Tables.NOTICES));
    public static final List<String> NAMES = ALL.stream().map(each -> each.table.getName()).toList();

    private static <R extends Row> AccountTable<R> of(final Class<R> type, final Table<?> table) {
        return new AccountTable<>(type, table, Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName)
            .map(name -> name.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT))
            .<Field<?>>map(name -> Objects.requireNonNull(table.field(name), name)).toList());
    }

    /** The row in a result that has the columns of its table. */
    public static <R extends Row> R read(final Class<R> type, final Record stored) {
        return type.cast(ALL.stream().filter(each -> each.type == type).findFirst().orElseThrow().row(stored));
    }

    public R row(final Record stored) {
        final RecordComponent[] components = type.getRecordComponents();
        return Codec.create(type, IntStream.range(0, columns.size()).mapToObj(i -> switch (stored.get(columns.get(i))) {
            case final String name when components[i].getType().isEnum() -> Codec.constant(components[i].getType(), name);
            case final OffsetDateTime time -> time.toInstant();
            case final String[] texts -> List.of(texts);
            case final JSONB json -> json.data();
            case final UserRole value -> value.getLiteral();
            case null, default -> stored.get(columns.get(i));
        }).toArray());
    }

    /** The values of the columns. No text can make PostgreSQL refuse them, which would stop persistence. */
    public Object[] values(final Row row) {
        final List<Object> components = Codec.components(row);
        return IntStream.range(0, columns.size()).mapToObj(i -> switch (components.get(i)) {
            case final Instant time -> time.atOffset(ZoneOffset.UTC);
            case final List<?> texts -> texts.stream().map(text -> storable((String) text)).toArray(String[]::new);
            case final String json when columns.get(i).getType() == JSONB.class ->
                JSONB.valueOf(json.replace("\\u0000", "\\ufffd"));
            case final String role when columns.get(i).getType() == UserRole.class -> UserRole.valueOf(role);
            case final String text -> storable(text);
            case final Enum<?> constant -> constant.name();
            case null, default -> components.get(i);
        }).toArray();
    }

    private static String storable(final String text) {
        return text.replace('\0', '\ufffd');
    }
}
