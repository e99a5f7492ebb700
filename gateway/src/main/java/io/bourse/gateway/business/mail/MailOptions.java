package io.bourse.gateway.business.mail;

import io.bourse.config.SecretFile;
import io.bourse.net.Authorities;
import jakarta.mail.Authenticator;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.UnsupportedEncodingException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The mail server. The options are given to each gateway or to the command that starts all. */
public final class MailOptions {
    private static final String URL = "--mail-url";
    private static final String FROM = "--mail-from";
    private static final String USER = "--mail-user";
    private static final String PASSWORD_FILE = "--mail-password-file";
    private static final String CA_FILE = "--mail-ca-file";
    private static final String HELLO_NAME = "--mail-hello-name";
    private static final int SUBMISSION_PORT = 587;
    private static final int TLS_PORT = 465;
    private static final String TIMEOUT_MS = "10000";

    @Option(names = URL, paramLabel = "URL",
        description = "smtp://HOST[:587], which needs STARTTLS unless the host is this machine, or smtps://HOST[:465]. " +
            "Default: no email")
    private URI url;

    @Option(names = FROM, paramLabel = "ADDRESS", description = "Sender of emails, such as 'Bourse <mail@example.org>'.")
    private String from;

    @Option(names = USER, paramLabel = "NAME", description = "User at the mail server. Default: none")
    private String user;

    @Option(names = PASSWORD_FILE, paramLabel = "FILE", description = "File with its password, readable by its owner only.")
    private Path passwordFile;

    @Option(names = CA_FILE, paramLabel = "FILE",
        description = "Certificate authorities (PEM) of the mail server, beside those of Java. Default: the gateway's --ca-file")
    private Path caFile;

    @Option(names = HELLO_NAME, paramLabel = "HOST", description = "Name with which the gateway greets the mail server. " +
        "Default: the full name of this host, or else the domain of the sender")
    private String helloName;

    /** Whether a mail server is given. */
    public boolean isOn() {
        return url != null;
    }

    /** The options that are given, as arguments. */
    public List<String> arguments() {
        return Stream.of(argument(URL, url), argument(FROM, from), argument(USER, user), argument(HELLO_NAME, helloName),
            argument(PASSWORD_FILE, passwordFile == null ? null : passwordFile.toAbsolutePath()),
            argument(CA_FILE, caFile == null ? null : caFile.toAbsolutePath())).flatMap(Optional::stream).toList();
    }

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if one is invalid; the message names the option
     */
    public void validate() {
        if (arguments().isEmpty()) {
            return;
        }
        if (url == null || from == null || (user == null) != (passwordFile == null)) {
            throw new IllegalArgumentException(
                "email needs " + URL + " and " + FROM + ", and for a login both " + USER + " and " + PASSWORD_FILE);
        }
        if (url.getHost() == null || !url.toString().matches("smtps?://[^/?#@]+/?")) {
            throw new IllegalArgumentException(URL + " must be like smtp://HOST:PORT or smtps://HOST:PORT, without a user");
        }
        if (helloName != null && !helloName.matches("[A-Za-z0-9][A-Za-z0-9.-]{0,252}")) {
            throw new IllegalArgumentException(HELLO_NAME + " must be a host name, such as exchange.example.org");
        }
        sender();
        if (caFile != null) {
            Authorities.read(caFile);
        }
    }

    InternetAddress sender() {
        try {
            final InternetAddress parsed = new InternetAddress(from, true);
            return new InternetAddress(parsed.getAddress(), parsed.getPersonal(), StandardCharsets.UTF_8.name());
        } catch (final AddressException | UnsupportedEncodingException wrong) {
            throw new IllegalArgumentException(FROM + " " + from + ": " + wrong.getMessage(), wrong);
        }
    }

    URI url() {
        return url;
    }

    /**
     * Reads the password.
     *
     * @param otherCaFile is trusted unless the options name a file; may be null
     */
    Session session(final Path otherCaFile) {
        final boolean isTls = "smtps".equals(url.getScheme());
        final boolean isLocal = url.getHost().matches("localhost|127([.][0-9]+){3}|\\[::1]");
        final Properties settings = new Properties();
        Map.of("host", url.getHost(), "port", url.getPort() > 0 ? url.getPort() : isTls ? TLS_PORT : SUBMISSION_PORT,
            "ssl.enable", isTls, "starttls.required", !isTls && !isLocal, "starttls.enable", !isTls,
            "ssl.checkserveridentity", isTls || !isLocal, "auth", user != null, "timeout", TIMEOUT_MS, "quitwait", false)
            .forEach((name, value) -> settings.setProperty("mail.smtp." + name, value.toString()));
        settings.setProperty("mail.smtp.localhost", helloName == null ? fullHostName().orElseGet(this::domain) : helloName);
        final Path trusted = caFile == null ? otherCaFile : caFile;
        if (isLocal && !isTls) {
            // The connection stays on this machine, where it may also be unencrypted, so any certificate will do.
            settings.setProperty("mail.smtp.ssl.trust", "*");
        } else if (trusted != null) {
            settings.put("mail.smtp.ssl.socketFactory", Authorities.context(Authorities.ofJavaAnd(trusted)).getSocketFactory());
            settings.setProperty("mail.smtp.socketFactory.fallback", "false");
        }
        return Session.getInstance(settings, user == null ? null : logIn());
    }

    private static Optional<String> fullHostName() {
        try {
            return Optional.of(InetAddress.getLocalHost().getCanonicalHostName())
                .filter(name -> name.matches("(?!localhost).+[.][A-Za-z][A-Za-z0-9-]*"));
        } catch (final UnknownHostException unnamed) {
            return Optional.empty();
        }
    }

    private String domain() {
        return sender().getAddress().replaceFirst(".*@", "");
    }

    private Authenticator logIn() {
        try {
            final PasswordAuthentication logIn = new PasswordAuthentication(user, SecretFile.readText(passwordFile));
            return new Authenticator() {
                @Override
                protected PasswordAuthentication getPasswordAuthentication() {
                    return logIn;
                }
            };
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex.getMessage(), ex);
        }
    }

    private static Optional<String> argument(final String name, final Object value) {
        return Optional.ofNullable(value).map(given -> name + "=" + given);
    }
}
