package io.bourse.client.cluster;

import io.bourse.client.perpetual.ControlledPerpetual;
import io.bourse.client.perpetual.DetailedAccount;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.MarginsAtRisk;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.schema.ChangeMarginEncoder;
import io.bourse.schema.DefineInstrumentEncoder;
import io.bourse.schema.ListPerpetualEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.ObserveIndexEncoder;
import io.bourse.schema.PayFundEncoder;
import io.bourse.schema.QueryAtRiskEncoder;
import io.bourse.schema.QueryPerpetualEncoder;
import io.bourse.schema.QueryPositionsEncoder;
import io.bourse.schema.SetPerpetualTermsEncoder;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The commands and queries of perpetual futures. Their orders are sent like those of spot. */
public final class PerpetualRequests {
    private final ClusterRequests requests;

    PerpetualRequests(final ClusterRequests requests) {
        this.requests = requests;
    }

    /** Lists a perpetual, whose symbol ends with {@link Instrument#PERPETUAL_SUFFIX}. The subject of the outcome is its id. */
    public CompletableFuture<Outcome> list(final OperatorRequests.InstrumentDefinition definition, final PerpetualTerms terms) {
        final Text symbol = Text.symbol(definition.symbol());
        return requests.command(ListPerpetualEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final ListPerpetualEncoder message = new ListPerpetualEncoder().wrapAndApplyHeader(buffer, 0,
                new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            final int offset = message.offset() + ListPerpetualEncoder.definitionEncodingOffset();
            OperatorRequests.encode(symbol, definition, new DefineInstrumentEncoder().wrap(buffer, offset));
            terms.encode(message.terms());
        });
    }

    /** Replaces the terms of a perpetual. */
    public CompletableFuture<Outcome> setTerms(final int instrumentId, final PerpetualTerms terms) {
        return requests.command(SetPerpetualTermsEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final SetPerpetualTermsEncoder message = new SetPerpetualTermsEncoder().wrapAndApplyHeader(buffer, 0,
                new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            terms.encode(message.instrumentId(instrumentId).terms());
        });
    }

    /** Records the price of an index source, from 0 to 7, at a time in ns since the epoch. */
    public CompletableFuture<Outcome> observe(
        final int instrumentId, final int source, final long priceTicks, final long timeNs) {
        return requests.command(ObserveIndexEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final ObserveIndexEncoder message = new ObserveIndexEncoder().wrapAndApplyHeader(buffer, 0,
                new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            message.priceTicks(priceTicks).timeNs(timeNs).instrumentId(instrumentId).source(source);
        });
    }

    /** Pays into an insurance fund from an account, or from the fees for account 0. A negative amount pays out. */
    public CompletableFuture<Outcome> payFund(final int instrumentId, final long accountId, final long amount, final UUID id) {
        return requests.command(PayFundEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final PayFundEncoder message = new PayFundEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            message.idempotencyId().high(id.getMostSignificantBits()).low(id.getLeastSignificantBits());
            message.otherAccountId(accountId).amount(amount).instrumentId(instrumentId);
        });
    }

    /** Changes a futures wallet or the settings of a position. */
    public CompletableFuture<Outcome> change(final long accountId, final MarginChange change) {
        return requests.command(ChangeMarginEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final ChangeMarginEncoder message = new ChangeMarginEncoder().wrapAndApplyHeader(buffer, 0,
                new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, accountId);
            change.encode(message);
        });
    }

    /** The futures wallets and positions of an account. The deleveraging quantiles cost the members more work. */
    public CompletableFuture<FuturesAccount> account(final long accountId, final boolean withQuantiles) {
        return detailedAccount(accountId, withQuantiles).thenApply(DetailedAccount::account);
    }

    /** The same with the course of each position. */
    public CompletableFuture<DetailedAccount> detailedAccount(final long accountId, final boolean withQuantiles) {
        return requests.query(DetailedAccount.class, QueryPositionsEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final QueryPositionsEncoder message = new QueryPositionsEncoder().wrapAndApplyHeader(buffer, 0,
                new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, accountId);
            message.withQuantiles((short) (withQuantiles ? 1 : 0));
        });
    }

    /** The terms and the state of a perpetual. */
    public CompletableFuture<Perpetual> market(final int instrumentId) {
        return controlled(instrumentId).thenApply(ControlledPerpetual::market);
    }

    /** The same with its controls. */
    public CompletableFuture<ControlledPerpetual> controlled(final int instrumentId) {
        return requests.query(ControlledPerpetual.class, QueryPerpetualEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final QueryPerpetualEncoder message = new QueryPerpetualEncoder().wrapAndApplyHeader(buffer, 0,
                new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            message.instrumentId(instrumentId);
        });
    }

    /** The commands that set and use the safeguards of a perpetual. */
    public SafeguardRequests safeguards() {
        return new SafeguardRequests(requests);
    }

    /** The margins that have had a margin call. */
    public CompletableFuture<MarginsAtRisk> atRisk() {
        return requests.query(MarginsAtRisk.class, QueryAtRiskEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final QueryAtRiskEncoder message = new QueryAtRiskEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
        });
    }
}
