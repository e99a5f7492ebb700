package io.bourse.persistence.write;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FailureLogTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(PersistenceAgent.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final FailureLog failures = new FailureLog();

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    @Test
    void shouldLogALastingRejectionAsAnErrorWithItsCause() {
        failures.onFailure("no replica identity", "55000", 0);
        failures.onFailure("no replica identity", "55000", FailureLog.REJECTION_NS_MAX - 1);
        assertEquals(List.of(), errors());

        failures.onFailure("no replica identity", "55000", FailureLog.REJECTION_NS_MAX);
        assertEquals(1, errors().size());
        assertTrue(errors().getFirst().matches("PostgreSQL rejects .* 15 s: no replica identity.*"), errors()::toString);
    }

    @Test
    void shouldGiveAnOutageMoreTimeAndForgetItAfterAWrite() {
        failures.onFailure("refused", "08001", 0);
        failures.onFailure("starting up", "57P03", FailureLog.OUTAGE_NS_MAX - 1);
        failures.onSuccess();
        failures.onFailure("refused", "08001", FailureLog.OUTAGE_NS_MAX);
        assertEquals(List.of(), errors());

        failures.onFailure("refused", "08001", 2 * FailureLog.OUTAGE_NS_MAX);
        assertTrue(errors().getFirst().startsWith("PostgreSQL is unreachable"), errors()::toString);
    }

    private List<String> errors() {
        return lines.list.stream().filter(line -> line.getLevel() == Level.ERROR).map(ILoggingEvent::getFormattedMessage)
            .toList();
    }
}
