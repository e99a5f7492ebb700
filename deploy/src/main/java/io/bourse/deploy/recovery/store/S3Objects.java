package io.bourse.deploy.recovery.store;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import io.bourse.net.Authorities;
import io.bourse.net.Deadline;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.apache.commons.codec.digest.DigestUtils.md5;

/** Objects in a bucket of an S3-compatible server, which the usual environment variables of AWS describe. */
final class S3Objects implements ObjectStore {
    static final String SCHEME = "s3://";
    private static final Pattern LOCATION = Pattern.compile(SCHEME + "([a-z0-9.-]+)((?:/\\w[\\w.-]*)*)/?");
    private static final int ATTEMPTS_MAX = 6;
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
    /** For one attempt with a chunk of 4 MiB. */
    private static final Duration CALL_LIMIT = Duration.ofSeconds(120);

    private final Client client;
    private final String bucket;
    private final String prefix;

    S3Objects(final String location, final Map<String, String> environment, final Path caFile) throws IOException {
        final Matcher parts = LOCATION.matcher(location);
        if (!parts.matches()) {
            throw new IOException("write s3://BUCKET or s3://BUCKET/FOLDER with letters, digits, dots and hyphens");
        }
        final String key = environment.get("AWS_ACCESS_KEY_ID");
        final String secret = environment.get("AWS_SECRET_ACCESS_KEY");
        if (key == null || secret == null) {
            throw new IOException("set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and AWS_ENDPOINT_URL or AWS_REGION");
        }
        bucket = parts.group(1);
        prefix = (parts.group(2) + "/").substring(1);
        final String token = environment.get("AWS_SESSION_TOKEN");
        final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_LIMIT)
            .sslContext(Authorities.context(Authorities.ofJavaAnd(caFile))).build();
        final var builder = Client.s3().region(environment.getOrDefault("AWS_REGION", "us-east-1"))
            .credentials(token == null ? Credentials.of(key, secret) : Credentials.of(key, secret, token))
            .retryMaxAttempts(ATTEMPTS_MAX)
            .httpClient((url, method, headers, body, connectMs, readMs) -> call(http, url, method, headers, body));
        final String endpoint = environment.get("AWS_ENDPOINT_URL");
        client = (endpoint == null ? builder : builder.baseUrlFactory((service, region) -> baseUrl(endpoint))).build();
    }

    /** The library signs the host with any port that the URL names, and Java's client leaves out a default port. */
    static String baseUrl(final String endpoint) {
        return endpoint.replaceFirst("(?i)^(http://[^/]+):80(?=/|$)", "$1").replaceFirst("(?i)^(https://[^/]+):443(?=/|$)", "$1");
    }

    @Override
    public void put(final String key, final byte[] content) throws IOException {
        // A bucket with Object Lock demands the checksum.
        send(object(key).method(HttpMethod.PUT).header("Content-MD5", Base64.getEncoder().encodeToString(md5(content)))
            .requestBody(content)::responseAsBytes);
    }

    @Override
    public byte[] get(final String key) throws IOException {
        try {
            return send(object(key)::responseAsBytes);
        } catch (final IOException failure) {
            if (failure.getMessage().contains("(NoSuchKey)")) {
                throw new DamagedObjectException(key + " is missing", failure);
            }
            throw failure;
        }
    }

    @Override
    public void forEach(final String folder, final NameListener listener) throws IOException {
        XmlElement page = null;
        do {
            final Request request = client.path(bucket).query("list-type", "2").query("prefix", prefix + folder);
            if (page != null) {
                request.query("continuation-token", page.content("NextContinuationToken"));
            }
            page = send(request::responseAsXml);
            for (final XmlElement object : page.childrenWithName("Contents")) {
                listener.onName(object.content("Key").substring(prefix.length() + folder.length()));
            }
        } while ("true".equals(page.content("IsTruncated")));
    }

    @Override
    public void delete(final String key) throws IOException {
        send(object(key).method(HttpMethod.DELETE)::responseAsBytes);
    }

    /** Reads the whole answer, so that the library also repeats a download that breaks off. */
    private static ResponseInputStream call(
        final HttpClient http, final URL url, final String method, final Map<String, String> headers, final byte[] body)
        throws IOException {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url.toString()))
            .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        headers.entrySet().stream().filter(header -> !header.getKey().matches("(?i)host|content-length"))
            .forEach(header -> request.header(header.getKey(), header.getValue()));
        final HttpResponse<byte[]> response =
            Deadline.of(CALL_LIMIT, () -> http.send(request.build(), BodyHandlers.ofByteArray()));
        // The library looks for a body only after this header.
        return new ResponseInputStream(() -> { }, response.statusCode(),
            Map.of("Content-Length", List.of(Integer.toString(response.body().length))),
                new ByteArrayInputStream(response.body()));
    }

    private Request object(final String key) {
        return client.path((bucket + "/" + prefix + key).split("/"));
    }

    private <T> T send(final Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (final RuntimeException e) {
            final String reason = (e.getCause() == null ? e.getMessage() : e.getCause().toString())
                .replaceAll("(?s).*<Code>(.*?)</Code>.*", "$1");
            throw new IOException("the bucket " + bucket + " cannot be used (" + reason + "); check that it exists, "
                + "AWS_ENDPOINT_URL, AWS_REGION and the keys", e);
        }
    }
}
