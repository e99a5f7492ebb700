package io.bourse.simulator;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.bourse.gateway.transport.identity.Audit;
import io.bourse.simulator.host.Scheduler;
import org.slf4j.LoggerFactory;

import java.util.stream.Collectors;

/** Puts the log of the simulated processes into the trace. An error in the log is a violation. */
final class TraceAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final Scheduler scheduler;

    private TraceAppender(final Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Directs the log to the trace of a run. */
    static void use(final Scheduler scheduler) {
        final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        final TraceAppender appender = new TraceAppender(scheduler);
        appender.start();
        root.detachAndStopAllAppenders();
        root.setLevel(Level.INFO);
        root.addAppender(appender);
    }

    @Override
    protected void append(final ILoggingEvent event) {
        final String host = scheduler.running().name();
        final String text = event.getFormattedMessage();
        scheduler.trace().note(host, "logs " + event.getLevel() + ": " + text);
        // A gateway without a leader cannot add the outcome to an entry of the audit log, and says so.
        final boolean isExcused = event.getLoggerName().equals(Audit.class.getName());
        if (event.getLevel() == Level.ERROR && !isExcused || isDefect(event.getThrowableProxy())) {
            scheduler.trace().violation(host, "The process " + host + " has logged an error: " + text + "\n" +
                ThrowableProxyUtil.asString(event.getThrowableProxy()).lines().limit(20).collect(Collectors.joining("\n")));
        }
    }

    /** Netty only warns of an exception in a task or a handler. */
    private static boolean isDefect(final IThrowableProxy failure) {
        return failure != null && (failure.getClassName().startsWith("java.lang.") || isDefect(failure.getCause()));
    }
}
