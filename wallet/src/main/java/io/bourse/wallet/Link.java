package io.bourse.wallet;

import io.bourse.wallet.chain.Chain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.store.Holdings;
import io.bourse.wallet.store.Payments;
import io.bourse.wallet.store.Sql;

import java.util.Set;

/**
 * What all steps of a network work with.
 *
 * @param warnings what keeps single deposits or payments waiting in the present round
 */
record Link(
    String network, ChainSettings settings, Sql sql, Holdings holdings, Payments payments, Chain chain, Custodian exchange,
    Set<String> warnings) {
    private static final int WARNINGS_MAX = 10;

    void warn(final String warning) {
        if (warnings.size() < WARNINGS_MAX) {
            warnings.add(warning);
        }
    }
}
