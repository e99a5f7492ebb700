package io.bourse.index;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Reads the file that lists the price sources. */
final class SourcesFile {
    /** The most sources of one index feeder. */
    private static final int SOURCES_MAX = 2_048;
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT).enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private SourcesFile() {
    }

    /** @throws IllegalArgumentException with a message for the operator */
    static List<PriceSource> read(final Path file) {
        final List<PriceSource> sources = parse(file);
        if (sources.isEmpty() || sources.size() > SOURCES_MAX) {
            throw new IllegalArgumentException(file + " must list 1 to " + SOURCES_MAX + " sources");
        }
        if (sources.contains(null)) {
            throw new IllegalArgumentException(file + " has null in place of a source");
        }
        if (sources.stream().map(PriceSource::toString).distinct().count() < sources.size()) {
            throw new IllegalArgumentException(file + " uses the same source number twice for one market");
        }
        return sources;
    }

    private static List<PriceSource> parse(final Path file) {
        try {
            return Objects.requireNonNullElse(JSON.readValue(Files.readAllBytes(file), new TypeReference<>() { }), List.of());
        } catch (final UnrecognizedPropertyException unknown) {
            throw wrong(file, unknown, "there is no field " + unknown.getPropertyName());
        } catch (final ValueInstantiationException invalid) {
            throw wrong(file, invalid, invalid.getCause().getMessage());
        } catch (final JacksonException malformed) {
            throw wrong(file, malformed, "expected a JSON array of sources: " + malformed.getOriginalMessage());
        } catch (final IOException failure) {
            throw new IllegalArgumentException("cannot read " + file + ": " + failure, failure);
        }
    }

    private static IllegalArgumentException wrong(final Path file, final JacksonException error, final String cause) {
        final String line = error.getLocation() == null ? "" : ", line " + error.getLocation().getLineNr();
        return new IllegalArgumentException(file + line + ": " + cause, error);
    }
}
