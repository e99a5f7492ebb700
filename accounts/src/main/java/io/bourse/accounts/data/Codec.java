package io.bourse.accounts.data;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The bytes of a {@link Message}: the code of its type, the number of components, and the components. Numbers, lengths and times
 * (microseconds) are zigzag LEB128, texts and the names of enum constants are UTF-8, and a nullable component begins with a
 * flag. A message may lack nullable components at its end, so these can be added later.
 */
public final class Codec {
    /** The position is the code, so types are only added at the end. */
    static final List<Class<? extends Message>> TYPES = List.of(
        Message.Find.class, Message.Page.class, Message.Standing.class,
        Row.Status.class, Row.Counters.class, Row.User.class, Row.Key.class, Row.Factor.class, Row.Passkey.class,
        Row.Challenge.class, Row.RecoveryCode.class, Row.Session.class, Row.Address.class, Row.Limit.class, Row.Target.class,
        Row.Approval.class, Row.Reference.class, Row.Spelling.class, Row.DepositApproval.class, Row.Correction.class,
        Row.AuditEntry.class, Row.AuditOutcome.class, Row.Erasure.class,
        Command.Import.class, Command.Open.class, Command.CreateUser.class, Command.CreateSubAccount.class,
        Command.ReturnOperator.class, Command.RemoveOperator.class, Command.SetPassword.class, Command.ResetPassword.class,
        Command.SetRecoveryCodes.class, Command.Erase.class, Command.CreateKey.class, Command.RevokeKeys.class,
        Command.EndListenKeys.class, Command.Reseal.class, Command.SetFactor.class, Command.UseFactor.class,
        Command.RemoveFactor.class, Command.AddPasskey.class, Command.UsePasskey.class, Command.RemovePasskey.class,
        Command.OpenSession.class, Command.UseSession.class, Command.EndSessions.class, Command.AddAddress.class,
        Command.RemoveAddress.class, Command.SetLimit.class, Command.Withdraw.class, Command.Transfer.class,
        Command.Approve.class, Command.Finish.class, Command.BeginReport.class, Command.EndReport.class,
        Command.ResumeWithdrawals.class, Command.Pay.class, Command.Correct.class, Command.BeginAudit.class,
        Command.EndAudit.class, Command.DefineAsset.class, Command.RemoveAsset.class, Row.Restore.class,
        Row.Network.class, Row.DepositAddress.class, Row.Deposit.class, Row.Payout.class, Row.Statement.class,
        Command.SetNetwork.class, Command.SupplyAddresses.class, Command.TakeAddress.class, Command.NoteDeposit.class,
        Command.NoteTransaction.class, Command.NoteStatement.class,
        Row.Level.class, Row.LevelLimit.class, Row.Verification.class,
        Command.SetLevel.class, Command.SetLevelLimit.class, Command.Verify.class,
        Row.Mailbox.class, Row.MailCode.class, Row.Notice.class,
        Command.OfferMailbox.class, Command.ConfirmMailbox.class, Command.RemoveMailbox.class, Command.OfferReset.class,
        Command.ResetByMail.class, Command.BeginNotice.class, Command.EndNotice.class,
        Row.Listening.class, Command.ExtendListenKeys.class,
        Row.WithdrawalMax.class, Row.WalletReport.class, Row.WalletInstructions.class, Message.Wait.class,
        Command.SetWithdrawalMax.class, Command.NoteWalletReport.class, Command.PauseNetwork.class, Command.RescanNetwork.class,
        Command.PassBlock.class,
        Row.Controls.class, Row.Proposal.class, Row.Payee.class, Row.CreditedAlone.class, Row.CodeAttempts.class,
        Row.RecentReference.class, Command.SetControls.class, Command.Strictly.class, Command.Propose.class,
        Command.Retract.class, Command.AttemptCode.class, Row.Fingerprints.class, Row.MasterKeys.class,
        Command.SetMasterKeys.class, Row.Backups.class, Command.NoteBackup.class, Command.NoteVerification.class,
        Row.Origin.class, Command.ImportUser.class, Command.UndoUserImport.class, Command.ImportBalance.class,
        Command.UndoBalanceImport.class, Command.RehashPassword.class, Row.Preference.class, Command.SetPreference.class,
        Row.BankTerms.class, Row.Rejection.class, Command.SetBankTerms.class, Command.ExportPayouts.class, Command.Reject.class,
        Command.CancelWithdrawal.class, Command.ImportLevel.class, Row.Told.class,
        Row.Booking.class, Row.BankBook.class, Row.BankDay.class, Row.BankColumns.class, Message.Evidence.class,
        Command.NoteBookings.class, Command.NoteBankDays.class, Command.SetBankColumns.class, Command.DecideBooking.class,
        Command.Agree.class, Command.PayFund.class, Command.DelistAtPrice.class, Command.ShareDeficit.class,
        Command.ForgetBankDay.class, Command.Block.class, Command.MoveFeesToQuote.class,
        Message.Review.class, Message.Reviewed.class, Message.Clearance.class, Row.PostalAddress.class, Command.SetBank.class,
        Command.WithdrawAtFee.class, Command.ExportBatch.class, Command.SettleBatch.class, Command.RecordPayment.class);

