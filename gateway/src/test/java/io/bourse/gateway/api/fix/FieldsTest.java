package io.bourse.gateway.api.fix;

import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;
import quickfix.ApplicationAdapter;
import quickfix.Field;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.Session;
import quickfix.UtcTimestampPrecision;
import quickfix.field.converter.UtcDateOnlyConverter;
import quickfix.field.converter.UtcTimeOnlyConverter;
import quickfix.field.converter.UtcTimestampConverter;

import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the gateway's messages with those of QuickFIX/J, on random content. */
final class FieldsTest {
    private static final int MESSAGE_COUNT = 1_500;
    /** Tags are taken from few, so that they recur, and some are equal modulo 64. */
    private static final int[] TAGS = {1, 6, 11, 14, 17, 37, 38, 44, 58, 60, 65, 75, 101, 150, 151, 851, 20_006};
    private static final int[] COUNT_TAGS = {73, 268, 702};
    private static final List<String> VALUES = List.of("1", "007", "-5", "Y", "1.5", "2147483648", "20301231-10:00:00",
        "20301231-23:59:60.123456", "20301331-10:00:00.000", "a=b c", "\u00e4\u00ff", "x".repeat(700));

    private final long seed = Seeds.seed();
    private final SplittableRandom random = new SplittableRandom(seed);

    @Test
    void shouldWriteTheTextThatQuickFixWrites() throws Exception {
        try (Session session = QuickFixSessions.create(new ApplicationAdapter(), "desk", "", false, new EarlyMessages())) {
            final Envelope envelope = new Envelope();
            for (int number = 1; number <= MESSAGE_COUNT; number++) {
                final Outgoing message = new Outgoing(random.nextBoolean() ? "8" : "AE");
                final Message expected = new Message();
                fill(message, expected);
                message.mayBeResent = random.nextBoolean();
                message.mayBeDuplicate = random.nextBoolean();
                final String before = UtcTimes.now();

                session.send(envelope.with(message));

                final String text = kept(session, number, number).getFirst();
                final String time = envelope.getHeader().getString(52);
                assertTrue(before.compareTo(time) <= 0 && time.compareTo(UtcTimes.now()) <= 0, time);
                setHeader(expected.getHeader(), message, number, time);
                assertEquals(expected.toString(), text, () -> "seed " + seed);
            }
            assertEquals(SentMessages.COUNT_MAX, kept(session, 1, MESSAGE_COUNT).size());
            assertTrue(((SentMessages) session.getStore()).hasDropped(MESSAGE_COUNT - SentMessages.COUNT_MAX));
        }
    }

    @Test
    void shouldReadTheValuesAndErrorsThatQuickFixReads() throws Exception {
        for (int i = 0; i < MESSAGE_COUNT; i++) {
            final Message parsed = new Message();
            final Outgoing source = new Outgoing("D");
            fill(source, parsed);
            setHeader(parsed.getHeader(), source, 1, UtcTimes.now());

            final Incoming message = new Incoming(parsed);

            assertSameFields(parsed, message);
            assertSameFields(parsed.getHeader(), message.header());
        }
    }

    @Test
    void shouldWriteTheTimesThatQuickFixWrites() {
        long timeNs = 0;
        for (int i = 0; i < 10 * MESSAGE_COUNT; i++) {
            timeNs = i % 100 == 99 ? random.nextLong() : timeNs + random.nextLong(-1_000_000, 1L << random.nextInt(32));
            final LocalDateTime time = Responses.time(timeNs);
            assertEquals(UtcTimestampConverter.convert(time, UtcTimestampPrecision.MILLIS), UtcTimes.timestamp(timeNs));
            assertEquals(UtcDateOnlyConverter.convert(time.toLocalDate()), UtcTimes.date(timeNs));
            assertEquals(
                UtcTimeOnlyConverter.convert(time.toLocalTime(), UtcTimestampPrecision.MILLIS), UtcTimes.timeOfDay(timeNs));
        }
    }

    private static List<String> kept(final Session session, final int first, final int last) throws IOException {
        final List<String> texts = new ArrayList<>();
        session.getStore().get(first, last, texts);
        return texts;
    }

    private static void setHeader(final FieldMap header, final Outgoing message, final int msgSeqNum, final String time) {
        header.setString(8, "FIX.4.4");
        header.setString(35, message.type());
        header.setInt(34, msgSeqNum);
        header.setString(49, "BOURSE");
        header.setString(52, time);
        header.setString(56, "desk");
        if (message.mayBeResent) {
            header.setBoolean(97, true);
        }
        if (message.mayBeDuplicate) {
            header.setBoolean(43, true);
            header.setString(122, time);
        }
    }

    /** Makes the same random changes to both. */
    private void fill(final Outgoing own, final Message other) {
        change(own, other, TAGS);
        for (int left = random.nextInt(4); left > 0; left--) {
            final int countTag = COUNT_TAGS[random.nextInt(COUNT_TAGS.length)];
            final List<Integer> tags = new ArrayList<>(IntStream.of(TAGS).boxed().toList());
            Collections.shuffle(tags, random);
            final int[] order = tags.stream().limit(1 + random.nextInt(5)).mapToInt(tag -> tag).toArray();
            final Group entry = new Group(countTag, order[0], order);
            change(own.addEntry(countTag, order), entry, order);
            other.addGroupRef(entry);
        }
    }

    private void change(final Fields own, final FieldMap other, final int[] tags) {
        for (int left = random.nextInt(2 * tags.length); left > 0; left--) {
            final int tag = tags[random.nextInt(tags.length)];
            final String value = VALUES.get(random.nextInt(VALUES.size()));
            if (random.nextInt(10) == 0) {
                own.removeField(tag);
                other.removeField(tag);
            } else {
                own.setString(tag, value);
                other.setString(tag, value);
            }
        }
    }

    private void assertSameFields(final FieldMap expected, final Fields fields) throws Exception {
        final List<Integer> tags = new ArrayList<>();
        fields.forEachTag(tags::add);
        for (final Field<?> field : expected) {
            assertEquals(field.getTag(), tags.removeFirst(), () -> "seed " + seed);
            assertEquals(field.getObject(), fields.getString(field.getTag()));
        }
        assertEquals(List.of(), tags);
        final int tag = TAGS[random.nextInt(TAGS.length)];
        assertEquals(expected.getOptionalString(tag), fields.getOptionalString(tag));
        assertEquals(outcome(() -> expected.getChar(tag)), outcome(() -> fields.getChar(tag)));
        assertEquals(outcome(() -> expected.getInt(tag)), outcome(() -> fields.getInt(tag)));
        assertEquals(outcome(() -> expected.getUtcTimeStamp(tag)), outcome(() -> fields.getUtcTimeStamp(tag)));
        for (final int countTag : COUNT_TAGS) {
            assertEquals(expected.getGroupCount(countTag), fields.getGroupCount(countTag));
            for (int i = 0; i < fields.getGroupCount(countTag); i++) {
                assertSameFields(expected.getGroups(countTag).get(i), fields.getGroups(countTag).get(i));
            }
        }
    }

    private static Object outcome(final Callable<Object> read) throws Exception {
        try {
            return read.call();
        } catch (final FieldNotFound missing) {
            return missing.toString();
        } catch (final FieldException wrong) {
            return List.of(wrong.getField(), wrong.getSessionRejectReason(), wrong.getMessage());
        }
    }
}
