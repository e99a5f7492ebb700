package io.bourse.gateway.mail;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.bourse.gateway.testing.Certificates;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.nio.file.Path;
import javax.net.ssl.SSLSocketFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class MailTlsTest {
    private static final long START_MS = 60_000;

    private static GreenMail server;
    private static SSLSocketFactory trusting;

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        trusting = Certificates.trusting(Certificates.certificate(folder, "mail")).getSocketFactory();
        System.setProperty("greenmail.tls.keystore.file", folder.resolve("mail").toString());
        System.setProperty("greenmail.tls.keystore.password", "password");
        final ServerSetup[] setups = {new ServerSetup(0, "127.0.0.1", "smtps"), new ServerSetup(0, "127.0.0.1", "smtp")};
        for (final ServerSetup setup : setups) {
            setup.setServerStartupTimeout(START_MS);
        }
        server = new GreenMail(setups);
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop();
    }

    @Test
    void shouldSendOnlyToATrustedCertificateOfThatName() throws MessagingException {
        final int port = server.getSmtps().getPort();
        assertRefused("PKIX", "smtps://localhost:" + port, null);
        assertRefused("subject alternative name", "smtps://127.0.0.1:" + port, trusting);
        send("smtps://localhost:" + port, trusting);
        assertEquals(1, server.getReceivedMessages().length);
    }

    /** This spelling of the loopback address counts as another machine. */
    @Test
    void shouldSendNothingInClearToAnotherMachine() {
        assertRefused("STARTTLS is required", "smtp://[::ffff:127.0.0.1]:" + server.getSmtp().getPort(), null);
    }

    private static void assertRefused(final String reason, final String url, final SSLSocketFactory trust) {
        final String failure = assertThrows(MessagingException.class, () -> send(url, trust)).toString();
        assertTrue(failure.contains(reason), failure);
    }

    private static void send(final String url, final SSLSocketFactory trust) throws MessagingException {
        final Session session = CommandLine.populateCommand(new MailOptions(), "--mail-url", url).session();
        if (trust != null) {
            session.getProperties().put("mail.smtp.ssl.socketFactory", trust);
            session.getProperties().put("mail.smtp.socketFactory.fallback", "false");
        }
        final MimeMessage message = new MimeMessage(session);
        message.setFrom("mail@example.org");
        message.setText("text");
        try (Transport transport = session.getTransport("smtp")) {
            transport.connect();
            transport.sendMessage(message, InternetAddress.parse("alice@example.org"));
        }
    }
}
