package io.bourse.benchmarks;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import java.util.concurrent.TimeUnit;

/**
 * Cost of a command in a book of a given size, with 1,000 or 60,000 prices. Each operation leaves the size of the book
 * unchanged: an add includes its cancel, and a match includes the orders that refill the book. The difference between two
 * benchmarks gives the cost of a single command.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 2, jvmArgsAppend = {"-XX:+UseSerialGC", "-Xms2g", "-Xmx2g", "-XX:+UseTransparentHugePages",
    "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "--enable-native-access=ALL-UNNAMED"})
public class BookBenchmark {
    private static final int MASS = 1_000;

    /** Number of resting orders. */
    @Param({"1000", "100000"})
    private int resting;

    /** Number of prices per side. */
    @Param({"500", "30000"})
    private int prices;

    private FilledBook book;

    /** Fills the book. */
    @Setup
    public void fill() {
        book = new FilledBook(resting, prices);
    }

    /** Adds a resting order and cancels it. */
    @Benchmark
    public long addAndCancelNew() {
        return book.addAndCancel();
    }

    /** Cancels a random resting order and adds another one. */
    @Benchmark
    public long cancelAnyAndAdd() {
        return book.replaceAny();
    }

    /** Amends the price of a random resting order. */
    @Benchmark
    public long amendAny() {
        return book.amendAny();
    }

    /** Matches one resting order and adds another one. */
    @Benchmark
    public long match1() {
        return book.matchAndRefill(1);
    }

    /** Matches ten resting orders and adds ten others. */
    @Benchmark
    public long match10() {
        return book.matchAndRefill(10);
    }

    /** Cancels 1,000 orders one after the other and adds as many. The reported time is per order. */
    @Benchmark
    @OperationsPerInvocation(MASS)
    public long massCancelAndAdd1000() {
        return book.massCancelAndRefill(MASS);
    }
}
