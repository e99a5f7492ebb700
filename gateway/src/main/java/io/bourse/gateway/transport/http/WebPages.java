package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.identity.Identity;
import org.apache.commons.codec.digest.DigestUtils;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The web page, read once from the class path. Request paths are never looked up in a file system. */
public final class WebPages {
    /** The files of the trading page except its index; a test compares both lists with the folder {@code /web}. */
    static final List<String> FILES = List.of("favicon.svg", "style.css", "api.js", "app.js", "bars.js", "book.js",
        "chart.js", "clients.js", "decimals.js", "dialogs.js", "first-book.js", "locale.js", "orders.js", "passkeys.js",
        "controls.js", "numbers.js", "review.js", "state.js", "stream.js", "texts.js", "ticket.js", "trading.js",
        "view-account.js", "view-market.js", "view-ticket.js", "texts/de.js", "texts/en.js", "texts/zh.js",
        "account/addresses.js", "account/deposit.js", "account/frame.js", "account/keys.js", "account/pages.js",
        "account/paging.js", "account/records.js", "account/security.js", "account/start.js", "account/statements.js",
        "account/style.css", "account/wallet.js", "account/withdrawal.js", "account/ledger.js", "account/links.js", "assets.js",
        "margin.js", "futures/data.js", "futures/forms.js", "futures/views.js", "futures/exits.js", "futures/positions.js",
        "futures/risk.js", "preview.js", "attempts.js", "notices.js",
        "lib/lightweight-charts-5.4.0.js", "lib/lightweight-charts.LICENSE.txt", "lib/lit-html-3.3.3/lit-html.js",
        "lib/lit-html-3.3.3/directive.js", "lib/lit-html-3.3.3/directive-helpers.js", "lib/lit-html-3.3.3/directives/repeat.js",
        "lib/lit-html.LICENSE.txt", "lib/qrcode-generator-2.0.4.js");
    /** What the operator's page needs in addition. */
    static final List<String> OPERATOR_FILES = List.of(
        "operator/actions.js", "operator/app.js", "operator/approvals.js", "operator/confirmation.js", "operator/customers.js",
        "operator/empty-states.js", "operator/brackets.js", "operator/charts.js", "operator/requests.js", "operator/stress.js",
        "operator/listing.js", "operator/panel.js", "operator/payments.js", "operator/proposal.js", "operator/reports.js",
        "operator/say.js", "operator/style.css", "operator/translations.js", "operator/views.js", "operator/audit.js",
        "operator/holds.js", "operator/money.js",
        "operator/bank.js", "operator/bookings.js", "operator/today.js", "operator/perpetuals.js");

    /** For documents. Browsers ignore them in scripts and styles, where they would be a tenth of what is sent. */
    private static final Map<String, String> HEADERS = Map.of(
        "Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " +
            "connect-src 'self'; font-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'",
        "Cross-Origin-Opener-Policy", "same-origin",
        "Permissions-Policy", "camera=(), geolocation=(), microphone=()",
        "X-Frame-Options", "DENY");
    private static final Map<String, String> CONTENT_TYPES = Map.of(
        "html", "text/html; charset=utf-8", "js", "text/javascript; charset=utf-8", "css", "text/css; charset=utf-8",
        "svg", "image/svg+xml", "png", "image/png", "txt", "text/plain; charset=utf-8", "xml", "application/xml");
    private static final String INDEX = "index.html";
    private static final int FOLDER_BYTES = 8;

    private WebPages() {
    }

    /**
     * The files by path. The files of the page are in a folder named after a hash of their contents, so that browsers can
     * cache them: another version of the page has another folder. The index states how users identify themselves at this
     * gateway.
     */
    public static Map<String, WebFile> load(final Identity identity, final Brand brand) {
        return load(INDEX, FILES, identity, brand);
    }

    /** The files of the operator's page by path. */
    public static Map<String, WebFile> loadForOperators(final Brand brand) {
        return load("operator/" + INDEX, Stream.concat(FILES.stream(), OPERATOR_FILES.stream()).toList(), Identity.SIGNED,
            brand);
    }

    /** A further file, whose type follows from its name. */
    public static WebFile file(final String name, final byte[] content) {
        return file(name, content, "no-cache");
    }

    private static Map<String, WebFile> load(
        final String indexName, final List<String> names, final Identity identity, final Brand brand) {
        final Map<String, byte[]> contents = new LinkedHashMap<>();
        names.forEach(name -> contents.put(name, read(name)));
        brand.logoName().ifPresent(name -> contents.put(name, brand.logo()));
        brand.colour().ifPresent(colour -> contents.put("style.css",
            (new String(read("style.css"), StandardCharsets.UTF_8) + Accent.style(colour)).getBytes(StandardCharsets.UTF_8)));
        final String folder = hash(contents.values());
        final Map<String, WebFile> pages = new LinkedHashMap<>();
        contents.forEach((name, content) ->
            pages.put('/' + folder + '/' + name, file(name, content, "public, max-age=31536000, immutable")));

        final String index = new String(read(indexName), StandardCharsets.UTF_8)
            .replace("favicon.svg", brand.logoName().orElse("favicon.svg"))
            .replaceAll("(href|src)=\"(?!/)", "$1=\"" + folder + '/')
            .replace("data-identity=\"signed\"", "data-identity=\"" + identity.name().toLowerCase(Locale.ROOT) + '"')
            .replace("{terms}", escaped(brand.terms().map(URI::toString).orElse("")))
            .replace("{support}", escaped(brand.support().map(URI::toString).orElse("")))
            .replace("{name}", escaped(brand.name()));
        pages.put("/", file(INDEX, index.getBytes(StandardCharsets.UTF_8), "no-cache"));
        pages.put("/index.html", pages.get("/"));
        pages.put("/favicon.svg", file("favicon.svg", contents.get("favicon.svg"), "no-cache"));
        return pages;
    }

    private static WebFile file(final String name, final byte[] content, final String cacheControl) {
        final String extension = name.substring(name.lastIndexOf('.') + 1);
        final boolean isDocument = "html".equals(extension) || "svg".equals(extension);
        final Map<String, String> headers = new LinkedHashMap<>(isDocument ? HEADERS : Map.of());
        headers.put("Cross-Origin-Resource-Policy", "same-origin");
        headers.put("Cache-Control", cacheControl);
        return new WebFile(CONTENT_TYPES.get(extension), content, headers);
    }

    private static String escaped(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    private static String hash(final Collection<byte[]> contents) {
        final MessageDigest digest = DigestUtils.getSha256Digest();
        contents.forEach(digest::update);
        return HexFormat.of().formatHex(digest.digest(), 0, FOLDER_BYTES);
    }

    private static byte[] read(final String name) {
        return resource("/web/" + name);
    }

    static byte[] resource(final String name) {
        try (InputStream resource = WebPages.class.getResourceAsStream(name)) {
            if (resource == null) {
                throw new IllegalStateException("the program is incomplete: there is no resource " + name);
            }
            return resource.readAllBytes();
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot read resource " + name, ex);
        }
    }
}
