package io.bourse.deploy.warmup;

import io.bourse.accounts.data.Command;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.cluster.OperatorRequests.InstrumentDefinition;
import io.bourse.client.cluster.OperatorRequests.PriceBand;
import io.bourse.client.rest.RestClient;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.InstrumentState;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import static io.bourse.load.LoadAccounts.require;

/** The market and the users of a scratch exchange. */
final class ScratchMarket {
    /** Of each user and asset, in minor units. */
    private static final long AMOUNT = 1_000_000_000_000_000L;
    private static final long QUANTITY_LOTS_MAX = 1_000_000;
    private static final int MAKER_FEE_PPM = 200;
    private static final int TAKER_FEE_PPM = 500;
    private static final int PRICE_RANGE_BASIS_POINTS = 1_000;

    /** A new engine counts its ids from 1. */
    static final List<Asset> ASSETS = List.of(new Asset(1, "WARM", 8), new Asset(2, "UP", 6));
    /** A tick is 0.01 and a lot is 0.001. It has only the rules that a gateway checks. */
    static final Instrument INSTRUMENT = new Instrument(1, "WARM_UP", ASSETS.getFirst(), ASSETS.getLast(), 10_000, 100_000, 10,
        1_000_000, InstrumentState.TRADING, Map.of(InstrumentRule.MIN_QUANTITY_LOTS, 1L, InstrumentRule.MAX_QUANTITY_LOTS,
        QUANTITY_LOTS_MAX, InstrumentRule.MAX_NOTIONAL, AMOUNT), null, null);

    private final ClusterRequests cluster;
    private final Users users;

    private ScratchMarket(final ClusterRequests cluster, final Users users) {
        this.cluster = cluster;
        this.users = users;
    }

    /** Opens a new exchange as a demo, and lists the market. */
    static ScratchMarket open(final ClusterRequests cluster, final Path masterKeyFile) {
        final OperatorRequests operator = cluster.operator();
        final Registry registry = Registry.of(cluster);
        require(operator.declareExchangeKind(ExchangeKind.DEMO));
        registry.execute(new Command.Open());
        ASSETS.forEach(asset -> require(operator.defineAsset(asset.symbol(), asset.decimals())));
        require(operator.defineInstrument(new InstrumentDefinition(INSTRUMENT.symbol(), INSTRUMENT.base().assetId(),
            INSTRUMENT.quote().assetId(), INSTRUMENT.tickQuoteUnits(), INSTRUMENT.lotBaseUnits(), 1, QUANTITY_LOTS_MAX,
            INSTRUMENT.maxPriceTicks(), 1, AMOUNT, MAKER_FEE_PPM, TAKER_FEE_PPM, PRICE_RANGE_BASIS_POINTS, INSTRUMENT.state(),
            PriceBand.NONE)));
        return new ScratchMarket(cluster, new Users(registry, masterKeyFile, Duration.ZERO));
    }

    /** Creates a user with play money, and returns a client with its key. */
    RestClient newUser(final String httpUrl) {
        final UUID userId = UUID.randomUUID();
        final Users.NewKey key = users.signUp(userId, null, null, true);
        final long accountId = users.user(userId).orElseThrow().accountId();
        ASSETS.forEach(asset -> require(cluster.depositPlayMoney(accountId, asset.assetId(), AMOUNT, UUID.randomUUID())));
        return RestClient.signed(httpUrl, userId.toString(), key.apiKey(), key.apiSecret());
    }
}
