package io.bourse.gateway.api.fix;

import quickfix.Field;
import quickfix.FieldConvertError;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.field.SessionRejectReason;
import quickfix.field.converter.CharConverter;
import quickfix.field.converter.IntConverter;
import quickfix.field.converter.UtcTimestampConverter;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * The fields of a message, or of an entry of a repeating group, in two arrays. QuickFIX/J keeps them in trees, which are slow to
 * build and to search. Methods have the names of those of its {@link FieldMap}, because they behave in the same way.
 */
sealed class Fields permits Incoming, Outgoing {
    static final char SEPARATOR = 1;

    private int[] tags;
    /** Null for a field that has a place but no value. */
    private String[] values;
    private int count;
    /** The bits of the tags modulo 64. Most searches are for a field that is absent, and end here. */
    private long tagBits;
    private Map<Integer, List<Fields>> groups = Collections.emptyMap();

    /** @param capacity fields that fit before the arrays grow; at least 1 */
    Fields(final int capacity) {
        tags = new int[capacity];
        values = new String[capacity];
    }

    /** Copies what QuickFIX/J has parsed, in its order. */
    Fields(final FieldMap parsed, final int capacity) {
        this(capacity);
        for (final Field<?> field : parsed) {
            insert(count, field.getTag(), (String) field.getObject());
        }
        for (final int countTag : parsed.groupKeys()) {
            for (final Group entry : parsed.getGroups(countTag)) {
                add(countTag, new Fields(entry, capacity));
            }
        }
    }

    final boolean isSetField(final int tag) {
        return value(tag) != null;
    }

    final Optional<String> getOptionalString(final int tag) {
        return Optional.ofNullable(value(tag));
    }

    final String getString(final int tag) throws FieldNotFound {
        final String value = value(tag);
        if (value == null) {
            throw new FieldNotFound(tag);
        }
        return value;
    }

    final char getChar(final int tag) throws FieldNotFound {
        return converted(tag, CharConverter::convert);
    }

    final int getInt(final int tag) throws FieldNotFound {
        return converted(tag, IntConverter::convert);
    }

    final LocalDateTime getUtcTimeStamp(final int tag) throws FieldNotFound {
        return converted(tag, UtcTimestampConverter::convertToLocalDateTime);
    }

    /** Passes on the tags of the fields outside of repeating groups, and the tags that count the entries of received ones. */
    final void forEachTag(final IntConsumer action) {
        for (int i = 0; i < count; i++) {
            if (values[i] != null) {
                action.accept(tags[i]);
            }
        }
    }

    /** The tags that count the entries of the repeating groups. */
    final Set<Integer> groupKeys() {
        return groups.keySet();
    }

    final List<Fields> getGroups(final int countTag) {
        return groups.getOrDefault(countTag, List.of());
    }

    final int getGroupCount(final int countTag) {
        return getGroups(countTag).size();
    }

    /** A field that has no place yet gets one in the order of the tags. */
    final void setString(final int tag, final String value) {
        final int index = indexOf(tag);
        if (index >= 0) {
            values[index] = value;
            return;
        }
        int place = count;
        while (place > 0 && tags[place - 1] > tag) {
            place--;
        }
        insert(place, tag, value);
    }

    final void setChar(final int tag, final char value) {
        setString(tag, String.valueOf(value));
    }

    final void setInt(final int tag, final int value) {
        setString(tag, IntConverter.convert(value));
    }

    final void setBoolean(final int tag, final boolean value) {
        setString(tag, value ? "Y" : "N");
    }

    final void removeField(final int tag) {
        setString(tag, null);
    }

    /** Adds an entry to a repeating group, and returns it. It may get these fields, which are written in this order. */
    final Fields addEntry(final int countTag, final int... order) {
        final Fields entry = new Fields(order.length);
        for (final int tag : order) {
            entry.insert(entry.count, tag, null);
        }
        add(countTag, entry);
        return entry;
    }

    /** Writes the fields, and then the repeating groups with their counts. */
    final void appendTo(final StringBuilder text) {
        for (int i = 0; i < count; i++) {
            if (values[i] != null) {
                text.append(tags[i]).append('=').append(values[i]).append(SEPARATOR);
            }
        }
        groups.forEach((countTag, entries) -> {
            text.append((int) countTag).append('=').append(entries.size()).append(SEPARATOR);
            entries.forEach(entry -> entry.appendTo(text));
        });
    }

    private void add(final int countTag, final Fields entry) {
        if (groups.isEmpty()) {
            groups = new TreeMap<>();
        }
        groups.computeIfAbsent(countTag, first -> new ArrayList<>()).add(entry);
    }

    private void insert(final int index, final int tag, final String value) {
        if (count == tags.length) {
            tags = Arrays.copyOf(tags, 2 * count);
            values = Arrays.copyOf(values, 2 * count);
        }
        for (int i = count; i > index; i--) {
            tags[i] = tags[i - 1];
            values[i] = values[i - 1];
        }
        tags[index] = tag;
        values[index] = value;
        tagBits |= 1L << tag;
        count++;
    }

    private int indexOf(final int tag) {
        if ((tagBits & 1L << tag) == 0) {
            return -1;
        }
        for (int i = 0; i < count; i++) {
            if (tags[i] == tag) {
                return i;
            }
        }
        return -1;
    }

    private String value(final int tag) {
        final int index = indexOf(tag);
        return index < 0 ? null : values[index];
    }

    @FunctionalInterface
    private interface Converter<T> {
        T convert(String value) throws FieldConvertError;
    }

    /** QuickFIX/J turns the exception into a Reject. */
    private <T> T converted(final int tag, final Converter<T> converter) throws FieldNotFound {
        try {
            return converter.convert(getString(tag));
        } catch (final FieldConvertError wrong) {
            throw new FieldException(SessionRejectReason.INCORRECT_DATA_FORMAT_FOR_VALUE, wrong.getMessage(), tag);
        }
    }
}
