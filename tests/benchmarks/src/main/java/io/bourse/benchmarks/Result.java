package io.bourse.benchmarks;

import java.util.Locale;

/**
 * Result of an engine on a stream.
 *
 * @param engine            name of the engine
 * @param file              name of the stream, without .gz
 * @param messages          number of messages in the stream
 * @param reports           number of reports
 * @param sha256            hash of the canonical report text
 * @param messagesPerSecond median of the runs
 * @param messagesPerCpuSecond messages per second of processor time of the book's thread, in the median run
 * @param bytesPerMessage   bytes allocated per message on the book's thread, in the median run
 */
record Result(
    String engine, String file, int messages, long reports, String sha256, double messagesPerSecond,
    double messagesPerCpuSecond, double bytesPerMessage) {
    String json() {
        return String.format(Locale.ROOT,
            "{\"engine\":\"%s\",\"file\":\"%s\",\"messages\":%d,\"reports\":%d,\"sha256\":\"%s\"," +
                "\"messagesPerSecond\":%.0f,\"bytesPerMessage\":%.3f}",
            engine, file.replace("\\", "\\\\").replace("\"", "\\\""), messages, reports, sha256, messagesPerSecond,
            bytesPerMessage);
    }

    /** Formats the result for {@link #parse}. */
    String line() {
        return String.join("\t", engine, file, Integer.toString(messages), Long.toString(reports), sha256,
            Double.toString(messagesPerSecond), Double.toString(messagesPerCpuSecond),
            Double.toString(bytesPerMessage));
    }

    static Result parse(final String line) {
        final String[] words = line.split("\t");
        return new Result(words[0], words[1], Integer.parseInt(words[2]), Long.parseLong(words[3]), words[4],
            Double.parseDouble(words[5]), Double.parseDouble(words[6]), Double.parseDouble(words[7]));
    }
}
