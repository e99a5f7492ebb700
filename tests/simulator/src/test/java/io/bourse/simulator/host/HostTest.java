package io.bourse.simulator.host;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class HostTest {
    private final Object monitor = new Object();

    @Test
    void shouldRunTheSameWhileARealThreadHoldsAMonitor() throws InterruptedException {
        final List<Long> undisturbed = timesOfARun();
        final CountDownLatch held = new CountDownLatch(1);
        Thread.ofPlatform().start(() -> {
            synchronized (monitor) {
                held.countDown();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
            }
        });
        held.await();

        assertEquals(undisturbed, timesOfARun());
        assertEquals(2, undisturbed.size());
    }

    private List<Long> timesOfARun() {
        final Scheduler scheduler = new Scheduler(1);
        final Host host = new Host(scheduler, "host");
        final List<Long> times = new ArrayList<>();
        host.threads().start(() -> {
            synchronized (monitor) {
                times.add(scheduler.nowNs());
            }
            host.sleep(TimeUnit.SECONDS.toNanos(1));
            times.add(scheduler.nowNs());
        });
        scheduler.runFor(TimeUnit.SECONDS.toNanos(2));
        assertEquals(List.of(), scheduler.trace().violations());
        return times;
    }
}
