package io.bourse.derivatives;

import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

class WideTest {
    @Test
    void shouldAgreeWithBigDecimals() {
        final SplittableRandom random = new SplittableRandom(Seeds.seed());
        for (int i = 0; i < 20_000; i++) {
            final long a = random.nextLong() >> 1 + random.nextInt(40);
            final long b = random.nextLong() >> 1 + random.nextInt(40);
            final long divisor = Math.abs(b) + 1 + (random.nextLong() >>> 2 + random.nextInt(62));
            final BigDecimal product = BigDecimal.valueOf(a).multiply(BigDecimal.valueOf(b));

            assertEquals(product.divide(BigDecimal.valueOf(divisor), RoundingMode.FLOOR).longValueExact(),
                Wide.floor(a, b, divisor));
            assertEquals(product.divide(BigDecimal.valueOf(divisor), RoundingMode.CEILING).longValueExact(),
                Wide.ceil(a, b, divisor));
            assertEquals(product.compareTo(BigDecimal.valueOf(divisor).pow(2)) < 0, Wide.isLess(a, b, divisor, divisor));
        }
    }
}
