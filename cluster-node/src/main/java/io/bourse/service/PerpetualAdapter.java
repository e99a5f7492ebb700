package io.bourse.service;

import io.bourse.accounts.data.Command;
import io.bourse.derivatives.Announcement;
import io.bourse.derivatives.Perpetuals;
import io.bourse.derivatives.Safeguards;
import io.bourse.derivatives.Terms;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.Funds;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.RejectReason;
import io.bourse.schema.ChangeMarginDecoder;
import io.bourse.schema.ChangePerpetualTermsDecoder;
import io.bourse.schema.ControlPerpetualDecoder;
import io.bourse.schema.DefineInstrumentDecoder;
import io.bourse.schema.Id128Decoder;
import io.bourse.schema.ListPerpetualDecoder;
import io.bourse.schema.ListPerpetualWithSafeguardsDecoder;
import io.bourse.schema.MarginAction;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.ObserveIndexDecoder;
import io.bourse.schema.ObserveIndexWithKeyDecoder;
import io.bourse.schema.PayFundDecoder;
import io.bourse.schema.PerpetualSafeguardsDecoder;
import io.bourse.schema.PerpetualTermsDecoder;
import io.bourse.schema.SetExitsDecoder;
import io.bourse.schema.SetPerpetualTermsDecoder;
import org.agrona.DirectBuffer;

import java.util.UUID;
import java.util.stream.IntStream;

/** Decodes the commands of perpetuals. {@link IngressAdapter} has checked the length of the messages. */
final class PerpetualAdapter {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final Engine engine;
    private final Perpetuals perpetuals;

    PerpetualAdapter(final Engine engine, final Perpetuals perpetuals) {
        this.engine = engine;
        this.perpetuals = perpetuals;
    }

