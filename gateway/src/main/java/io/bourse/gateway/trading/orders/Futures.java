package io.bourse.gateway.trading.orders;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.MarginChange;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.PerpetualRequests;
import io.bourse.client.perpetual.ControlledPerpetual;
import io.bourse.client.perpetual.DetailedAccount;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.limits.TransferLimit;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MarginAction;
import io.bourse.schema.MarkSetDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Perpetual futures for all protocols: the state of their markets, and the wallets and positions of accounts. */
public final class Futures implements ClusterEventListener {
    /** A market is read again after its next mark, or after this time. Public requests thus cannot flood the log. */
    private static final long CACHE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Integer, Cached> markets = new ConcurrentHashMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MarkSetDecoder markSet = new MarkSetDecoder();
    private final PositionChangedDecoder changed = new PositionChangedDecoder();
    private final TransferLimit transferLimit;
    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private boolean hasNewMarks;

    public Futures(final ClusterRequests cluster, final Catalogue catalogue, final TransferLimit transferLimit) {
        this.transferLimit = transferLimit;
        this.cluster = cluster;
        this.catalogue = catalogue;
    }

    /** Receives the public events of perpetuals, on the thread of the cluster agent. */
    public interface Listener {
        /** The prices of a new second. */
        void onMark(Instrument instrument, Mark mark);

        /** The command that has set the prices of all markets has ended. */
        default void onMarksComplete() {
        }

        /** Lots of a position have been liquidated. Its account must not be published. */
        void onLiquidation(Instrument instrument, FuturesEntry entry);
    }

    private record Cached(long askedNs, CompletableFuture<ControlledPerpetual> market) {
    }

    /** Adds a listener for ever. */
    public void addListener(final Listener listener) {
        listeners.add(listener);
    }

    /** The perpetual of a symbol. It may wait for Redis. */
    public Instrument instrument(final String symbol) {
        final Instrument instrument = catalogue.instrument(symbol);
        if (!instrument.isPerpetual()) {
            throw TradingCode.UNKNOWN_SYMBOL.error("This is a spot market; /api/v1/perpetuals lists the perpetuals.");
        }
        return instrument;
    }

    /** The terms and the state of a perpetual. It may wait for the members. */
    public Perpetual market(final Instrument instrument) {
        return controlled(instrument).market();
    }

    /** The same with its controls. */
    public ControlledPerpetual controlled(final Instrument instrument) {
        final long nowNs = System.nanoTime();
        final ControlledPerpetual found = markets.compute(instrument.instrumentId(), (id, known) ->
            known != null && nowNs - known.askedNs < CACHE_NS ? known : new Cached(nowNs, cluster.perpetuals().controlled(id)))
            .market.join();
        if (found.market().mark().instrumentId() == 0) {
            throw TradingCode.UNKNOWN_SYMBOL.error("This perpetual has been removed.");
        }
        return found;
    }

    /** The commands that the operators and feeders of perpetuals send. */
    public PerpetualRequests requests() {
        return cluster.perpetuals();
    }

    /** Makes the next {@link #market} ask the members. */
    public void forget(final Instrument instrument) {
        markets.remove(instrument.instrumentId());
    }

    /** The wallets and positions of an account. It waits for the members. */
    public FuturesAccount account(final long accountId, final boolean withQuantiles) {
        catalogue.refreshIfIncomplete();
        return account(cluster, catalogue, accountId, withQuantiles).join();
    }

    /** The same without waiting. An exchange without perpetuals needs no query. */
    public static CompletableFuture<FuturesAccount> account(
        final ClusterRequests cluster, final Catalogue catalogue, final long accountId, final boolean withQuantiles) {
        return catalogue.hasPerpetuals() ? cluster.perpetuals().account(accountId, withQuantiles) :
            CompletableFuture.completedFuture(FuturesAccount.EMPTY);
    }

    /** The wallets and positions of an account with their course. It waits for the members. */
    public DetailedAccount detailedAccount(final long accountId, final boolean withQuantiles) {
        catalogue.refreshIfIncomplete();
        return catalogue.hasPerpetuals() ? cluster.perpetuals().detailedAccount(accountId, withQuantiles).join() :
            new DetailedAccount(FuturesAccount.EMPTY, Map.of());
    }

    /** Sets the leverage or the margin mode, or adjusts isolated margin. It waits, and throws a rejection. */
    public void change(final long accountId, final Instrument instrument, final MarginAction action, final long value) {
        RequestErrors.awaitOk(cluster.perpetuals().change(accountId, MarginChange.in(instrument, action, value)));
    }

    /** Moves money from spot to the futures wallet, or back if the amount is negative. It waits, and throws a rejection. */
    public Outcome transfer(final long accountId, final Asset asset, final long amount, final UUID id) {
        transferLimit.onTransfer(accountId, amount > 0);
        final Outcome outcome = cluster.perpetuals().change(accountId, new MarginChange(MarginAction.TRANSFER, asset.assetId(),
            amount, id)).join();
        if (outcome.code() == ResultCode.UNKNOWN_ASSET) {
            throw TradingCode.UNKNOWN_ASSET.error("No perpetual is settled in " + asset.symbol() + ".");
        }
        RequestErrors.requireOk(outcome.code());
        return outcome;
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final int templateId = EventFrame.templateId(buffer, offset);
        if (templateId == MarkSetDecoder.TEMPLATE_ID) {
            final Mark mark = Mark.of(markSet.wrapAndApplyHeader(buffer, offset, header));
            markets.remove(mark.instrumentId());
            tell(mark.instrumentId(), (listener, instrument) -> listener.onMark(instrument, mark));
            hasNewMarks = true;
        } else if (hasNewMarks && templateId == CommandResultDecoder.TEMPLATE_ID) {
            hasNewMarks = false;
            listeners.forEach(Listener::onMarksComplete);
        } else if (templateId == PositionChangedDecoder.TEMPLATE_ID) {
            changed.wrapAndApplyHeader(buffer, offset, header);
            if (FuturesEntry.LIQUIDATIONS.contains(changed.cause())) {
                tell(changed.instrumentId(), (listener, instrument) -> listener.onLiquidation(instrument,
                    FuturesEntry.of(changed)));
            }
        }
    }

    private void tell(final int instrumentId, final BiConsumer<Listener, Instrument> event) {
        final Instrument instrument = catalogue.instrument(instrumentId);
        if (instrument != null) {
            listeners.forEach(listener -> event.accept(listener, instrument));
        }
    }
}
