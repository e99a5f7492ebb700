package io.bourse.node.pause;

import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.WithDeadlineDecoder;
import io.bourse.schema.WithNonceDecoder;
import io.bourse.wire.MessageBatch;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Says which messages a log entry holds, such as "1 CancelAll, 12 NewOrder". The entry may be malformed. */
final class MessageNames {
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"");
    private static final String UNKNOWN = "unknown";
    private static final Set<Integer> ENVELOPES = Set.of(WithDeadlineDecoder.TEMPLATE_ID, WithNonceDecoder.TEMPLATE_ID);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Integer, String> names = new HashMap<>();

    MessageNames() {
        try (InputStream schema = MessageHeaderDecoder.class.getResourceAsStream("/bourse-internal.xml")) {
            MESSAGE.matcher(new String(schema.readAllBytes(), StandardCharsets.UTF_8)).results()
                .forEach(message -> names.put(Integer.valueOf(message.group(2)), message.group(1)));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    String of(final DirectBuffer buffer, final int offset, final int length) {
        if (!MessageBatch.isAt(buffer, offset, length)) {
            return "1 " + name(buffer, offset, offset + length);
        }
        final Map<String, Integer> counts = new TreeMap<>();
        int next = offset + MessageBatch.FIRST;
        while (next < offset + length) {
            final int begin = next + MessageBatch.PREFIX_LENGTH;
            next = begin + MessageBatch.messageLength(buffer, next);
            counts.merge(name(buffer, begin, next), 1, Integer::sum);
        }
        return counts.entrySet().stream().map(each -> each.getValue() + " " + each.getKey()).collect(Collectors.joining(", "));
    }

    private String name(final DirectBuffer buffer, final int begin, final int end) {
        int next = begin;
        while (end - next >= MessageHeaderDecoder.ENCODED_LENGTH) {
            header.wrap(buffer, next);
            if (!ENVELOPES.contains(header.templateId())) {
                return names.getOrDefault(header.templateId(), UNKNOWN);
            }
            next += MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        }
        return UNKNOWN;
    }
}
