package io.bourse.gateway.business.mail;

import io.bourse.gateway.testing.Certificates;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The relays are the test's own, because GreenMail has one certificate for the whole JVM, which other tests share. */
final class MailTlsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static Path authority;
    private static SSLContext relayContext;

    @BeforeAll
    static void start(@TempDir final Path folder) throws Exception {
        Certificates.certificate(folder, "mail");
        authority = folder.resolve("mail.crt");
        final char[] password = "password".toCharArray();
        final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(folder.resolve("mail").toFile(), password), password);
        relayContext = SSLContext.getInstance("TLS");
        relayContext.init(keys.getKeyManagers(), null, null);
    }

    @Test
    void shouldSendOnlyToATrustedCertificateOfThatName() throws Exception {
        try (ServerSocket relay = relayContext.getServerSocketFactory().createServerSocket(0, 1, LOOPBACK)) {
            final int port = relay.getLocalPort();
            serveOneClient(relay);
            assertRefused("PKIX", "smtps://localhost:" + port, null);
            serveOneClient(relay);
            assertRefused("subject alternative name", "smtps://127.0.0.1:" + port, authority);
            final Future<Boolean> hasReceived = serveOneClient(relay);
            send("smtps://localhost:" + port, authority);
            assertTrue(hasReceived.get());
        }
    }

    /** This spelling of the loopback address counts as another machine. */
    @Test
    void shouldSendNothingInClearToAnotherMachine() throws Exception {
        try (ServerSocket relay = new ServerSocket(0, 1, LOOPBACK)) {
            serveOneClient(relay);
            assertRefused("PKIX", "smtp://[::ffff:127.0.0.1]:" + relay.getLocalPort(), null);
        }
        try (ServerSocket withoutTls = new ServerSocket(0, 1, LOOPBACK)) {
            final FutureTask<String> received = new FutureTask<>(() -> {
                try (Socket client = withoutTls.accept()) {
                    reply(client, "220 relay\r\n250 relay");
                    return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                }
            });
            Thread.startVirtualThread(received);
            assertRefused("STARTTLS is required", "smtp://[::ffff:127.0.0.1]:" + withoutTls.getLocalPort(), null);
            assertTrue(received.get().matches("EHLO \\S+\r\n"), received.get());
        }
    }

    @Test
    void shouldSendToALocalRelayThatDemandsStartTlsWithItsOwnCertificate() throws Exception {
        try (ServerSocket relay = new ServerSocket(0, 1, LOOPBACK)) {
            final Future<Boolean> hasReceived = serveOneClient(relay);
            send("smtp://127.0.0.1:" + relay.getLocalPort(), null);
            assertTrue(hasReceived.get());
        }
    }

    @Test
    void shouldGreetWithTheGivenHostName() {
        final String url = "--mail-url=smtp://localhost";
        assertEquals("a.example", options(url, "--mail-hello-name=a.example").session(null).getProperty("mail.smtp.localhost"));
        assertThrows(IllegalArgumentException.class, options(url, "--mail-hello-name=two words")::validate);
    }

    private static MailOptions options(final String... arguments) {
        return CommandLine.populateCommand(new MailOptions(),
            Stream.concat(Stream.of("--mail-from=mail@example.org"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** The result says whether the client has sent the email. */
    private static Future<Boolean> serveOneClient(final ServerSocket relay) {
        final FutureTask<Boolean> hasReceived = new FutureTask<>(() -> {
            try (Socket client = relay.accept()) {
                reply(client, "220 relay");
                return converse(client);
            }
        });
        Thread.startVirtualThread(hasReceived);
        return hasReceived;
    }

    /** A relay that takes an email only over TLS, and offers STARTTLS. */
    private static boolean converse(final Socket client) throws IOException {
        final BufferedReader lines = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            assertTrue(!line.startsWith("EHLO") || line.contains("."), line);
            if (line.equals("STARTTLS")) {
                reply(client, "220 go ahead");
                return converse(relayContext.getSocketFactory().createSocket(client, null, true));
            } else if (line.equals("DATA")) {
                reply(client, "354 go ahead");
                final boolean hasText = lines.lines().takeWhile(each -> !each.equals(".")).toList().contains("text");
                reply(client, "250 taken");
                assertEquals("QUIT", lines.readLine());
                return hasText;
            } else if (client instanceof SSLSocket) {
                reply(client, "250 yes");
            } else {
                reply(client, line.startsWith("EHLO") ? "250-relay\r\n250 STARTTLS" : "530 5.7.0 Must issue STARTTLS first");
            }
        }
        return false;
    }

    private static void reply(final Socket client, final String text) throws IOException {
        client.getOutputStream().write((text + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    private static void assertRefused(final String reason, final String url, final Path trust) {
        final String failure = assertThrows(MessagingException.class, () -> send(url, trust)).toString();
        assertTrue(failure.contains(reason), failure);
    }

    private static void send(final String url, final Path trust) throws MessagingException {
        final Session session = options("--mail-url=" + url).session(trust);
        final MimeMessage message = new MimeMessage(session);
        message.setFrom("mail@example.org");
        message.setText("text");
        try (Transport transport = session.getTransport("smtp")) {
            transport.connect();
            transport.sendMessage(message, InternetAddress.parse("alice@example.org"));
        }
    }
}
