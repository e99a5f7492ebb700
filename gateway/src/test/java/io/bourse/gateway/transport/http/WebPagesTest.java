package io.bourse.gateway.transport.http;

import io.bourse.gateway.transport.identity.Identity;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the web page's files (completeness, unmodified libraries, compression, caching) and its calculations. */
class WebPagesTest {
    private static final Path FOLDER = Path.of("src/main/resources/web");
    /** As published: {@code npm pack lightweight-charts@5.4.0 lit-html@3.3.3 qrcode-generator@2.0.4}. */
    private static final Map<String, String> LIBRARIES = Map.of(
        "lightweight-charts-5.4.0.js", "9f4e1436c3cc7b52f3b06c3b76cea81682788be0772068b569463d823da6893f",
        "lightweight-charts.LICENSE.txt", "70c9d5382506dd184465425c08a99ad9bd6d9ac1313c252968ba0b585e5ef823",
        "lit-html-3.3.3/directive-helpers.js", "f7fb1154b8f72ed2cc08b05eaeed71c99270e9ad2d48620ed24688a1af4c2b62",
        "lit-html-3.3.3/directive.js", "3344c4f41c69cd0701d3937e8f9ef90bd845614bf6456d0b8314b7c51d415b9d",
        "lit-html-3.3.3/directives/repeat.js", "083140026ecd8665fedd15b17769f9d516252a9f1502f1e91e6967686ee82626",
        "lit-html-3.3.3/lit-html.js", "b878e7f95dec8a9b6e9b217faca6b6a11bad82ebc44c0caa77419ed83edd81f2",
        "lit-html.LICENSE.txt", "2b66f9390afde29edfe4314daff93f01fb182e1178053e228120178987e5db75",
        "qrcode-generator-2.0.4.js", "ea91d7118a5395289170da848b7c6758b996163bfbccf312591ab65a4911b7c0");
    private static final long SCRIPTS_LIMIT_SECONDS = 120;

    @Test
    void shouldServeEveryFileOfTheFolder() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            final TreeSet<String> served = new TreeSet<>(WebPages.FILES);
            served.addAll(WebPages.OPERATOR_FILES);
            assertEquals(served, files.filter(Files::isRegularFile)
                .map(file -> FOLDER.relativize(file).toString()).filter(name -> !name.endsWith("index.html"))
                .collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    @Test
    void shouldHaveLibrariesAsTheyWerePublished() throws Exception {
        for (final Map.Entry<String, String> library : LIBRARIES.entrySet()) {
            final byte[] content = Files.readAllBytes(FOLDER.resolve("lib").resolve(library.getKey()));
            assertEquals(library.getValue(),
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content)), library.getKey());
        }
        try (Stream<Path> files = Files.walk(FOLDER.resolve("lib"))) {
            assertEquals(LIBRARIES.size(), files.filter(Files::isRegularFile).count());
        }
    }

    @Test
    void shouldSendFilesPackedToThoseWhoTakeIt() throws IOException {
        final WebFile file = WebPages.load(Identity.SIGNED, new Brand()).get(script(Identity.SIGNED));
        final HttpResponse plain = file.respond(request());
        final HttpResponse packed = file.respond(request("Accept-Encoding", "br, gzip;q=0.8"));
        assertNull(plain.headers().get("Content-Encoding"));
        assertEquals("gzip", packed.headers().get("Content-Encoding"));
        assertTrue(packed.body().length < plain.body().length / 2);
        assertArrayEquals(plain.body(), new GZIPInputStream(new ByteArrayInputStream(packed.body())).readAllBytes());
        assertNull(file.respond(request("Accept-Encoding", "gzip;q=0, br")).headers().get("Content-Encoding"));
    }

    @Test
    void shouldLetBrowsersKeepAllButTheIndex() {
        final Map<String, WebFile> pages = WebPages.load(Identity.DEMO, new Brand());
        assertEquals("no-cache", pages.get("/").respond(request()).headers().get("Cache-Control"));
        assertTrue(pages.get(script(Identity.DEMO)).respond(request()).headers().get("Cache-Control").contains("immutable"));
        assertEquals(script(Identity.DEMO), script(Identity.SIGNED), "the same contents are at the same path");
    }

    @Test
    void shouldTellThePageHowUsersIdentifyThemselves() {
        assertTrue(text(Identity.DEMO).contains("data-identity=\"demo\""));
        assertTrue(text(Identity.SIGNED).contains("data-identity=\"signed\""));
    }

    @Test
    void shouldAllowNoInlineCode() {
        final String policy =
            WebPages.load(Identity.DEMO, new Brand()).get("/").respond(request()).headers().get("Content-Security-Policy");
        assertTrue(policy.startsWith("default-src 'none'"), policy);
        assertFalse(policy.contains("unsafe"), policy);
    }

    /** Runs {@code node --test}, which needs no packages. */
    @Test
    void shouldCalculateRight() throws Exception {
        final Path output = Files.createTempFile("bourse-web", ".txt");
        final Process node;
        try {
            node = new ProcessBuilder("node", "--test", "src/test/web/*.test.js").redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        } catch (final IOException ex) {
            final String why = "SKIPPED: the calculations of the web page are not tested, because there is no node (" +
                ex.getMessage() + ")";
            System.out.println(why);
            Assumptions.abort(why);
            return;
        }
        final boolean hasEnded = node.waitFor(SCRIPTS_LIMIT_SECONDS, TimeUnit.SECONDS);
        node.destroyForcibly();
        final String said = Files.readString(output);
        Files.delete(output);
        assertTrue(hasEnded && node.exitValue() == 0, said);
        assertTrue(said.matches("(?s).*pass [1-9].*"), said);
    }

    /** Path of the first script that the index names. */
    private static String script(final Identity identity) {
        final Matcher source = Pattern.compile("src=\"([0-9a-f]{16}/app.js)\"").matcher(text(identity));
        assertTrue(source.find());
        return '/' + source.group(1);
    }

    private static String text(final Identity identity) {
        return new String(WebPages.load(identity, new Brand()).get("/").respond(request()).body(), StandardCharsets.UTF_8);
    }

    private static RawRequest request(final String... headers) {
        final HttpHeaders all = new DefaultHttpHeaders();
        for (int i = 0; i < headers.length; i += 2) {
            all.add(headers[i], headers[i + 1]);
        }
        return new RawRequest("GET", "/", all, new byte[0], "127.0.0.1", true);
    }
}
