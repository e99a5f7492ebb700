package io.bourse.node;

import io.bourse.client.ClusterEventSource;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventHandler;
import io.bourse.client.EventSource;
import io.bourse.client.MarketCursor;
import io.bourse.client.MarketLoader;
import io.bourse.client.MarketPiece;
import io.bourse.schema.MarketSnapshotBeginDecoder;
import io.bourse.schema.Side;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A consumer gets the markets in pieces from real members. */
@Timeout(120)
@Tag("members")
class MarketPiecesTest {
    private static final int LEVELS = 500;

    @TempDir
    Path folder;

    @Test
    void shouldContinueAtTheNextLeaderAndRecordNothing() {
        final Loader loader = new Loader();
        try (TestCluster cluster = new TestCluster(folder, 3).startAll();
            TestGateway gateway = cluster.gateway(1);
            EventSource source = ClusterEventSource.impatientOpener(cluster.connection.aeron(), cluster.endpoints,
                cluster.key("md-1")).open(null, loader)) {
            gateway.connectAndLogon();
            final TestTrader trader = new TestTrader(gateway);
            trader.setUp();
            final List<Long> prices = LongStream.range(100, 100 + LEVELS).boxed().toList();
            prices.forEach(price -> trader.limit(TestTrader.SELLER, Side.SELL, price, 0));

            final MarketPiece assets = awaitPiece(source, loader, MarketCursor.DEFINITIONS);
            assertEquals(2, assets.assets().size());
            final int instrumentId = awaitPiece(source, loader, assets.next()).instruments().getFirst().instrumentId();
            final MarketPiece first = awaitPiece(source, loader, MarketCursor.levels(instrumentId));
            cluster.stop(cluster.awaitLeader());
            final MarketPiece second = awaitPiece(source, loader, first.next());

            assertTrue(second.next().isEnd());
            assertEquals(prices,
                Stream.concat(first.levels().stream(), second.levels().stream()).map(MarketPiece.Level::priceTicks).toList());
            assertEquals(assets.eventSequence(), second.eventSequence());
        }
    }

    private static MarketPiece awaitPiece(final EventSource source, final Loader loader, final MarketCursor cursor) {
        loader.wanted = cursor;
        TestCluster.await("the piece at " + cursor, () -> {
            source.wantMarketSnapshot(true);
            source.poll(100);
            return loader.wanted == null;
        });
        assertEquals(loader.piece.eventSequence(), loader.eventSequence);
        return loader.piece;
    }

    private static final class Loader implements EventHandler, MarketLoader {
        private MarketCursor wanted;
        private MarketPiece piece;
        private long eventSequence;

        @Override
        public void onEvent(final DirectBuffer buffer, final int offset, final int length, final EventCheckpoint checkpoint) {
            assertNotEquals(MarketSnapshotBeginDecoder.TEMPLATE_ID, EventFrame.templateId(buffer, offset));
            eventSequence = checkpoint.eventSequence();
        }

        @Override
        public MarketCursor nextQuery() {
            return wanted;
        }

        @Override
        public void onPiece(final MarketPiece arrived) {
            if (arrived.cursor().isSame(wanted)) {
                piece = arrived;
                wanted = null;
            }
        }
    }
}
