package io.bourse.gateway.transport.http;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How the exchange calls itself in pages, mails and authenticator apps. The options are given to each gateway, or to "up". */
public final class Brand {
    private static final String OWN_NAME = "Bourse";
    private static final int LOGO_BYTES_MAX = 100_000;

    @Option(names = "--brand-name", paramLabel = "NAME", description = "Name of the exchange. Default: " + OWN_NAME)
    private String name;

    @Option(names = "--brand-logo", paramLabel = "FILE", description = "A square picture, SVG or PNG, of at most 100 kB.")
    private Path logo;

    @Option(names = "--brand-colour", paramLabel = "RRGGBB",
        description = "Accent colour in hex. It is made darker or lighter as far as readable text needs it.")
    private String colour;

    @Option(names = "--terms-url", paramLabel = "URL", description = "Page with the terms of the exchange. Default: none")
    private URI terms;

    @Option(names = "--support-url", paramLabel = "URL", description = "Where users get help; also mailto:. Default: none")
    private URI support;

    @Option(names = "--site-url", paramLabel = "URL",
        description = "Where users open the trading page. With it, emails have links instead of codes. Default: none")
    private URI site;

    public Optional<URI> site() {
        return Optional.ofNullable(site);
    }

    public String name() {
        return name == null ? OWN_NAME : name;
    }

    public Optional<URI> terms() {
        return Optional.ofNullable(terms);
    }

    public Optional<URI> support() {
        return Optional.ofNullable(support);
    }

    /** As 0xRRGGBB. */
    public Optional<Integer> colour() {
        return Optional.ofNullable(colour).map(text -> Integer.parseInt(text.replace("#", ""), 16));
    }

    /** The name under which pages have the logo, if there is one. */
    public Optional<String> logoName() {
        return Optional.ofNullable(logo).map(file -> file.toString().toLowerCase(Locale.ROOT).replaceAll(".*[.]", "logo."));
    }

    /** Reads the logo. */
    public byte[] logo() {
        try {
            if (Files.size(logo) > LOGO_BYTES_MAX) {
                throw new IllegalArgumentException("--brand-logo " + logo + " has more than " + LOGO_BYTES_MAX + " bytes");
            }
            return Files.readAllBytes(logo);
        } catch (final IOException ex) {
            throw new IllegalArgumentException("--brand-logo cannot be read: " + ex, ex);
        }
    }

    /** The options that are given, as arguments. */
    public List<String> arguments() {
        final List<String> arguments = new ArrayList<>();
        Optional.ofNullable(name).ifPresent(it -> arguments.add("--brand-name=" + it));
        Optional.ofNullable(logo).ifPresent(it -> arguments.add("--brand-logo=" + it.toAbsolutePath()));
        Optional.ofNullable(colour).ifPresent(it -> arguments.add("--brand-colour=" + it));
        terms().ifPresent(it -> arguments.add("--terms-url=" + it));
        support().ifPresent(it -> arguments.add("--support-url=" + it));
        site().ifPresent(it -> arguments.add("--site-url=" + it));
        return arguments;
    }

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if one is invalid; the message names the option
     */
    public void validate() {
        // An authenticator app takes what follows a colon for the name of the user.
        require(name().matches("[^:\\p{C}]{1,40}") && !name().isBlank(), "--brand-name has 1 to 40 characters, and no colon");
        require(colour == null || colour.matches("#?\\p{XDigit}{6}"), "--brand-colour must be like 1d5fd0");
        require(site == null || site.toString().matches("https?://[^?#@]+"), "--site-url must be like https://example.org");
        require(terms == null || terms.toString().matches("https?://.+"), "--terms-url must begin with https:// or http://");
        require(support == null || support.toString().matches("(https?://|mailto:).+"),
            "--support-url must begin with https://, http:// or mailto:");
        logoName().ifPresent(file -> require(file.matches("logo[.](svg|png)") && logo().length > 0,
            "--brand-logo must be a file NAME.svg or NAME.png"));
    }

    private static void require(final boolean isRight, final String rule) {
        if (!isRight) {
            throw new IllegalArgumentException(rule);
        }
    }
}
