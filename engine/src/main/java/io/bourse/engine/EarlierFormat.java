package io.bourse.engine;

/** Leaves out the fields that the snapshot format of the rules in force did not have, because old logs hold its hashes. */
final class EarlierFormat implements StateVisitor {
    private final Rules rules;
    private final StateVisitor target;
    private RecordKind kind;

    EarlierFormat(final Rules rules, final StateVisitor target) {
        this.rules = rules;
        this.target = target;
    }

    @Override
    public void record(final RecordKind nextKind) {
        kind = nextKind;
        target.record(kind);
    }

    @Override
    public void field(final String name, final long value) {
        if (rules.since(RuleLevel.V0_12) || rules.since(firstLevel(name))) {
            target.field(name, value);
        }
    }

    private RuleLevel firstLevel(final String name) {
        return switch (name) {
            case "ruleLevel", "exchangeKind", "idPeriod", "idCountOfPeriod", "lastAssetId", "lastInstrumentId", "skippedTradeId",
                "limit", "isUnused", "tradeCount", "updatedAfterNs", "label" -> RuleLevel.V0_9;
            case "usedNs" -> kind == RecordKind.QUOTE_SET ? RuleLevel.V0_9 : RuleLevel.V0_8;
            case "selfTradePrevention" -> kind == RecordKind.ACCOUNT ? RuleLevel.V0_10 : RuleLevel.V0_8;
            case "maxNetLots", "netLots" -> RuleLevel.V0_12;
            default -> RuleLevel.V0_8;
        };
    }
}
