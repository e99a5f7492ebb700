package io.bourse.deploy.backup;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Objects in a bucket of an S3-compatible server, which the usual environment variables of AWS describe. */
final class S3Objects implements ObjectStore {
    static final String SCHEME = "s3://";
    private static final Pattern LOCATION = Pattern.compile(SCHEME + "([a-z0-9.-]+)((?:/\\w[\\w.-]*)*)/?");
    private static final int ATTEMPTS_MAX = 6;
    private static final long CONNECT_TIMEOUT_S = 10;
    private static final long READ_TIMEOUT_S = 60;

    private final Client client;
    private final String bucket;
    private final String prefix;

    S3Objects(final String location, final Map<String, String> environment) throws IOException {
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
        final var builder = Client.s3().region(environment.getOrDefault("AWS_REGION", "us-east-1"))
            .credentials(token == null ? Credentials.of(key, secret) : Credentials.of(key, secret, token))
            .retryMaxAttempts(ATTEMPTS_MAX)
            .connectTimeout(CONNECT_TIMEOUT_S, TimeUnit.SECONDS)
            .readTimeout(READ_TIMEOUT_S, TimeUnit.SECONDS);
        final String endpoint = environment.get("AWS_ENDPOINT_URL");
        client = (endpoint == null ? builder : builder.baseUrlFactory((service, region) -> endpoint)).build();
    }

    @Override
    public void put(final String key, final byte[] content) throws IOException {
        send(object(key).method(HttpMethod.PUT).requestBody(content)::responseAsBytes);
    }

    @Override
    public byte[] get(final String key) throws IOException {
        return send(object(key)::responseAsBytes);
    }

    @Override
    public List<String> list(final String folder) throws IOException {
        final List<String> names = new ArrayList<>();
        XmlElement page = null;
        do {
            final Request request = client.path(bucket).query("list-type", "2").query("prefix", prefix + folder);
            if (page != null) {
                request.query("continuation-token", page.content("NextContinuationToken"));
            }
            page = send(request::responseAsXml);
            page.childrenWithName("Contents")
                .forEach(object -> names.add(object.content("Key").substring(prefix.length() + folder.length())));
        } while ("true".equals(page.content("IsTruncated")));
        return names;
    }

    @Override
    public void delete(final String key) throws IOException {
        send(object(key).method(HttpMethod.DELETE)::responseAsBytes);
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