    /** Returns false if the message is another command. */
    boolean execute(final CommandHeader header, final DirectBuffer message) {
        switch (header.commandTemplateId) {
            case ChangeMarginDecoder.TEMPLATE_ID -> changeMargin(header, new ChangeMarginDecoder().wrapAndApplyHeader(message, 0,
                messageHeader));
            case ObserveIndexDecoder.TEMPLATE_ID -> {
                final ObserveIndexDecoder it = new ObserveIndexDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                perpetuals.observe(header, it.instrumentId(), it.source(), it.priceTicks(), it.timeNs());
            }
            case ListPerpetualDecoder.TEMPLATE_ID -> {
                final ListPerpetualDecoder it = new ListPerpetualDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                perpetuals.list(header, definition(message, it.offset() + ListPerpetualDecoder.definitionEncodingOffset()),
                    terms(it.terms()));
            }
            case ListPerpetualWithSafeguardsDecoder.TEMPLATE_ID -> {
                final var it = new ListPerpetualWithSafeguardsDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                final int offset = it.offset() + ListPerpetualWithSafeguardsDecoder.definitionEncodingOffset();
                perpetuals.list(header, definition(message, offset), terms(it.terms()), safeguards(it.safeguards()));
            }
            case ChangePerpetualTermsDecoder.TEMPLATE_ID ->
                changeTerms(header, new ChangePerpetualTermsDecoder().wrapAndApplyHeader(message, 0, messageHeader));
            case ObserveIndexWithKeyDecoder.TEMPLATE_ID -> {
                final var it = new ObserveIndexWithKeyDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                perpetuals.observe(header, it.instrumentId(), it.source(), it.keyId(), it.priceTicks(), it.timeNs());
            }
            case ControlPerpetualDecoder.TEMPLATE_ID ->
                control(header, new ControlPerpetualDecoder().wrapAndApplyHeader(message, 0, messageHeader));
            case SetPerpetualTermsDecoder.TEMPLATE_ID -> {
                final SetPerpetualTermsDecoder it = new SetPerpetualTermsDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                perpetuals.setTerms(header, it.instrumentId(), terms(it.terms()));
            }
            case PayFundDecoder.TEMPLATE_ID -> {
                final PayFundDecoder it = new PayFundDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                perpetuals.payFund(header, it.instrumentId(), it.otherAccountId(), it.amount(), id(it.idempotencyId()));
            }
            case SetExitsDecoder.TEMPLATE_ID -> {
                final SetExitsDecoder it = new SetExitsDecoder().wrapAndApplyHeader(message, 0, messageHeader);
                perpetuals.setExits(header, it.instrumentId(), it.positionLots(), it.takeProfitTicks(), it.stopLossTicks());
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Executes what two operators have approved, within their command. Returns null, or why nothing has changed. */
    RejectReason executeAgreed(final Command.OfFund action, final Funds funds) {
        return switch (action) {
            case final Command.PayFund it ->
                perpetuals.payFundAsAgreed(funds, it.instrumentId(), it.accountId(), it.amount(), it.idempotencyId());
            case final Command.DelistAtPrice it ->
                perpetuals.scheduleDelistingAsAgreed(it.instrumentId(), it.timeNs(), it.priceTicks());
            case final Command.ShareDeficit it -> perpetuals.shareDeficitAsAgreed(it.instrumentId());
        };
    }

    /** A longer block ends with the terms and the safeguards that the sender has read. */
    private void changeTerms(final CommandHeader header, final ChangePerpetualTermsDecoder it) {
        final Announcement change = new Announcement(terms(it.terms()), safeguards(it.safeguards()), it.effectiveNs());
        final int termsOffset = it.offset() + ChangePerpetualTermsDecoder.BLOCK_LENGTH;
        final int safeguardsOffset = termsOffset + PerpetualTermsDecoder.ENCODED_LENGTH;
        if (it.limit() >= safeguardsOffset + PerpetualSafeguardsDecoder.ENCODED_LENGTH &&
            EarlierMessages.hasFormerTerms(engine.rules())) {
            perpetuals.changeTerms(header, it.instrumentId(), change,
                terms(new PerpetualTermsDecoder().wrap(it.buffer(), termsOffset)),
                safeguards(new PerpetualSafeguardsDecoder().wrap(it.buffer(), safeguardsOffset)));
        } else {
            perpetuals.changeTerms(header, it.instrumentId(), change);
        }
    }

    private void changeMargin(final CommandHeader header, final ChangeMarginDecoder it) {
        switch (it.action()) {
            case TRANSFER -> perpetuals.transfer(header, it.subjectId(), it.value(), id(it.idempotencyId()));
            case SET_LEVERAGE -> perpetuals.setLeverage(header, it.subjectId(), Math.clamp(it.value(), 0, Integer.MAX_VALUE));
            case ADJUST_ISOLATED -> perpetuals.adjustMargin(header, it.subjectId(), it.value());
            case USE_CROSS, USE_ISOLATED -> {
                if (it.value() == 0) {
                    perpetuals.setMarginMode(header, it.subjectId(), it.action() == MarginAction.USE_ISOLATED);
                } else {
                    engine.rejectMalformed(header);
                }
            }
            default -> engine.rejectMalformed(header);
        }
    }

    private void control(final CommandHeader header, final ControlPerpetualDecoder it) {
        switch (it.action()) {
            case ALLOW_OPENING -> perpetuals.setReduceOnly(header, it.instrumentId(), false);
            case REDUCE_ONLY -> perpetuals.setReduceOnly(header, it.instrumentId(), true);
            case SCHEDULE_DELISTING -> perpetuals.scheduleDelisting(header, it.instrumentId(), it.subject(), it.value());
            case SHARE_DEFICIT -> perpetuals.shareDeficit(header, it.instrumentId());
            case OFFER_BACKSTOP -> perpetuals.offerBackstop(header, it.instrumentId(), it.value());
            case SET_COUNTDOWN -> perpetuals.setCountdown(header, it.instrumentId(), it.value());
            case LIMIT_CUSTOMER -> perpetuals.limitCustomer(header, it.instrumentId(), it.subject(), it.value());
            default -> engine.rejectMalformed(header);
        }
    }

    private static InstrumentDefinition definition(final DirectBuffer message, final int offset) {
        return AccountCommandAdapter.definition(new DefineInstrumentDecoder().wrap(message, offset,
            ListPerpetualDecoder.definitionLength(), DefineInstrumentDecoder.referenceWindowMsSinceVersion()));
    }

    private static Safeguards safeguards(final PerpetualSafeguardsDecoder it) {
        return new Safeguards(safeguard -> it.values(safeguard.ordinal()), it::keyIds);
    }

    /** An impossible number of brackets becomes none, which the command rejects. */
    private static Terms terms(final PerpetualTermsDecoder it) {
        final int count = it.bracketCount() > Terms.BRACKETS_MAX ? 0 : it.bracketCount();
        return new Terms(term -> it.values(term.ordinal()), it::weights,
            IntStream.range(0, count).mapToObj(i -> new Terms.Bracket(it.floors(i), it.leverages(i), it.maintenancePpms(i)))
                .toList());
    }

    private static UUID id(final Id128Decoder id) {
        return new UUID(id.high(), id.low());
    }
}
