package io.bourse.deploy.roles;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import org.slf4j.Logger;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Sets the format and the levels of the log of a role. The levels follow changes of the host's file. */
public final class RoleLog {
    private static final long RELOAD_S = 2;

    private final LoggerContext context;
    private final Path file;
    private final HostRole role;
    /** The levels that loggers had before the file changed them; null for an inherited one. */
    private final Map<String, Level> defaults = new HashMap<>();
    private String levels = "";
    private String problem = "";

    /** @throws IllegalArgumentException if the format or a level is unknown */
    public RoleLog(final LoggerContext context, final HostFile host, final HostRole role) {
        this.context = context;
        this.file = host.path();
        this.role = role;
        final String format = host.value(role, HostFile.LOG_FORMAT).orElse("text");
        if ("json".equals(format)) {
            writeJson();
        } else if (!"text".equals(format)) {
            throw new IllegalArgumentException(HostFile.LOG_FORMAT + " must be text or json, not " + format);
        }
        setLevels(host);
    }

    /** Follows the file until the process ends. */
    public void follow() {
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("log-levels").factory())
            .scheduleWithFixedDelay(this::reload, RELOAD_S, RELOAD_S, TimeUnit.SECONDS);
    }

    /** An invalid file changes nothing and is reported once. */
    void reload() {
        try {
            setLevels(HostFile.read(file));
            problem = "";
        } catch (final IllegalArgumentException wrong) {
            if (!problem.equals(wrong.getMessage())) {
                problem = wrong.getMessage();
                context.getLogger(RoleLog.class).warn("the log levels stay as they are: {}", problem);
            }
        }
    }

    private void setLevels(final HostFile host) {
        final String text = host.value(role, HostFile.LOG_LEVEL).orElse("");
        if (text.equals(levels)) {
            return;
        }
        final Map<String, Level> wanted = text.isEmpty() ? Map.of() : parse(text);
        defaults.forEach((name, level) -> context.getLogger(name).setLevel(level));
        defaults.clear();
        context.getLogger(RoleLog.class).info("log levels: {}", text.isEmpty() ? "default" : text);
        wanted.forEach((name, level) -> {
            defaults.put(name, context.getLogger(name).getLevel());
            context.getLogger(name).setLevel(level);
        });
        levels = text;
    }

    private static Map<String, Level> parse(final String text) {
        final Map<String, Level> levelsByLogger = new HashMap<>();
        for (final String part : text.split(",")) {
            final String[] words = part.split("=", 2);
            final Level level = Level.toLevel(words[words.length - 1].strip(), null);
            if (level == null) {
                throw new IllegalArgumentException(HostFile.LOG_LEVEL + " must be like 'warn, io.bourse.gateway=debug', with "
                    + "trace, debug, info, warn, error or off, not: " + part.strip());
            }
            levelsByLogger.put(words.length == 1 ? Logger.ROOT_LOGGER_NAME : words[0].strip(), level);
        }
        return levelsByLogger;
    }

    private void writeJson() {
        final JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithFormattedMessage(true);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders().forEachRemaining(appender -> {
            if (appender instanceof final OutputStreamAppender<ILoggingEvent> stream) {
                stream.setEncoder(encoder);
            }
        });
    }
}
