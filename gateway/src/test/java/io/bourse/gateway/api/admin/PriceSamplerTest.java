package io.bourse.gateway.api.admin;

import io.bourse.gateway.business.users.AuditLog;
import io.bourse.schema.ResultCode;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class PriceSamplerTest {
    private final PriceSampler sampler = new PriceSampler();

    @Test
    void shouldSampleACalmFeedOnceADay() {
        assertEquals(List.of(0, 86_400), IntStream.range(0, 100_000).filter(second -> take(1, 1_000 + second % 9, second))
            .boxed().toList());
    }

    @Test
    void shouldNoticeAPriceThatCreepsAway() {
        assertEquals(List.of(0, 51), IntStream.range(0, 90).filter(second -> take(1, 1_000 - second, second)).boxed().toList());
    }

    @Test
    void shouldPostponeWhatExceedsTheLimitOfAMinute() {
        assertEquals(List.of(60L, 0L, 40L), IntStream.of(0, 59, 60)
            .mapToObj(second -> IntStream.range(0, 100).filter(market -> take(market, 1_000, second)).count()).toList());
    }

    private boolean take(final int market, final long priceTicks, final int second) {
        return sampler.take(new PriceSampler.Feed(new AuditLog.Actor(null, "key", "127.0.0.1"), market, 1, ResultCode.OK),
            priceTicks, TimeUnit.SECONDS.toNanos(second));
    }
}
