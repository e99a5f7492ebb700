package io.bourse.gateway.trading.books;

import io.bourse.schema.MarketSnapshotBeginDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.trading.BookDepth;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MarketFeedTest {
    @Test
    void shouldLoadNoBooksFromASnapshotWithoutOrders() {
        final MarketFeed feed = new MarketFeed(() -> { }, 16 << 20);
        feed.request(1, BookDepth.ORDERS, 0, start -> { });
        feed.doWork(0);
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();

        for (int version = 1; version <= 2; version++) {
            new MessageHeaderEncoder().wrap(event, 0).templateId(MarketSnapshotBeginDecoder.TEMPLATE_ID).version(version);
            feed.onEvent(event, 0);
            assertEquals(version == 1, feed.nextQuery() != null, "version " + version);
        }
    }
}
