package io.bourse.deploy.warmup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Silences all loggers but one until it is closed, because an operator would take the lines of the scratch exchange for those of
 * the real one. If that logger has the level DEBUG, nothing is silenced.
 */
final class LogSilence extends TurboFilter implements AutoCloseable {
    private final LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final String exempt;

    LogSilence(final org.slf4j.Logger exempt) {
        this.exempt = exempt.getName();
        if (!exempt.isDebugEnabled()) {
            start();
            loggers.addTurboFilter(this);
        }
    }

    @Override
    public FilterReply decide(
        final Marker marker, final Logger logger, final Level level, final String format, final Object[] parameters,
        final Throwable failure) {
        return exempt.equals(logger.getName()) ? FilterReply.NEUTRAL : FilterReply.DENY;
    }

    @Override
    public void close() {
        loggers.getTurboFilterList().remove(this);
    }
}
