package io.bourse.load;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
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
 * @param seconds            time from the first message to the last response
 * @param messagesPerSecond  average throughput
 * @param latencyUs          latency from the submission of a message to its response, in microseconds by percentile
 * @param results            number of responses by kind of message and result code
 * @param buyAccountId       account of all buy orders
 * @param sellAccountId      account of all sell orders
 * @param firstEventSequence sequence of the last event before the run
 * @param lastEventSequence  sequence of the last event of the run
 */
record RunRecord(
    String run, String file, String fileSha256, String market, int instrumentId, String startedAt, int messages, int window,
    double seconds, double messagesPerSecond, Map<String, Double> latencyUs, Map<String, Long> results, long buyAccountId,
    long sellAccountId, long firstEventSequence, long lastEventSequence) {
    private static final ObjectMapper JSON =
        JsonMapper.builderWithJackson2Defaults().enable(SerializationFeature.INDENT_OUTPUT).build();
    private static final String FOLDER = "load";
    private static final String SUFFIX = ".json";

    /** Writes the record to the data folder and returns its path. */
    Path write(final Path dataFolder) throws IOException {
        final Path file = dataFolder.resolve(FOLDER).resolve(run + SUFFIX);
        Files.createDirectories(file.getParent());
        Files.write(file, JSON.writeValueAsBytes(this));
        return file;
    }

    /** Finds a run by name. */
    static Optional<RunRecord> find(final Path dataFolder, final String run) {
        final Path file = dataFolder.resolve(FOLDER).resolve(run + SUFFIX);
        return Files.isReadable(file) ? Optional.of(read(file)) : Optional.empty();
    }

    /** Finds the newest run of an order flow file. */
    static Optional<RunRecord> newest(final Path dataFolder, final String fileSha256) throws IOException {
        final Path folder = dataFolder.resolve(FOLDER);
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(SUFFIX)).map(RunRecord::read)
                .filter(candidate -> candidate.fileSha256.equals(fileSha256)).max(Comparator.comparing(RunRecord::startedAt));
        }
    }

    private static RunRecord read(final Path file) {
        try {
            return JSON.readValue(file.toFile(), RunRecord.class);
        } catch (final JacksonException e) {
            throw new LoadException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
