package io.bourse.client.cluster;

import io.bourse.client.perpetual.PerpetualControls;
import io.bourse.client.perpetual.PerpetualSafeguards;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.schema.ChangePerpetualTermsEncoder;
import io.bourse.schema.ControlPerpetualEncoder;
import io.bourse.schema.DefineInstrumentEncoder;
import io.bourse.schema.ListPerpetualWithSafeguardsEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.ObserveIndexWithKeyEncoder;
import io.bourse.schema.PerpetualAction;

import java.util.concurrent.CompletableFuture;

/** The commands that set and use the safeguards of perpetuals. */
public final class SafeguardRequests {
    private final ClusterRequests requests;

    SafeguardRequests(final ClusterRequests requests) {
        this.requests = requests;
    }

    /** Like {@link PerpetualRequests#list}, with chosen safeguards. */
    public CompletableFuture<Outcome> list(
        final OperatorRequests.InstrumentDefinition definition, final PerpetualTerms terms,
        final PerpetualSafeguards safeguards) {
        final Text symbol = Text.symbol(definition.symbol());
        return requests.command(ListPerpetualWithSafeguardsEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final var message = new ListPerpetualWithSafeguardsEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            final int offset = message.offset() + ListPerpetualWithSafeguardsEncoder.definitionEncodingOffset();
            OperatorRequests.encode(symbol, definition, new DefineInstrumentEncoder().wrap(buffer, offset));
            terms.encode(message.terms());
            safeguards.encode(message.safeguards());
        });
    }

    /** Replaces the terms at their time, or at once if that has passed. It withdraws an earlier announcement. */
    public CompletableFuture<Outcome> change(final int instrumentId, final PerpetualControls.Change change) {
        return requests.command(ChangePerpetualTermsEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final var message = new ChangePerpetualTermsEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            change.terms().encode(message.terms());
            change.safeguards().encode(message.safeguards());
            message.effectiveNs(change.effectiveNs()).instrumentId(instrumentId);
        });
    }

    /** Like {@link PerpetualRequests#observe}, with the id of the feeder's key. */
    public CompletableFuture<Outcome> observe(
        final int instrumentId, final int source, final long keyId, final long priceTicks, final long timeNs) {
        return requests.command(ObserveIndexWithKeyEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final var message = new ObserveIndexWithKeyEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, ClusterRequests.OPERATOR);
            message.priceTicks(priceTicks).timeNs(timeNs).keyId(keyId).instrumentId(instrumentId).source(source);
        });
    }

    /** Forbids or allows fills that enlarge a position. */
    public CompletableFuture<Outcome> setReduceOnly(final int instrumentId, final boolean isReduceOnly) {
        return control(instrumentId, isReduceOnly ? PerpetualAction.REDUCE_ONLY : PerpetualAction.ALLOW_OPENING, 0, 0);
    }

    /** Delists a perpetual at a time in ns since the epoch, at a price or for 0 at the mean index. The time 0 withdraws that. */
    public CompletableFuture<Outcome> scheduleDelisting(final int instrumentId, final long timeNs, final long priceTicks) {
        return control(instrumentId, PerpetualAction.SCHEDULE_DELISTING, timeNs, priceTicks);
    }

    /** Makes each transfer out pay its part of the deficit of a delisted perpetual. */
    public CompletableFuture<Outcome> shareDeficit(final int instrumentId) {
        return control(instrumentId, PerpetualAction.SHARE_DEFICIT, 0, 0);
    }

    /** Caps the notional of an account and its family, in minor units. The value 0 lifts the cap. */
    public CompletableFuture<Outcome> limitCustomer(final int instrumentId, final long accountId, final long notionalMax) {
        return control(instrumentId, PerpetualAction.LIMIT_CUSTOMER, accountId, notionalMax);
    }

    /** Lets an account take liquidated lots while its position stays within a notional in minor units. The value 0 ends that. */
    public CompletableFuture<Outcome> offerBackstop(final long accountId, final int instrumentId, final long notionalMax) {
        return control(accountId, instrumentId, PerpetualAction.OFFER_BACKSTOP, 0, notionalMax);
    }

    /** Cancels an account's orders in a perpetual, except its stops, unless this is repeated in time. 0 ends the countdown. */
    public CompletableFuture<Outcome> setCountdown(final long accountId, final int instrumentId, final long durationNs) {
        return control(accountId, instrumentId, PerpetualAction.SET_COUNTDOWN, 0, durationNs);
    }

    private CompletableFuture<Outcome> control(
        final int instrumentId, final PerpetualAction action, final long subject, final long value) {
        return control(ClusterRequests.OPERATOR, instrumentId, action, subject, value);
    }

    private CompletableFuture<Outcome> control(
        final long senderId, final int instrumentId, final PerpetualAction action, final long subject, final long value) {
        return requests.command(ControlPerpetualEncoder.BLOCK_LENGTH, (buffer, correlationId) -> {
            final var message = new ControlPerpetualEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            requests.header(message.header(), correlationId, senderId);
            message.subject(subject).value(value).instrumentId(instrumentId).action(action);
        });
    }
}
