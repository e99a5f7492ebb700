package io.bourse.deploy.reference;

import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Limit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The limits of the engine, with the values of a new one. */
final class LimitPage {
    private LimitPage() {
    }

    static String text(final Path root) throws IOException {
        final Map<String, String> meanings = Sources.javadoc(root, Limit.class);
        final Engine engine = new Engine(EngineLimits.defaults(), new EngineListener() { });
        return new Page("Limits of the engine", "Limit and EngineLimits").paragraph("""
            `GET /api/v1/admin/limits` shows these limits, and `POST /api/v1/admin/limits/{name}` changes one on all members at
            once. A family is a master account with its sub-accounts. [Limits](../clients/limits.md) describes the rate limits of
            the gateways, and how the engine shares its tables between users.""")
            .table(Arrays.stream(Limit.values()).map(limit -> List.of(Page.code(limit.name().toLowerCase(Locale.ROOT)),
                number(engine.limit(limit)), number(limit.max()), meanings.get(limit.name()))).toList(),
                "Name", "Default", "Highest value", "What it limits").toString();
    }

    private static String number(final int value) {
        return String.format(Locale.ROOT, "%,d", value);
    }
}
