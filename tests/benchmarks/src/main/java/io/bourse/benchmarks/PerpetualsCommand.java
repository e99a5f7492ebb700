package io.bourse.benchmarks;

import io.bourse.engine.TimeInForce;
import picocli.CommandLine.Command;

import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.bourse.benchmarks.PerpetualRig.PERPETUAL;
import static io.bourse.benchmarks.PerpetualRig.PRICE;
import static io.bourse.benchmarks.PerpetualRig.RICH;
import static io.bourse.benchmarks.PerpetualRig.SPOT;

/** Measures the engine on a perpetual. Each subject takes turns with its reference, and times are those of the processor. */
@Command(name = "perpetuals", mixinStandardHelpOptions = true, description =
    "Measures orders, mark prices, liquidations and the heap of a perpetual, each against a reference.")
final class PerpetualsCommand implements Runnable {
    private static final int WARM_UPS = 4;
    private static final int ROUNDS = 9;
    private static final int TRADERS = 1_000;
    private static final int RESTING = 10 * TRADERS;
    private static final int FLOW_STEPS = 300_000;
    private static final int MARKS = 2_000;
    private static final int POSITIONS = 100_000;
    private static final int LIQUIDATED = 10_000;
    /** Of a million accounts, one is the clearing account. */
    private static final int MANY_POSITIONS = 999_998;
    /** The fund and deleveraging wait five seconds for the book. */
    private static final int CRASH_SECONDS = 6;
    private static final long CRASH_PRICE = PRICE * 955 / 1_000;

    @Override
    public void run() {
        System.out.printf("%-66s %10s %10s %7s%n", "median of " + ROUNDS + " rounds", "us", "to us", "ratio");
        compare("time of a flow on spot, to the same on a perpetual", () -> flow(SPOT), () -> flow(PERPETUAL));
        compareMarks();
        compare("longest command of 10,000 liquidations, to taking 1,000 makers", PerpetualsCommand::longestOfCrash,
            PerpetualsCommand::takeMakers);
        final PerpetualRig rig = new PerpetualRig(MANY_POSITIONS, 0);
        final long before = Bench.usedHeapBytes();
        open(rig, MANY_POSITIONS);
        System.out.printf(Locale.ROOT, "%,d MB of heap hold %,d positions with their wallets%n",
            (Bench.usedHeapBytes() - before) / 1_000_000,
            rig.positionCount());
    }

    private static void compareMarks() {
        final PerpetualRig large = open(new PerpetualRig(POSITIONS, 0), POSITIONS);
        final PerpetualRig small = open(new PerpetualRig(TRADERS, 0), TRADERS);
        compare("2,000 marks that liquidate nobody, 100,000 positions to 1,000", () -> marks(large), () -> marks(small));
    }

    private static void compare(final String name, final LongSupplier subject, final LongSupplier reference) {
        final List<long[]> rounds = Stream.generate(() -> new long[] {subject.getAsLong(), reference.getAsLong()})
            .limit(WARM_UPS + ROUNDS).skip(WARM_UPS).sorted(Comparator.comparingDouble(it -> (double) it[0] / it[1])).toList();
        final long[] median = rounds.get(ROUNDS / 2);
        System.out.printf(Locale.ROOT, "%-66s %,10d %,10d %7.2f%n", name, median[0] / 1_000, median[1] / 1_000,
            (double) median[0] / median[1]);
    }

    /** Each step replaces a resting order, and every tenth also trades. */
    private static long flow(final int market) {
        final PerpetualRig rig = new PerpetualRig(TRADERS, 0);
        LongStream.rangeClosed(1, TRADERS).forEach(account -> rig.transfer(account, RICH));
        final SplittableRandom random = new SplittableRandom(1);
        final long[] orderIds = new long[RESTING];
        return time(() -> IntStream.range(0, FLOW_STEPS).forEach(step -> {
            final int slot = random.nextInt(RESTING);
            final int account = 1 + slot % TRADERS;
            final long sign = random.nextBoolean() ? 1 : -1;
            if (orderIds[slot] != 0) {
                rig.cancel(account, orderIds[slot]);
            }
            orderIds[slot] = rig.order(account, market, sign * random.nextInt(1, 20), PRICE - sign * random.nextInt(1, 100),
                TimeInForce.GTC);
            if (step % 10 == 0) {
                rig.order(account, market, sign * random.nextInt(1, 20), PRICE + sign * 100, TimeInForce.IOC);
            }
        }));
    }

    private static long marks(final PerpetualRig rig) {
        return time(() -> IntStream.range(0, MARKS).forEach(i -> rig.mark(PRICE + i % 100)));
    }

    /** Odd accounts are long. Every tenth account has a leverage of almost 20, and the others of 2 to 5. */
    private static PerpetualRig open(final PerpetualRig rig, final int count) {
        for (int account = 1; account <= count; account++) {
            rig.transfer(account, account % 10 == 1 ? PRICE / 19 : PRICE / 5 + account * 7_919L % (PRICE * 3 / 10));
            rig.order(account, PERPETUAL, account % 2 == 1 ? 1 : -1, PRICE, TimeInForce.GTC);
        }
        return rig;
    }

    /** The book, the fund and deleveraging each take a third of the positions. */
    private static long longestOfCrash() {
        final PerpetualRig rig = open(new PerpetualRig(POSITIONS, LIQUIDATED / 3), POSITIONS);
        IntStream.rangeClosed(1, LIQUIDATED / 3).forEach(i -> rig.order(2L * i, PERPETUAL, 1, CRASH_PRICE, TimeInForce.GTC));
        System.gc();
        long longest = 0;
        for (int second = 0; second < CRASH_SECONDS; second++) {
            longest = Math.max(longest, time(() -> rig.mark(CRASH_PRICE)));
            while (rig.hasDueWork()) {
                longest = Math.max(longest, time(rig::timer));
            }
        }
        if (!LongStream.range(0, LIQUIDATED).allMatch(i -> rig.isFlat(10 * i + 1))) {
            throw new BenchException("the crash has not liquidated " + LIQUIDATED + " positions");
        }
        return longest;
    }

    private static long takeMakers() {
        final PerpetualRig rig = open(new PerpetualRig(POSITIONS, 0), POSITIONS);
        rig.transfer(1, RICH);
        IntStream.rangeClosed(1, TRADERS).forEach(i -> rig.order(10L * i, PERPETUAL, -1, PRICE, TimeInForce.GTC));
        System.gc();
        return time(() -> rig.order(1, PERPETUAL, TRADERS, PRICE, TimeInForce.IOC));
    }

    private static long time(final Runnable work) {
        final long begunNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        work.run();
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begunNs;
    }
}
