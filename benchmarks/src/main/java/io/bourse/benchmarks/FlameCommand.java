package io.bourse.benchmarks;

import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordingFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Draws the processor time of a process as a flame graph. */
@Command(name = "flame", mixinStandardHelpOptions = true,
    description = "Draws the processor time in a flight recording (JFR) as a flame graph.")
final class FlameCommand implements Callable<Integer> {
    @Parameters(paramLabel = "RECORDING",
        description = "Recording with the event jdk.CPUTimeSample; docs/contribute/benchmarks.md says how to make one.")
    private Path recording;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "SVG file to write.")
    private Path file;

    @Option(names = "--title", defaultValue = "Processor time", description = "Title of the graph. Default: ${DEFAULT-VALUE}.")
    private String title;

    @Override
    public Integer call() {
        final FlameGraph graph = new FlameGraph();
        try (RecordingFile events = new RecordingFile(recording)) {
            while (events.hasMoreEvents()) {
                final RecordedEvent event = events.readEvent();
                if ("jdk.CPUTimeSample".equals(event.getEventType().getName()) && event.getStackTrace() != null) {
                    graph.add(stack(event));
                }
            }
        } catch (final IOException e) {
            throw new BenchException("cannot read " + recording + ": " + e, e);
        }
        if (graph.sampleCount() == 0) {
            throw new BenchException(recording + " has no jdk.CPUTimeSample events; enable them, they are off by default");
        }
        try {
            Files.writeString(file, graph.svg(title));
        } catch (final IOException e) {
            throw new BenchException("cannot write " + file + ": " + e, e);
        }
        return 0;
    }

    /** Returns the thread name followed by the methods, outermost first. */
    private static List<String> stack(final RecordedEvent event) {
        final List<String> stack = new ArrayList<>();
        stack.add(event.getThread("eventThread") == null ? "unknown thread" : name(event));
        final RecordedStackTrace trace = event.getStackTrace();
        for (final RecordedFrame frame : trace.getFrames().reversed()) {
            stack.add(frame.getMethod().getType().getName() + '.' + frame.getMethod().getName());
        }
        return stack;
    }

    private static String name(final RecordedEvent event) {
        final String javaName = event.getThread("eventThread").getJavaName();
        return javaName == null ? event.getThread("eventThread").getOSName() : javaName;
    }
}
