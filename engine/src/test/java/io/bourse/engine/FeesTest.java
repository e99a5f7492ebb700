package io.bourse.engine;

import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FeesTest {
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    private final long seed = Seeds.seed();
    private final Random random = new Random(seed);

    /** All fills of an order are rounded up once, whatever their sizes and however the rate changes between them. */
    @Test
    void shouldRoundAnOrderUpOnce() {
        for (int i = 0; i < 20_000; i++) {
            final Order order = new Order();
            order.account = new Account(1, 0, 1);
            order.instrument = new Instrument();
            final int fills = 1 + random.nextInt(20);
            BigInteger owed = BigInteger.ZERO;
            BigInteger paid = BigInteger.ZERO;
            for (int fill = 0; fill < fills; fill++) {
                final long received = random.nextLong() >>> 1 + random.nextInt(63);
                final int ppm = random.nextInt(8) == 0 ? 1_000_000 : random.nextInt(5_000);
                order.instrument.takerFeesPpm[0] = ppm;
                final long fee = Fees.taker(order, received, 0);
                assertTrue(fee >= 0 && fee <= received, "fee=" + fee + " received=" + received + " -Dseed=" + seed);
                owed = owed.add(BigInteger.valueOf(received).multiply(BigInteger.valueOf(ppm)));
                paid = paid.add(BigInteger.valueOf(fee));
                assertEquals(owed.add(MILLION).subtract(BigInteger.ONE).divide(MILLION), paid, "-Dseed=" + seed);
            }
        }
    }
}
