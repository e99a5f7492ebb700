package io.bourse.testing;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A random order flow in the format of {@code bourse load replay}, and its reports according to a flat list of orders. */
public final class GeneratedFlow {
    private static final long MAGIC = 0x4D45_4257_5F30_3031L;
    private static final int HEADER_LENGTH = 16;
    private static final int RECORD_LENGTH = 40;
    private static final int RECENT_ORDERS = 200;

    /** The ordinals are the codes in the file. */
    private enum Message { NEW, CANCEL, MODIFY }

    /** The ordinals are the codes in the text. */
    private enum Report { ACCEPTED, TRADE, CANCELLED, MODIFIED, CANCEL_REJECTED, MODIFY_REJECTED }

    /** Side 0 buys, and side 1 sells. */
    private record Order(long id, int side, long price, long quantity) {
        Order less(final long traded) {
            return new Order(id, side, price, quantity - traded);
        }

        /** What a price costs this order; lower is better. */
        long cost(final long otherPrice) {
            return side == 0 ? otherPrice : -otherPrice;
        }
    }

    private final List<Order> oldestFirst = new ArrayList<>();
    private final StringJoiner reports = new StringJoiner("\n");
    private final ByteBuffer file;
    private int sequence;

    /** Generates messages whose prices take {@code priceCount} different values. */
    public GeneratedFlow(final long seed, final int count, final int priceCount) {
        file = ByteBuffer.allocate(HEADER_LENGTH + RECORD_LENGTH * count).order(ByteOrder.LITTLE_ENDIAN);
        file.putLong(MAGIC).putInt(1).putInt(count);
        final Random random = new Random(seed);
        long lastId = 0;
        for (sequence = 0; sequence < count; sequence++) {
            final Message type = lastId == 0 ? Message.NEW : Message.values()[Math.max(0, random.nextInt(5) - 2)];
            lastId += type == Message.NEW ? 1 : 0;
            final long id = type == Message.NEW ? lastId : lastId - random.nextLong(Math.min(lastId, RECENT_ORDERS));
            final Order order = new Order(id, random.nextInt(2), 1_000 + random.nextInt(priceCount), 1 + random.nextInt(100));
            final boolean isImmediate = type == Message.NEW && random.nextInt(10) == 0;
            file.put((byte) type.ordinal()).put((byte) order.side).put((byte) (isImmediate ? 1 : 0)).put((byte) 0)
                .putInt((int) order.quantity).putLong(sequence).putLong(id).putLong(order.price).putLong(0);
            if (type == Message.NEW) {
                report(Report.ACCEPTED, order.side, id, order.price, order.quantity);
                match(order, isImmediate);
            } else {
                change(type, order);
            }
        }
    }

    /** The folder of a data set that {@code -Dbourse.orderflow=DIR} adds to the generated flows. */
    public static Optional<Path> dataSet() {
        return Optional.ofNullable(System.getProperty("bourse.orderflow")).map(Path::of);
    }

    /** The content of the file. */
    public byte[] bytes() {
        return file.array();
    }

    /** The canonical text of the reports. */
    public String reports() {
        return reports.toString();
    }

    private void change(final Message type, final Order given) {
        final Order open = oldestFirst.stream().filter(order -> order.id == given.id).findFirst().orElse(null);
        if (open == null) {
            report(type == Message.CANCEL ? Report.CANCEL_REJECTED : Report.MODIFY_REJECTED, given.id);
            return;
        }
        oldestFirst.remove(open);
        if (type == Message.CANCEL) {
            report(Report.CANCELLED, open.side, open.id, open.price);
        } else {
            match(new Order(open.id, open.side, given.price, given.quantity), false);
            report(Report.MODIFIED, open.side, open.id, given.price, given.quantity);
        }
    }

    private void match(final Order taker, final boolean isImmediate) {
        final List<Order> makers = oldestFirst.stream().filter(maker -> maker.side != taker.side)
            .filter(maker -> taker.cost(maker.price) <= taker.cost(taker.price))
            .sorted(Comparator.comparingLong(maker -> taker.cost(maker.price))).toList();
        Order rest = taker;
        for (final Order maker : makers) {
            final long traded = Math.min(maker.quantity, rest.quantity);
            report(Report.TRADE, maker.price, traded, maker.id, taker.id);
            oldestFirst.set(oldestFirst.indexOf(maker), maker.less(traded));
            oldestFirst.removeIf(order -> order.quantity == 0);
            rest = rest.less(traded);
            if (rest.quantity == 0) {
                return;
            }
        }
        if (isImmediate) {
            report(Report.CANCELLED, taker.side, taker.id, taker.price);
        } else {
            oldestFirst.add(rest);
        }
    }

    private void report(final Report kind, final long... fields) {
        reports.add(LongStream.concat(LongStream.of(kind.ordinal(), sequence), LongStream.of(fields)).mapToObj(Long::toString)
            .collect(Collectors.joining(",")));
    }
}
