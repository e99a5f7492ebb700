package io.bourse.deploy.local;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.Settings;
import io.bourse.gateway.transport.identity.Identity;

import java.util.Optional;

/** Tells the operator of a real exchange, which starts empty, how to list a market. */
public final class FirstMarket {
    private static final String STEPS = """
        This production exchange has no market yet. List the first one on the operator's page, or like this:
          ./bourse operator add owner --out owner.json --data '%1$s'
          ./bourse api POST /api/v1/admin/assets '{"symbol":"BTC","decimals":8}' --key owner.json --url %2$s
          ./bourse api POST /api/v1/admin/assets '{"symbol":"USDC","decimals":6}' --key owner.json --url %2$s
          ./bourse api POST /api/v1/admin/markets --key owner.json --url %2$s \\
            '{"symbol":"BTC_USDC","base":"BTC","quote":"USDC","tick_size":"0.01","step_size":"0.0001"}'
        """;

    private FirstMarket() {
    }

    /** The steps, if the running exchange needs them. */
    public static Optional<String> howToList(final Settings settings) {
        if (settings.identity() == Identity.DEMO) {
            return Optional.empty();
        }
        final RestClient.Response markets = RestClient.anonymous(settings.httpUrl()).get("/api/v1/markets");
        return markets.isOk() && markets.json().isEmpty()
            ? Optional.of(STEPS.formatted(settings.folder().root(), settings.httpUrl())) : Optional.empty();
    }
}
