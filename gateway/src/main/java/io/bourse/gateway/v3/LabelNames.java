package io.bourse.gateway.v3;

import io.bourse.wire.OrderLabel;

/** The names of a label of an order: in requests and answers, and in execution reports. */
record LabelNames(String parameter, String letter) {
    static LabelNames of(final OrderLabel label) {
        return switch (label) {
            case STRATEGY_ID -> new LabelNames("strategyId", "j");
            case STRATEGY_TYPE -> new LabelNames("strategyType", "J");
        };
    }
}
