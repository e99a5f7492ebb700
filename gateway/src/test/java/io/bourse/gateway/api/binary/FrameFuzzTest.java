package io.bourse.gateway.api.binary;

import io.bourse.gateway.testing.Fuzzer;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.SessionCode;
import io.netty.buffer.Unpooled;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Coverage-guided fuzzing of {@link FrameDecoder}, seeded with the examples of docs/reference/binary-messages.md. Its result must
 * not depend on TCP segments, and the generated codecs must be able to read each accepted message within its frame.
 */
@Tag("fuzzing")
public final class FrameFuzzTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)### (\\w+) \\((\\d+)\\).*?```(.*?)```");
    private static final Map<Integer, Object> CODECS = new HashMap<>();

    @Test
    void shouldSurviveAnyInput() throws Exception {
        Fuzzer.run(FrameFuzzTest.class,
            examples().stream().map(example -> HexFormat.of().parseHex(example.group(3).replaceAll("\\s", ""))).toList());
    }

    /** Called by Jazzer before its time starts. */
    public static void fuzzerInitialize() throws Exception {
        for (final MatchResult example : examples()) {
            CODECS.put(Integer.valueOf(example.group(2)),
                Class.forName("io.bourse.trading." + example.group(1) + "Decoder").getConstructor().newInstance());
        }
    }

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(final byte[] input) {
        if (input.length > 0) {
            assertEquals(decode(input, input.length), decode(input, 1 + (input[input.length - 1] & 15)));
        }
    }

    private static List<String> decode(final byte[] input, final int segmentLength) {
        final List<String> results = new ArrayList<>();
        final FrameDecoder decoder = new FrameDecoder(message -> results.add(read(message)));
        SessionCode fault = null;
        for (int i = 0; i < input.length; i += segmentLength) {
            fault = decoder.decode(Unpooled.wrappedBuffer(input, i, Math.min(segmentLength, input.length - i)));
        }
        results.add("fault: " + fault);
        return results;
    }

    /** Reads every field. The buffer checks its bounds. */
    private static String read(final DirectBuffer message) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        final Object codec = CODECS.get(header.templateId());
        try {
            return codec.getClass().getMethod("wrapAndApplyHeader", DirectBuffer.class, int.class, MessageHeaderDecoder.class)
                .invoke(codec, message, 0, header).toString();
        } catch (final ReflectiveOperationException failure) {
            throw new AssertionError(failure);
        }
    }

    /** Jazzer runs in another folder, so the document is found from that of the test classes. */
    private static List<MatchResult> examples() throws Exception {
        final Path classes = Path.of(FrameFuzzTest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        final Path document = classes.resolve("../../../docs/reference/binary-messages.md");
        return EXAMPLE.matcher(Files.readString(document)).results().toList();
    }
}