    /** The end of the year 9999, so that sums of times do not overflow. */
    private static final long MICROS_MAX = 253_402_300_800_000_000L;
    private static final int BITS = 7;
    private static final int MORE = 0x80;
    private static final List<Layout> LAYOUTS = IntStream.range(0, TYPES.size()).mapToObj(Layout::new).toList();
    private static final Map<Class<?>, Layout> BY_TYPE =
        LAYOUTS.stream().collect(Collectors.toMap(layout -> TYPES.get(layout.code), layout -> layout));

    private Codec() {
    }

    /** Encodes a message. Only its nullable components may be null. */
    public static byte[] encode(final Message message) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        write(message, out);
        return out.toByteArray();
    }

    /**
     * Decodes any bytes.
     *
     * @throws IllegalArgumentException if they are not exactly one message of this type
     */
    public static <M extends Message> M decode(final byte[] bytes, final Class<M> type) {
        try {
            final ByteBuffer in = ByteBuffer.wrap(bytes);
            final Object message = readMessage(type, in);
            require(!in.hasRemaining(), "bytes after the message");
            return type.cast(message);
        } catch (final BufferUnderflowException cut) {
            throw new IllegalArgumentException("the message is cut short", cut);
        }
    }

    /** The type of an encoded message, without decoding it. */
    public static Class<? extends Message> typeOf(final byte[] bytes) {
        return TYPES.get((int) readUpTo(TYPES.size() - 1, ByteBuffer.wrap(bytes)));
    }

    /** Whether the type of a message was added before another. */
    public static boolean precedes(final Message message, final Class<? extends Message> type) {
        return BY_TYPE.get(message.getClass()).code < BY_TYPE.get(type).code;
    }

    /** The components of a message, in their order. */
    public static List<Object> components(final Message message) {
        try {
            final List<Object> values = new ArrayList<>();
            for (final RecordComponent component : BY_TYPE.get(message.getClass()).components) {
                values.add(component.getAccessor().invoke(message));
            }
            return values;
        } catch (final ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The message with these components. */
    public static <M extends Message> M create(final Class<M> type, final Object... components) {
        try {
            return type.cast(BY_TYPE.get(type).constructor.newInstance(components));
        } catch (final ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * The constant of an enum with a name.
     *
     * @throws IllegalArgumentException if it has none
     */
    public static Object constant(final Class<?> type, final String name) {
        return Arrays.stream(type.getEnumConstants()).filter(each -> ((Enum<?>) each).name().equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(name + " is no " + type.getSimpleName()));
    }

    /** Microseconds since 1970. */
    public static long micros(final Instant time) {
        return time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
    }

    private static void write(final Object value, final ByteArrayOutputStream out) {
        switch (value) {
            case final Boolean flag -> out.write(flag ? 1 : 0);
            case final Number number -> writeNumber(number.longValue(), out);
            case final Instant time -> writeNumber(micros(time), out);
            case final String text -> write(text.getBytes(StandardCharsets.UTF_8), out);
            case final Enum<?> constant -> write(constant.name(), out);
            case final UUID id -> out.writeBytes(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()).array());
            case final byte[] bytes -> {
                writeNumber(bytes.length, out);
                out.writeBytes(bytes);
            }
            case final List<?> list -> {
                writeNumber(list.size(), out);
                list.forEach(each -> write(each, out));
            }
            default -> writeMessage((Message) value, out);
        }
    }

    private static void writeMessage(final Message message, final ByteArrayOutputStream out) {
        final Layout layout = BY_TYPE.get(message.getClass());
        final List<Object> values = components(message);
        writeNumber(layout.code, out);
        writeNumber(values.size(), out);
        for (int i = 0; i < values.size(); i++) {
            if (layout.areNullable[i]) {
                write(values.get(i) != null, out);
            }
            if (!layout.areNullable[i] || values.get(i) != null) {
                write(values.get(i), out);
            }
        }
    }

    private static void writeNumber(final long number, final ByteArrayOutputStream out) {
        long rest = number << 1 ^ number >> Long.SIZE - 1;
        while (rest >>> BITS != 0) {
            out.write((int) rest | MORE);
            rest >>>= BITS;
        }
        out.write((int) rest);
    }

    private static Object read(final Type type, final ByteBuffer in) {
        if (type instanceof final ParameterizedType list) {
            final List<Object> values = new ArrayList<>();
            for (long left = readUpTo(in.remaining(), in); left > 0; left--) {
                values.add(read(list.getActualTypeArguments()[0], in));
            }
            return List.copyOf(values);
        } else if (type == boolean.class) {
            return in.get() != 0;
        } else if (type == long.class || type == Long.class) {
            return readNumber(in);
        } else if (type == int.class) {
            return (int) readNumber(in);
        } else if (type == Instant.class) {
            return Instant.EPOCH.plus(readUpTo(MICROS_MAX, in), ChronoUnit.MICROS);
        } else if (type == UUID.class) {
            return new UUID(in.getLong(), in.getLong());
        } else if (type == String.class || type == byte[].class) {
            final byte[] bytes = new byte[(int) readUpTo(in.remaining(), in)];
            in.get(bytes);
            return type == String.class ? new String(bytes, StandardCharsets.UTF_8) : bytes;
        } else if (((Class<?>) type).isEnum()) {
            return constant((Class<?>) type, (String) read(String.class, in));
        }
        return readMessage((Class<?>) type, in);
    }

    /** No type contains itself, which bounds the depth. */
    private static Message readMessage(final Class<?> expected, final ByteBuffer in) {
        final Layout layout = LAYOUTS.get((int) readUpTo(TYPES.size() - 1, in));
        require(expected.isAssignableFrom(TYPES.get(layout.code)), "a message of another type");
        final Object[] values = new Object[layout.types.length];
        final long count = readUpTo(values.length, in);
        for (int i = 0; i < values.length; i++) {
            require(i < count || layout.areNullable[i], "a component is missing");
            if (i < count && (!layout.areNullable[i] || in.get() != 0)) {
                values[i] = read(layout.types[i], in);
            }
        }
        return create(TYPES.get(layout.code), values);
    }

    private static long readUpTo(final long max, final ByteBuffer in) {
        final long number = readNumber(in);
        require(number >= 0 && number <= max, "a number is out of range");
        return number;
    }

    private static long readNumber(final ByteBuffer in) {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += BITS) {
            final int next = in.get();
            zigzag |= (long) (next & MORE - 1) << shift;
            if ((next & MORE) == 0) {
                return zigzag >>> 1 ^ -(zigzag & 1);
            }
        }
        throw new IllegalArgumentException("a number is longer than 64 bits");
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static final class Layout {
        private final int code;
        private final RecordComponent[] components;
        private final Type[] types;
        private final boolean[] areNullable;
        private final Constructor<?> constructor;

        private Layout(final int code) {
            this.code = code;
            components = TYPES.get(code).getRecordComponents();
            types = Arrays.stream(components).map(RecordComponent::getGenericType).toArray(Type[]::new);
            areNullable = new boolean[components.length];
            for (int i = 0; i < components.length; i++) {
                areNullable[i] = components[i].isAnnotationPresent(Message.Nullable.class);
            }
            constructor = Arrays.stream(TYPES.get(code).getConstructors())
                .filter(each -> each.getParameterCount() == components.length).findFirst().orElseThrow();
        }
    }
}
