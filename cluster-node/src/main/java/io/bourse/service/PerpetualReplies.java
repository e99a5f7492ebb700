package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import io.bourse.derivatives.MarketView;
import io.bourse.derivatives.OrderPreview;
import io.bourse.derivatives.PerpetualViews;
import io.bourse.derivatives.Perpetuals;
import io.bourse.derivatives.Safeguard;
import io.bourse.derivatives.Safeguards;
import io.bourse.derivatives.Term;
import io.bourse.derivatives.Terms;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.Account;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.Instrument;
import io.bourse.engine.RejectReason;
import io.bourse.engine.SpotPreview;
import io.bourse.engine.book.Side;
import io.bourse.schema.AtRiskReplyEncoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.OrderPreviewReplyEncoder;
import io.bourse.schema.PerpetualControlsEncoder;
import io.bourse.schema.PerpetualReplyEncoder;
import io.bourse.schema.PerpetualSafeguardsEncoder;
import io.bourse.schema.PerpetualTermsEncoder;
import io.bourse.schema.PositionCoursesEncoder;
import io.bourse.schema.PositionsReplyEncoder;
import io.bourse.schema.QueryOrderPreviewDecoder;
import io.bourse.schema.QueryPerpetualDecoder;
import io.bourse.schema.QueryPositionsDecoder;
import io.bourse.schema.ResultCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** Answers the queries about perpetuals. The limits of an account's wallets and positions let each reply fit into one message. */
final class PerpetualReplies {
    private static final int AT_RISK_MAX = 100;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Egress.MAX_LENGTH]);
    private final MessageHeaderDecoder queryHeader = new MessageHeaderDecoder();
    private final MessageHeaderEncoder replyHeader = new MessageHeaderEncoder();
    private final Engine engine;
    private final Perpetuals perpetuals;
    private final PerpetualViews views;
    private final EventFrames events;
    private final Egress egress;

    PerpetualReplies(final Engine engine, final Perpetuals perpetuals, final EventFrames events, final Egress egress) {
        this.engine = engine;
        this.perpetuals = perpetuals;
        views = perpetuals.views();
        this.events = events;
        this.egress = egress;
    }

    void positions(final ClientSession session, final CommandHeader header, final DirectBuffer query) {
        final boolean withQuantiles = new QueryPositionsDecoder().wrapAndApplyHeader(query, 0, queryHeader).withQuantiles() == 1;
        final List<WalletView> wallets = header.accountId == views.clearingAccountId() ? List.of() :
            views.wallets(header.accountId);
        final Account account = engine.account(header.accountId);
        final PositionsReplyEncoder reply = new PositionsReplyEncoder().wrapAndApplyHeader(buffer, 0, replyHeader).correlationId(
            header.correlationId).eventSequence(events.eventSequence()).reportNumber(account == null ? 0 : account.reportCount());
        final PositionsReplyEncoder.WalletsEncoder walletGroup = reply.walletsCount(wallets.size());
        for (final WalletView it : wallets) {
            walletGroup.next().balance(it.balance()).equity(it.equity()).available(it.available()).withdrawable(it.withdrawable())
                .assetId(it.assetId());
        }
        final List<WalletView.Holding> positions = wallets.stream().flatMap(it -> it.positions().stream()).toList();
        final PositionsReplyEncoder.PositionsEncoder group = reply.positionsCount(positions.size());
        for (final WalletView.Holding it : positions) {
            final WalletView.Needs needs = it.needs();
            final int quantile = withQuantiles ? views.deleveragingQuantile(header.accountId, it.instrumentId()) : 0;
            group.next().lots(it.lots()).cost(it.cost()).markTicks(it.markTicks()).isolatedBalance(it.isolatedBalance())
                .bids(needs.bids()).asks(needs.asks()).positionMargin(needs.positionMargin()).orderMargin(needs.orderMargin())
                .maintenance(needs.maintenance()).liquidationMicroTicks(it.liquidationMicroTicks())
                .instrumentId(it.instrumentId()).leverage(it.leverage()).isIsolated(PerpetualEventPublisher.flag(it.isIsolated()))
                .quantile((short) quantile);
        }
        final int end = appendCourses(header.accountId, positions, reply.limit());
        egress.send(session, buffer, end);
    }

    /** Returns the end of the message. */
    private int appendCourses(final long accountId, final List<WalletView.Holding> positions, final int offset) {
        final List<WalletView.Holding> held = positions.stream().filter(it -> it.lots() != 0).toList();
        final PositionCoursesEncoder message = new PositionCoursesEncoder().wrapAndApplyHeader(buffer, offset, replyHeader);
        final PositionCoursesEncoder.CoursesEncoder group = message.coursesCount(held.size());
        for (final WalletView.Holding it : held) {
            final PerpetualViews.Course course = views.course(accountId, it.instrumentId());
            group.next().filledNs(course.filledNs()).breakEvenValue(course.breakEvenValue()).instrumentId(it.instrumentId());
        }
        return message.limit();
    }

    void perpetual(final ClientSession session, final CommandHeader header, final DirectBuffer query) {
        final MarketView market = views.market(new QueryPerpetualDecoder().wrapAndApplyHeader(query, 0, queryHeader)
            .instrumentId());
        final PerpetualReplyEncoder reply = new PerpetualReplyEncoder().wrapAndApplyHeader(buffer, 0, replyHeader);
        buffer.setMemory(reply.offset(), PerpetualReplyEncoder.BLOCK_LENGTH, (byte) 0);
        reply.correlationId(header.correlationId);
        if (market == null) {
            reply.sourcesCount(0);
        } else {
            encode(market, reply.timestampNs(engine.timestampNs()));
        }
        egress.send(session, buffer, appendControls(market, reply.limit()));
    }

    void preview(final ClientSession session, final CommandHeader header, final DirectBuffer query) {
        final QueryOrderPreviewDecoder it = new QueryOrderPreviewDecoder().wrapAndApplyHeader(query, 0, queryHeader);
        final OrderPreviewReplyEncoder reply =
            new OrderPreviewReplyEncoder().wrapAndApplyHeader(buffer, 0, replyHeader).correlationId(header.correlationId);
        final Instrument market = engine.instrument(it.instrumentId());
        final Side side = Side.of(it.sideRaw());
        if (SpotPreview.isSpot(market)) {
            final SpotPreview spot = SpotPreview.of(engine.account(header.accountId), market,
                new SpotPreview.Draft(side, it.priceTicks(), it.stopPriceTicks(), it.quantityLots(), it.quoteAmount()));
            reply.maxLots(spot.lotsMax()).cost(spot.cost()).liquidationMicroTicks(0).resultCode(code(spot.refusal()))
                .fee(spot.fee()).isFeeInQuote(PerpetualEventPublisher.flag(spot.isFeeInQuote()));
        } else {
            final OrderPreview margin = perpetuals.preview(header.accountId, new OrderPreview.Draft(it.instrumentId(), side,
                it.priceTicks(), it.stopPriceTicks(), it.quantityLots(), it.isReduceOnly() == 1));
            reply.maxLots(margin.lotsMax()).cost(margin.cost()).liquidationMicroTicks(margin.liquidationMicroTicks())
                .resultCode(code(margin.refusal())).fee(0).isFeeInQuote(PerpetualEventPublisher.flag(true));
        }
        egress.send(session, buffer, reply.limit());
    }

    private static ResultCode code(final RejectReason refusal) {
        return refusal == null ? ResultCode.OK : ResultCode.get(refusal.code());
    }

    void atRisk(final ClientSession session, final CommandHeader header) {
        final List<PerpetualViews.AtRisk> margins = views.atRisk(header.accountId == 0 ? AT_RISK_MAX : 0);
        final AtRiskReplyEncoder reply = new AtRiskReplyEncoder().wrapAndApplyHeader(buffer, 0, replyHeader)
            .correlationId(header.correlationId).totalCount(views.atRiskCount());
        final AtRiskReplyEncoder.MarginsEncoder group = reply.marginsCount(margins.size());
        for (final PerpetualViews.AtRisk it : margins) {
            group.next().accountId(it.accountId()).equity(it.equity()).maintenance(it.maintenance()).assetId(it.assetId())
                .instrumentId(it.instrumentId());
        }
        egress.send(session, buffer, reply.limit());
    }

    private void encode(final MarketView market, final PerpetualReplyEncoder reply) {
        encode(market.terms(), reply.defaultLeverage(market.terms().defaultLeverage()).terms());
        PerpetualEventPublisher.encode(market, reply.state());
        final PerpetualReplyEncoder.SourcesEncoder sources = reply.sourcesCount(Terms.SOURCES_MAX);
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            final PerpetualViews.Observation it = views.observation(market.instrumentId(), source);
            sources.next().priceTicks(it.priceTicks()).timeNs(it.timeNs());
        }
    }

    /** Returns the end of the message. */
    private int appendControls(final MarketView market, final int offset) {
        final PerpetualControlsEncoder encoded = new PerpetualControlsEncoder().wrapAndApplyHeader(buffer, offset, replyHeader);
        buffer.setMemory(encoded.offset(), PerpetualControlsEncoder.BLOCK_LENGTH, (byte) 0);
        if (market == null) {
            encoded.backstopsCount(0);
            return encoded.limit();
        }
        final MarketView.Controls it = market.controls();
        encode(it.safeguards(), encoded.safeguards());
        encoded.reopenedNs(it.reopenedNs()).delistingNs(it.delistingNs()).settlementTicks(it.settlementTicks())
            .isReduceOnly(PerpetualEventPublisher.flag(it.isReduceOnly()))
            .sharesDeficit(PerpetualEventPublisher.flag(it.sharesDeficit()));
        if (it.announced() != null) {
            encode(it.announced().terms(), encoded.announcedTerms());
            encode(it.announced().safeguards(), encoded.announcedSafeguards());
            encoded.effectiveNs(it.announced().effectiveNs());
        }
        final List<PerpetualViews.Backstop> backstops = views.backstops(market.instrumentId());
        final PerpetualControlsEncoder.BackstopsEncoder group = encoded.backstopsCount(backstops.size());
        backstops.forEach(each -> group.next().accountId(each.accountId()).notionalMax(each.notionalMax()));
        return encoded.limit();
    }

    private static void encode(final Safeguards safeguards, final PerpetualSafeguardsEncoder encoded) {
        for (final Safeguard safeguard : Safeguard.values()) {
            encoded.values(safeguard.ordinal(), safeguards.get(safeguard));
        }
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            encoded.keyIds(source, safeguards.keyId(source));
        }
    }

    private static void encode(final Terms terms, final PerpetualTermsEncoder encoded) {
        encoded.bracketCount(terms.bracketCount());
        for (final Term term : Term.values()) {
            encoded.values(term.ordinal(), terms.get(term));
        }
        for (int i = 0; i < terms.bracketCount(); i++) {
            final Terms.Bracket it = terms.bracket(i);
            encoded.floors(i, it.floor()).leverages(i, it.leverageMax()).maintenancePpms(i, it.maintenancePpm());
        }
        for (int source = 0; source < Terms.SOURCES_MAX; source++) {
            encoded.weights(source, terms.weight(source));
        }
    }
}
