package io.bourse.embedded;

import java.math.BigDecimal;

/** What an account can spend of an asset, and what its open orders have locked. */
public record Balance(BigDecimal available, BigDecimal locked) {
}
