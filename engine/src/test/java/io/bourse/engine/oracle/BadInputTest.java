package io.bourse.engine.oracle;

import io.bourse.engine.RecordKind;
import io.bourse.engine.RejectReason;
import io.bourse.engine.SpotReasons;
import io.bourse.engine.StateVisitor;
import io.bourse.testing.Seeds;
import org.agrona.collections.LongArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Sets every field of every command to extreme values. A rejected command must change nothing, and none may throw. */
class BadInputTest {
    private static final long[] EXTREMES = {0, -1, 1, 2, 3, 255, 256, Long.MAX_VALUE, Long.MIN_VALUE, Integer.MAX_VALUE,
        Integer.MIN_VALUE, 1L << 31, 1L << 32, (1L << 32) + 1, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2 + 1, 3_037_000_500L,
        86_400_000_000_001L, 1_000_000_001L, 10_000, 1_000_001, -100_001};
    private static final int SEEDS_MIN = 6;
    private static final int SEEDS_MAX = 500;
    /** The nine seeds from this one on meet every reason. Others can take a hundred. */
    private static final long FIRST_FIXED_SEED = 23;
    private static final int WARM_UP = 300;
    private static final int HALT = 3;
    private static final int AUCTION = 6;
    private static final int TIMERS_MAX = 1_000;

    private final Set<RejectReason> met = new TreeSet<>();
    private final Set<CommandKind> tried = EnumSet.noneOf(CommandKind.class);
    private long lastId = 1L << 40;

    /** Some reasons are rare, so fixed seeds follow the random ones until all have occurred. */
    @Test
    @Tag("fuzzing")
    void shouldRefuseExtremesAndChangeNothing() {
        for (int run = 0; run < SEEDS_MIN || run < SEEDS_MAX && !isComplete(); run++) {
            final Swarm swarm = new Swarm(run < SEEDS_MIN ? Seeds.seed() + run : FIRST_FIXED_SEED + run - SEEDS_MIN);
            final Generator generator = new Generator(swarm);
            final NaiveEngine oracle = new NaiveEngine(swarm.limits);
            final EngineDriver driver = new EngineDriver(swarm.limits);
            generator.setUp().forEach(command -> execute(command, oracle, driver));
            final List<Command> examples = new ArrayList<>();
            for (int i = 0; i < WARM_UP; i++) {
                final Command command = generator.next(oracle);
                execute(command, oracle, driver);
                examples.removeIf(example -> example.kind() == command.kind());
                examples.add(command);
            }
            tryReplacingTradedOrders(oracle, driver);
            for (final Command example : examples) {
                tried.add(example.kind());
                tryEveryField(example, false, oracle, driver);
                tryEveryField(example, true, oracle, driver);
                for (final long extreme : EXTREMES) {
                    check(new Command(example.kind(), oracle.state.nowNs, extreme, example.fields()), oracle, driver);
                }
            }
            // The same orders when their accounts are blocked, when the disks are nearly full, and when a market is halted.
            examples.removeIf(example -> example.kind() != CommandKind.NEW_ORDER && example.kind() != CommandKind.REPLACE);
            execute(new Command(CommandKind.STORAGE, oracle.state.nowNs, 0, new long[] {0, 1, 1}), oracle, driver);
            examples.forEach(example -> tryEveryField(example, true, oracle, driver));
            execute(new Command(CommandKind.STORAGE, oracle.state.nowNs, 0, new long[] {0, 1, 0}), oracle, driver);
            execute(new Command(CommandKind.INSTRUMENT_STATE, oracle.state.nowNs, 0, new long[] {1, AUCTION}), oracle, driver);
            examples.forEach(example -> tryField(anew(example), Command.TIME_IN_FORCE, NaiveOrder.IOC, oracle, driver));
            final Command halt = new Command(CommandKind.INSTRUMENT_STATE, oracle.state.nowNs, 0, new long[] {1, HALT});
            execute(halt, oracle, driver);
            examples.forEach(example -> tryField(example, Command.INSTRUMENT, 1, oracle, driver));
            for (final Command example : examples) {
                execute(new Command(CommandKind.BLOCK_ACCOUNT, oracle.state.nowNs, 0, new long[] {example.accountId(), 1}),
                    oracle, driver);
                tryEveryField(example, true, oracle, driver);
            }
        }
        assertEquals(EnumSet.noneOf(RejectReason.class), missing(), "no field of any command was refused with these");
        assertEquals(EnumSet.allOf(CommandKind.class), tried);
    }

    private boolean isComplete() {
        return missing().isEmpty() && tried.size() == CommandKind.values().length;
    }

