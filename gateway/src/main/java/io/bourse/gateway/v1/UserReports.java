package io.bourse.gateway.v1;

import java.util.Map;
import java.util.function.Consumer;

/** Receives the reports that a {@link PrivateEventAdapter} writes. */
interface UserReports {
    /** Whether the reports of an account are wanted. */
    boolean hasReaders(long accountId);

    /** Runs an action if the account has readers. */
    void withClientOrderIds(long accountId, Consumer<ClientOrderIds> action);

    /** Takes a report with its number among those of the account, or {@code ReportDecoder.UNNUMBERED}. */
    void publish(long accountId, long reportNumber, Map<String, Object> report);
}
