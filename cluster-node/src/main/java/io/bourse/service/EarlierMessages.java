package io.bourse.service;

import io.bourse.engine.RuleLevel;
import io.bourse.engine.Rules;
import io.bourse.schema.AmendAndRenameOrderDecoder;
import io.bourse.schema.ConsumerProgressDecoder;
import io.bourse.schema.FollowEventsDecoder;
import io.bourse.schema.ListPerpetualWithSafeguardsDecoder;
import io.bourse.schema.NetLimitDecoder;
import io.bourse.schema.OrderLabelsDecoder;
import io.bourse.schema.PackedPacketDecoder;
import io.bourse.schema.QueryAtRiskDecoder;
import io.bourse.schema.QueryMarketPieceDecoder;
import io.bourse.schema.QueryStateHashDecoder;
import io.bourse.schema.RequestMarketSnapshotDecoder;
import io.bourse.schema.SetEventFormatDecoder;
import io.bourse.schema.SetExitsDecoder;
import io.bourse.schema.StorageReportDecoder;

/** The entrance for the log of an earlier release. Its members ignored what they did not know, so a replay must too. */
final class EarlierMessages {
    private EarlierMessages() {
    }

    /** Whether a message of the log, or an addition at its end, exists under the rules in force. */
    static boolean exists(final int templateId, final Rules rules) {
        return rules.since(RuleLevel.V0_13) || rules.since(firstLevel(templateId));
    }

    static boolean hasOrderFlags(final Rules rules) {
        return rules.since(RuleLevel.V0_10);
    }

    static boolean hasRetries(final Rules rules) {
        return rules.since(RuleLevel.V0_13);
    }

    /** Whether a change of a perpetual's terms can name those that it replaces. */
    static boolean hasFormerTerms(final Rules rules) {
        return rules.since(RuleLevel.V0_13);
    }

    static RuleLevel firstLevel(final int templateId) {
        return switch (templateId) {
            case ConsumerProgressDecoder.TEMPLATE_ID, StorageReportDecoder.TEMPLATE_ID, RequestMarketSnapshotDecoder.TEMPLATE_ID,
                FollowEventsDecoder.TEMPLATE_ID -> RuleLevel.V0_8;
            case OrderLabelsDecoder.TEMPLATE_ID -> RuleLevel.V0_9;
            case SetEventFormatDecoder.TEMPLATE_ID -> RuleLevel.V0_10;
            case ListPerpetualWithSafeguardsDecoder.TEMPLATE_ID, QueryMarketPieceDecoder.TEMPLATE_ID -> RuleLevel.V0_11;
            case NetLimitDecoder.TEMPLATE_ID -> RuleLevel.V0_12;
            default ->
                templateId <= QueryStateHashDecoder.TEMPLATE_ID ? RuleLevel.V0_8 :
                templateId <= AmendAndRenameOrderDecoder.TEMPLATE_ID ? RuleLevel.V0_9 :
                templateId <= QueryAtRiskDecoder.TEMPLATE_ID ? RuleLevel.V0_10 :
                templateId < PackedPacketDecoder.TEMPLATE_ID ? RuleLevel.V0_11 :
                templateId < SetExitsDecoder.TEMPLATE_ID ? RuleLevel.V0_12 : RuleLevel.V0_13;
        };
    }
}