    private Set<RejectReason> missing() {
        final Set<RejectReason> missing = EnumSet.copyOf(SpotReasons.REJECTS);
        missing.removeAll(met);
        // Needs a market without a trade, which is in SchemaBadInputTest.
        missing.remove(RejectReason.NO_REFERENCE_PRICE);
        // Applies only to client sessions, which these commands do not use.
        missing.remove(RejectReason.UNKNOWN_SESSION);
        return missing;
    }

    /** The examples replace orders that have closed, so they never reach the checks on executed quantity. */
    private void tryReplacingTradedOrders(final NaiveEngine oracle, final EngineDriver driver) {
        for (final NaiveOrder order : oracle.state.open.stream().filter(it -> it.executed > 0).toList()) {
            final long[] fields = new long[CommandKind.REPLACE.fieldCount()];
            fields[Command.ORIGINAL] = order.id;
            fields[Command.MODE] = NaiveOrderCommands.ONLY_UNFILLED;
            check(new Command(CommandKind.REPLACE, oracle.state.nowNs, order.accountId, fields), oracle, driver);
        }
    }

    private void tryEveryField(
        final Command example, final boolean anew, final NaiveEngine oracle, final EngineDriver driver) {
        for (int field = 0; field < example.fields().length; field++) {
            for (final long extreme : EXTREMES) {
                tryField(anew ? anew(example) : example, field, extreme, oracle, driver);
            }
        }
    }

    /** Copies the command with an unused id, so that it passes the duplicate check. */
    private Command anew(final Command example) {
        final long[] fields = example.fields().clone();
        for (int field = 0; field < fields.length; field++) {
            final String name = example.kind().fieldName(field);
            if (name.equals("low")) {
                fields[field] = ++lastId;
            } else if (name.matches("(.*\\.)?id[0-3]") && fields.length >= Command.ORDER_FIELDS) {
                fields[field] = 0;
            }
        }
        return new Command(example.kind(), example.timestampNs(), example.accountId(), fields);
    }

    private void tryField(
        final Command example, final int field, final long extreme, final NaiveEngine oracle, final EngineDriver driver) {
        final long[] fields = example.fields().clone();
        fields[field] = example.kind().fit(field, extreme);
        check(new Command(example.kind(), oracle.state.nowNs, example.accountId(), fields), oracle, driver);
    }

    private void check(final Command command, final NaiveEngine oracle, final EngineDriver driver) {
        if (command.kind() == CommandKind.LOGON || command.kind() == CommandKind.GATEWAY_CLOSED ||
            command.kind() == CommandKind.RULES) {
            return;
        }
        if (command.kind() == CommandKind.STORAGE) {
            execute(command, oracle, driver);
            execute(new Command(CommandKind.STORAGE, oracle.state.nowNs, 0, new long[]{0, 1, 0}), oracle, driver);
            return;
        }
        // Drain due work first, so that it is not mistaken for an effect of the command.
        for (int i = 0; i == 0 || i < TIMERS_MAX && driver.engine.nextDeadlineNs() <= oracle.state.nowNs; i++) {
            execute(new Command(CommandKind.TIMER, oracle.state.nowNs, 0, new long[0]), oracle, driver);
        }
        final long[] before = state(driver);
        execute(command, oracle, driver);
        final RejectReason reason = resultOf(oracle.state.log);
        if (reason != null) {
            met.add(reason);
            final long cancellingModes = NaiveOrderCommands.CANCEL_REGARDLESS |
                (reason == RejectReason.ORDER_ALREADY_TRADED ? NaiveOrderCommands.KEEP_TOTAL : 0);
            if (command.kind() != CommandKind.REPLACE || (command.field(Command.MODE) & cancellingModes) == 0) {
                assertArrayEquals(before, state(driver), command.toString());
            }
        }
    }

    private static void execute(final Command command, final NaiveEngine oracle, final EngineDriver driver) {
        oracle.execute(command);
        driver.execute(command);
        if (!driver.recorder.log.isSame(oracle.state.log)) {
            assertEquals(oracle.state.log.toString(), driver.recorder.log.toString(), command.toString());
        }
    }

    /** Returns the state without the gateway's sequence number. */
    private static long[] state(final EngineDriver driver) {
        final LongArrayList fields = new LongArrayList();
        driver.engine.accept(new StateVisitor() {
            private boolean counts;

            @Override
            public void record(final RecordKind kind) {
                counts = kind != RecordKind.GATEWAY;
            }

            @Override
            public void field(final String name, final long value) {
                if (counts) {
                    fields.addLong(value);
                }
            }
        });
        return fields.toLongArray();
    }

    private static RejectReason resultOf(final EventLog log) {
        int i = 0;
        while (EventKind.VALUES[(int) log.at(i)] != EventKind.RESULT) {
            i += 1 + EventKind.VALUES[(int) log.at(i)].fieldCount();
        }
        return RejectReason.of((int) log.at(i + 1));
    }
}
