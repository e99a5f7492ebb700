package io.bourse.gateway.api.fix;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.request.TradingCode;
import quickfix.field.PosReqType;
import quickfix.field.SubscriptionRequestType;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The queries of a FIX session for positions and futures wallets. The work that they return may wait. */
final class FuturesQueries {
    /** The request that has subscribed to the changes of positions, or null. */
    private Incoming subscription;
    private final FixSession session;
    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final long accountId;

    FuturesQueries(final FixSession session, final ClusterRequests cluster, final Catalogue catalogue, final long accountId) {
        this.session = session;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.accountId = accountId;
    }

    Supplier<List<Outgoing>> positions(final Incoming request) {
        RequestFields.choice(request, PosReqType.FIELD, "0");
        final char type = RequestFields.choice(request, SubscriptionRequestType.FIELD, "0", "1", "2").charAt(0);
        if (type == MarketData.SUBSCRIBE) {
            subscription = request;
        } else if (type == MarketData.UNSUBSCRIBE) {
            subscription = null;
        }
        return () -> {
            final FuturesAccount account = account();
            final long sequence = account.eventSequence();
            return Stream.concat(Stream.of(FuturesMessages.positionsAck(request, sequence, account.positions().size())),
                account.positions().stream().map(it -> FuturesMessages.position(request, sequence,
                    catalogue.requiredInstrument(it.holding().instrumentId()), it))).toList();
        };
    }

    Supplier<List<Outgoing>> wallets(final Incoming request) {
        final List<Asset> assets = catalogue.marginAssets();
        if (assets.isEmpty()) {
            throw TradingCode.UNKNOWN_ASSET.error("This exchange lists no perpetual.");
        }
        return () -> {
            final FuturesAccount account = account();
            return assets.stream().map(it -> FuturesMessages.wallet(request, account.eventSequence(), it,
                account.wallet(it.assetId()), assets.size())).toList();
        };
    }

    void onEntry(final FuturesEntry entry) {
        final Instrument instrument = catalogue.instrument(entry.after().instrumentId());
        if (subscription != null && instrument != null) {
            session.send(FuturesMessages.update(subscription, instrument, entry));
        }
    }

    private FuturesAccount account() {
        return Futures.account(cluster, catalogue, accountId, false).join();
    }
}
