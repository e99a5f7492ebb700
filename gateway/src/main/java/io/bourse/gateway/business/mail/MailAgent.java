package io.bourse.gateway.business.mail;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.Notice;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.gateway.business.users.Mailboxes;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.http.Brand;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.net.Deadline;
import io.bourse.schema.RowChangedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.RowEvents;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import org.agrona.DirectBuffer;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Hands the notices of the log to a mail server, on a thread of its own. The cluster gives each to one gateway at a time, and
 * keeps it until a server has taken it. After a crash in between it is sent again, with the same Message-ID.
 */
public final class MailAgent implements ClusterEventListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MailAgent.class);
    private static final int BATCH = 50;
    /** Without events it still looks, for notices that another gateway has begun and not ended. */
    private static final long LOOK_MS = 30_000;
    private static final long PAUSE_MS_MIN = 1_000;
    private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
    /** After a server has refused one mail for the time being, for each attempt so far. */
    private static final Duration DEFERRAL = Duration.ofMinutes(1);
    private static final Duration DEFERRAL_MAX = Duration.ofHours(1);

    private final RowEvents rows = new RowEvents();
    private final Semaphore news = new Semaphore(0);
    private final Registry registry;
    private final Mailboxes mailboxes;
    private final MailOptions options;
    private final Brand brand;
    private final Session session;
    private final Gauge age;
    private final Thread thread = Thread.ofPlatform().daemon().name("mail").unstarted(this::run);
    /** Since when the oldest of the next notices has been waiting; null for none. */
    private volatile Instant waitingSince;
    private String problem;
    /** Whether the last email has failed for a reason that is not its recipient. */
    private boolean isSenderRejected;

    /**
     * Starts the thread.
     *
     * @param caFile the authorities that the gateway trusts beside those of Java; null for none
     */
    public MailAgent(
        final Registry registry, final Mailboxes mailboxes, final MailOptions options, final Path caFile, final Brand brand) {
        this.brand = brand;
        this.registry = registry;
        this.mailboxes = mailboxes;
        this.options = options;
        session = options.session(caFile);
        age = Gauge.builder("bourse.gateway.unsent.mail.seconds", this::waitingSeconds)
            .description("Age of the oldest email that is to be sent next; else 0").register(Metrics.globalRegistry);
        thread.start();
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        if (EventFrame.templateId(buffer, offset) == RowChangedDecoder.TEMPLATE_ID) {
            final byte[] row = rows.onEvent(buffer, offset);
            if (row != null && Codec.typeOf(row) == Notice.class && !rows.isRemoved() && news.availablePermits() == 0) {
                news.release();
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        Metrics.globalRegistry.remove(age);
    }

    private long waitingSeconds() {
        final Instant since = waitingSince;
        return since == null ? 0 : Math.max(0, Duration.between(since, Instant.now()).toSeconds());
    }

    private void run() {
        long pauseMs = PAUSE_MS_MIN;
        try {
            while (true) {
                try {
                    final long waitMs = sendDue();
                    onProblem(null);
                    pauseMs = PAUSE_MS_MIN;
                    news.tryAcquire(waitMs, TimeUnit.MILLISECONDS);
                } catch (final MessagingException | RuntimeException failure) {
                    // An outage of the cluster has warnings of its own.
                    if (failure instanceof MessagingException || !RequestErrors.of(failure).isUnavailable()) {
                        onProblem(failure.toString());
                    }
                    // New notices must not shorten the pause after a failure.
                    Thread.sleep(pauseMs);
                    pauseMs = Math.min(LOOK_MS, 2 * pauseMs);
                }
            }
        } catch (final InterruptedException closed) {
            LOG.debug("mail stops");
        }
    }

    /** Connects first, so that a server that is down adds nothing to the log. Returns the time until it should look again. */
    private long sendDue() throws MessagingException {
        final List<Notice> next = registry.list(Notice.class, Index.NOTICE_BY_DUE.path(), null, BATCH);
        waitingSince = next.stream().map(each -> waitingSince(each, isSenderRejected)).min(Instant::compareTo).orElse(null);
        final Instant now = Instant.now();
        final List<Notice> due = next.stream().filter(each -> isDue(each, now)).toList();
        if (due.isEmpty()) {
            return next.isEmpty() ? LOOK_MS : Math.min(LOOK_MS, Duration.between(now, next.getFirst().due()).toMillis() + 1);
        }
        boolean hasSent = false;
        try (Transport server = session.getTransport("smtp")) {
            inTime(server::connect);
            for (final Notice notice : due) {
                if (registry.executeUnless(Refusal.NOT_DUE, new Command.BeginNotice(notice.userId(), notice.number()))) {
                    send(server, notice);
                    hasSent = true;
                }
            }
        }
        return hasSent ? 0 : PAUSE_MS_MIN;
    }

    /** The pause after a server has deferred a recipient does not count as waiting. */
    static Instant waitingSince(final Notice notice, final boolean isSenderRejected) {
        return isSenderRejected ? notice.created() : notice.due();
    }

    /** A first attempt is due at once, also if the cluster's clock is ahead of this one. */
    static boolean isDue(final Notice notice, final Instant now) {
        return notice.attempts() == 0 || !notice.due().isAfter(now);
    }

    private void send(final Transport server, final Notice notice) throws MessagingException {
        Long pauseMs = Math.min(DEFERRAL_MAX.toMillis(), DEFERRAL.toMillis() * (notice.attempts() + 1));
        try {
            final MimeMessage message = message(notice);
            inTime(() -> server.sendMessage(message, message.getAllRecipients()));
            pauseMs = null;
            isSenderRejected = false;
        } catch (final SendFailedException refused) {
            final Exception cause = Objects.requireNonNullElse(refused.getNextException(), refused);
            final String reply = String.valueOf(cause.getMessage()).replace(notice.address(), "...").strip();
            final Rejection rejection =
                cause instanceof SMTPAddressFailedException ? Rejection.ofRecipient(reply) : Rejection.SENDER;
            LOG.warn("the mail server has rejected an email to the user {}, which is {}: {}", notice.userId(),
                rejection == Rejection.PERMANENT ? "dropped" : "sent again later", reply);
            pauseMs = rejection == Rejection.PERMANENT ? null : pauseMs;
            isSenderRejected = rejection == Rejection.SENDER;
        } catch (final MessagingException failure) {
            isSenderRejected = true;
            throw failure;
        } finally {
            registry.execute(new Command.EndNotice(notice.userId(), notice.number(), pauseMs));
        }
    }

    private interface Call {
        void run() throws MessagingException;
    }

    private static void inTime(final Call call) throws MessagingException {
        try {
            Deadline.of(CALL_LIMIT, () -> {
                call.run();
                return null;
            });
        } catch (final IOException failure) {
            throw failure.getCause() instanceof MessagingException own ? own : new MessagingException("SMTP", failure);
        }
    }

    private MimeMessage message(final Notice notice) throws MessagingException {
        final Letter.Reader reader = new Letter.Reader(
            registry.get(Row.User.class, Index.USER.path(notice.userId())).map(Row.User::username).orElse(""),
            mailboxes.language(notice.userId()));
        final Letter letter = Letter.of(notice, reader, mailboxes::code, brand);
        final InternetAddress sender = options.sender();
        final MimeMessage message = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + UUID.nameUUIDFromBytes(notice.paths().getFirst()) +
                    sender.getAddress().substring(sender.getAddress().lastIndexOf('@')) + ">");
            }
        };
        message.setFrom(sender);
        message.setRecipient(Message.RecipientType.TO, new InternetAddress(notice.address(), true));
        message.setSubject(letter.subject(), StandardCharsets.UTF_8.name());
        message.setSentDate(Date.from(notice.created()));
        message.setHeader("Auto-Submitted", "auto-generated");
        message.setText(letter.text(), StandardCharsets.UTF_8.name());
        message.saveChanges();
        return message;
    }

    private void onProblem(final String now) {
        if (now != null && !now.equals(problem)) {
            LOG.warn("emails wait, because {} does not take them: {}", options.url(), now);
        } else if (now == null && problem != null) {
            LOG.info("{} takes emails again", options.url());
        }
        problem = now;
    }
}
