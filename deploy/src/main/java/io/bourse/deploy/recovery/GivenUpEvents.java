package io.bourse.deploy.recovery;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.Instrument;
import io.bourse.gateway.trading.feed.FeedAdapter;
import io.bourse.gateway.trading.feed.FeedEvent;
import io.bourse.gateway.transport.request.Json;
import io.bourse.node.recording.KeptHistory;
import io.bourse.schema.AssetDefinedDecoder;
import io.bourse.schema.InstrumentDefinedDecoder;
import io.bourse.schema.MarketSnapshotAssetDecoder;
import io.bourse.schema.MarketSnapshotInstrumentDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.RowChangedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.PackedAscii;
import io.bourse.wire.RowEvents;
import org.agrona.DirectBuffer;
import tools.jackson.databind.util.NamingStrategyImpls;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Writes the events of a history that is given up as JSON Lines: those of the event feed, and changes of users and custody. */
final class GivenUpEvents implements KeptHistory.Listener {
    /** An operator needs the fields of these rows to repeat a change. Others, which may hold secrets, only name their user. */
    private static final Set<Class<? extends Row>> SHOWN_ROWS = Set.of(Row.Key.class, Row.Address.class, Row.Target.class,
        Row.Deposit.class, Row.Payout.class, Row.Correction.class, Row.Booking.class, Row.AuditEntry.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventPacketReader packet = new EventPacketReader();
    private final RowEvents rows = new RowEvents();
    private final Map<Integer, Asset> assets = new HashMap<>();
    private final Map<Integer, Instrument> markets = new HashMap<>();
    private final FeedAdapter feed = new FeedAdapter(id -> required(assets, "asset", id), id -> required(markets, "market", id));
    private final Map<String, Long> counts = new TreeMap<>();
    private final LongSummaryStatistics timesMs = new LongSummaryStatistics();
    private final OutputStream out;

    GivenUpEvents(final OutputStream out) {
        this.out = out;
    }

    @Override
    public void onKept(final DirectBuffer buffer, final int length) {
        wrap(buffer, 0, length);
        while (packet.next()) {
            define(packet.frame());
        }
    }

    @Override
    public void onGivenUp(final DirectBuffer buffer, final int offset, final int length, final long begin, final long end) {
        wrap(buffer, offset, length);
        while (packet.next()) {
            final DirectBuffer event = packet.frame();
            define(event);
            final FeedEvent.Type type = feed.type(event, 0);
            if (type != null) {
                final FeedEvent shown = feed.convert(type, event, 0, new EventCheckpoint(EventFrame.epoch(event, 0),
                    packet.eventSequence(), begin, packet.isLast() ? end : begin, packet.chainHash()));
                write(shown instanceof FeedEvent.Payment payment ? payment.paymentStep().name() : type.name(), shown);
            } else if (EventFrame.templateId(event, 0) == RowChangedDecoder.TEMPLATE_ID) {
                onRow(rows.onEvent(event, 0));
            }
        }
    }

    /** The numbers of the events by kind, and their time. */
    String summary() {
        return counts.isEmpty() ? "nothing" : counts.entrySet().stream().map(each -> each.getValue() + " " + each.getKey())
            .collect(Collectors.joining(", ")) + ", from " + Instant.ofEpochMilli(timesMs.getMin()) + " to "
            + Instant.ofEpochMilli(timesMs.getMax());
    }

    private void wrap(final DirectBuffer buffer, final int offset, final int length) {
        if (!packet.wrap(buffer, offset, length)) {
            throw new IllegalStateException("a recorded frame is not a packet of events");
        }
    }

    /** The units of a market never change. If both histories have used an id, the definition that is given up comes last. */
    private void define(final DirectBuffer event) {
        switch (EventFrame.templateId(event, 0)) {
            case AssetDefinedDecoder.TEMPLATE_ID -> {
                final var it = new AssetDefinedDecoder().wrapAndApplyHeader(event, 0, header);
                define(it.assetId(), it.symbol().word0(), it.symbol().word1(), it.decimals());
            }
            case MarketSnapshotAssetDecoder.TEMPLATE_ID -> {
                final var it = new MarketSnapshotAssetDecoder().wrapAndApplyHeader(event, 0, header);
                define(it.assetId(), it.symbol().word0(), it.symbol().word1(), it.decimals());
            }
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                final var it = new InstrumentDefinedDecoder().wrapAndApplyHeader(event, 0, header);
                markets.put(it.instrumentId(), Instrument.of(it, assets.get(it.baseAssetId()), assets.get(it.quoteAssetId())));
            }
            case MarketSnapshotInstrumentDecoder.TEMPLATE_ID -> {
                final var it = new MarketSnapshotInstrumentDecoder().wrapAndApplyHeader(event, 0, header);
                markets.put(it.instrumentId(),
                    Instrument.ofSnapshot(it, assets.get(it.baseAssetId()), assets.get(it.quoteAssetId())));
            }
            default -> {
                // Other events define nothing.
            }
        }
    }

    private void define(final int assetId, final long symbolWord0, final long symbolWord1, final int decimals) {
        assets.put(assetId, new Asset(assetId, PackedAscii.unpack(symbolWord0, symbolWord1), decimals));
    }

    /** @param encoded null if the row is not complete yet */
    private void onRow(final byte[] encoded) {
        if (encoded == null) {
            return;
        }
        final Row row = Codec.decode(encoded, Row.class);
        final Map<String, Object> line = Json.object("event_type", "RECORD", "event_sequence", packet.eventSequence(),
            "timestamp", timeMs(), "record", row.getClass().getSimpleName(), "is_removed", rows.isRemoved());
        if (row.userId() != null) {
            line.put("user_id", row.userId().toString());
        }
        if (SHOWN_ROWS.contains(row.getClass())) {
            final RecordComponent[] fields = row.getClass().getRecordComponents();
            final List<Object> values = Codec.components(row);
            for (int i = 0; i < fields.length; i++) {
                if (fields[i].getType() != byte[].class) {
                    line.put(NamingStrategyImpls.SNAKE_CASE.translate(fields[i].getName()),
                        Objects.toString(values.get(i), null));
                }
            }
        }
        write("RECORD", line);
    }

    private void write(final String kind, final Object line) {
        counts.merge(kind, 1L, Long::sum);
        timesMs.accept(timeMs());
        try {
            out.write(Json.bytes(line));
            out.write('\n');
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private long timeMs() {
        return TimeUnit.NANOSECONDS.toMillis(EventFrame.timestampNs(packet.frame(), 0));
    }

    private static <T> T required(final Map<Integer, T> byId, final String kind, final int id) {
        if (!byId.containsKey(id)) {
            throw new IllegalStateException("the other history uses the " + kind + " " + id + ", which this one has removed");
        }
        return byId.get(id);
    }
}
