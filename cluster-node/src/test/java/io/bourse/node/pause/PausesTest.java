package io.bourse.node.pause;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.aeron.cluster.service.ClusteredService;
import io.bourse.node.TestCluster;
import io.bourse.schema.CancelAllEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.WithDeadlineEncoder;
import io.bourse.wire.MessageBatch;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PausesTest {
    private final Map<PauseCause, Long> longestNs = new ConcurrentHashMap<>();

    @BeforeEach
    void listen() {
        Pauses.listener((cause, durationNs) -> longestNs.merge(cause, durationNs, Math::max));
    }

    @Test
    void shouldCountALongStepAndNameItsMessages() {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[512]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final MessageBatch batch = new MessageBatch();
        batch.add(message, 0, new CancelAllEncoder().wrapAndApplyHeader(message, 0, header).limit());
        batch.add(message, 0, new NewOrderEncoder().wrapAndApplyHeader(message, 0, header).limit());
        final int enclosed = new WithDeadlineEncoder().wrapAndApplyHeader(message, 0, header).limit();
        batch.add(message, 0, new NewOrderEncoder().wrapAndApplyHeader(message, enclosed, header).limit());
        batch.add(message, 0, enclosed + 3);
        final ClusteredService slow = (ClusteredService) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{ClusteredService.class}, (proxy, method, arguments) -> {
                Thread.sleep(110);
                return null;
            });

        final List<String> lines = linesOf(() ->
            new TimedService("member-7", slow).onSessionMessage(null, 0, batch.buffer(), batch.offset(), batch.length(), null));

        assertTrue(longestNs.get(PauseCause.COMMAND) >= 110_000_000);
        assertEquals(List.of("member-7 paused for N ms in a log entry with 1 CancelAll, 2 NewOrder, 1 unknown"),
            lines.stream().filter(line -> line.startsWith("member-7")).map(line -> line.replaceAll("\\d{3,}", "N")).toList());
    }

    @Test
    void shouldCountACollection() {
        Pauses.watchCollections();
        System.gc();
        TestCluster.await("the collection", () -> longestNs.containsKey(PauseCause.COLLECTION));
    }

    private static List<String> linesOf(final Runnable work) {
        final List<String> lines = new CopyOnWriteArrayList<>();
        final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(final ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        final Logger logger = (Logger) LoggerFactory.getLogger(Pauses.class);
        logger.setLevel(Level.INFO);
        appender.start();
        logger.addAppender(appender);
        work.run();
        logger.detachAppender(appender);
        return lines;
    }
}
