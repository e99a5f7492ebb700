package io.bourse.tools.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The record of a replay. It is stored in the data folder for the later verification.
 *
 * @param run                prefix of all client order ids of the run
 * @param file               order flow file
 * @param fileSha256         SHA-256 of the uncompressed file
 * @param market             symbol of the market
 * @param instrumentId       id of the market
 * @param startedAt          start time in ISO 8601 format
 * @param messages           number of messages sent
 * @param window             maximum number of pending messages
 * @param seconds            time from the first message to the last answer
 * @param messagesPerSecond  average throughput
 * @param latencyUs          latency from the submission of a message to its answer, in microseconds by percentile
 * @param results            number of answers by kind of message and result code
 * @param buyAccountId       account of all buy orders
 * @param sellAccountId      account of all sell orders
 * @param firstEventSequence sequence of the last event before the run
 * @param lastEventSequence  sequence of the last event of the run
 */
record RunRecord(
    @JsonProperty("run") String run,
    @JsonProperty("file") String file,
    @JsonProperty("fileSha256") String fileSha256,
    @JsonProperty("market") String market,
    @JsonProperty("instrumentId") int instrumentId,
    @JsonProperty("startedAt") String startedAt,
    @JsonProperty("messages") int messages,
    @JsonProperty("window") int window,
    @JsonProperty("seconds") double seconds,
    @JsonProperty("messagesPerSecond") double messagesPerSecond,
    @JsonProperty("latencyUs") Map<String, Double> latencyUs,
    @JsonProperty("results") Map<String, Long> results,
    @JsonProperty("buyAccountId") long buyAccountId,
    @JsonProperty("sellAccountId") long sellAccountId,
    @JsonProperty("firstEventSequence") long firstEventSequence,
    @JsonProperty("lastEventSequence") long lastEventSequence) {

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
    private static final String FOLDER = "load";
    private static final String SUFFIX = ".json";

    /** Writes the record to the data folder and returns its path. */
    Path write(final Path dataFolder) {
        final Path file = dataFolder.resolve(FOLDER).resolve(run + SUFFIX);
        try {
            Files.createDirectories(file.getParent());
            JSON.writeValue(file.toFile(), this);
        } catch (final IOException e) {
            throw new LoadException("cannot write " + file + ": " + e, e);
        }
        return file;
    }

    /** Finds a run by name. */
    static Optional<RunRecord> find(final Path dataFolder, final String run) {
        final Path file = dataFolder.resolve(FOLDER).resolve(run + SUFFIX);
        return Files.isReadable(file) ? Optional.of(read(file)) : Optional.empty();
    }

    /** Finds the newest run of an order flow file. */
    static Optional<RunRecord> newest(final Path dataFolder, final String fileSha256) {
        final List<RunRecord> records = new ArrayList<>();
        final Path folder = dataFolder.resolve(FOLDER);
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(SUFFIX)).forEach(file -> records.add(read(file)));
            } catch (final IOException e) {
                throw new LoadException("cannot read " + folder + ": " + e, e);
            }
        }
        return records.stream()
            .filter(candidate -> candidate.fileSha256.equals(fileSha256))
            .max(Comparator.comparing(RunRecord::startedAt));
    }

    private static RunRecord read(final Path file) {
        try {
            return JSON.readValue(file.toFile(), RunRecord.class);
        } catch (final IOException e) {
            throw new LoadException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
