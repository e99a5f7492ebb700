package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.perpetual.ControlledPerpetual;
import io.bourse.client.perpetual.MarginsAtRisk;
import io.bourse.client.perpetual.Mark;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualControls;
import io.bourse.client.perpetual.PerpetualSafeguards;
import io.bourse.client.perpetual.PerpetualTerm;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.derivatives.Safeguards;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.api.rest.FuturesResource;
import io.bourse.gateway.api.rest.FuturesResponses;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.consent.Consents;
import io.bourse.gateway.business.listings.IndexQuorum;
import io.bourse.gateway.business.listings.ListingFields;
import io.bourse.gateway.business.listings.PerpetualListing;
import io.bourse.gateway.business.listings.PriceProtection;
import io.bourse.gateway.business.listings.SafeguardFields;
import io.bourse.gateway.business.listings.TermFields;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.schema.ResultCode;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** The routes with which operators list and watch perpetuals. */
public final class PerpetualAdminResource {
    private static final String PATH = "/api/v1/admin/perpetuals";
    private static final int SOURCES_MAX = 8;
    /** How often a change of terms begins again because another one has come first. */
    private static final int RACES_MAX = 5;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Futures futures;
    private final Users users;
    private final Overview overview;
    private final Consents consents;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public PerpetualAdminResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Futures futures, final Users users,
        final Overview overview, final Consents consents, final History history, final ReadYourWrites readYourWrites) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.futures = futures;
        this.users = users;
        this.overview = overview;
        this.consents = consents;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    /** Its routes. */
    public List<Route> routes() {
        return List.of(
            Route.get(PATH, INSPECT, one(Risks.class, call -> risks())),
            Route.get(PATH + "/draft", INSPECT, one(Draft.class, this::draft), PerpetualListing.FIELDS),
            Route.post(PATH, OPERATE, one(AdminResource.Changed.class, this::list), PerpetualListing.FIELDS),
            Route.post(PATH + "/{symbol}/terms", OPERATE, one(Done.class, this::setTerms),
                TermFields.with(Field.integer("effective_time"))),
            Route.post(PATH + "/{symbol}/fund", OPERATE, one(Done.class, this::payFund), Field.decimal("amount"),
                Field.text("other_user_id"), Field.id("idempotency_key")));
    }

    private PerpetualListing listing(final Parameters parameters) {
        return PerpetualListing.of(parameters, catalogue.asset(parameters.required("base")),
            catalogue.asset(parameters.required("quote")));
    }

    private Draft draft(final HttpCall call) {
        final PerpetualListing listing = listing(call.parameters());
        final Instrument it = listing.instrument();
        return new Draft(it.symbol(), it.priceText(it.maxPriceTicks()), it.quantityText(it.maxQuantityLots()),
            TermFields.texts(it, listing.terms(), safeguards(call, listing)));
    }

    private PerpetualSafeguards safeguards(final HttpCall call, final PerpetualListing listing) {
        final long notionalMax = listing.terms().values().get(PerpetualTerm.MAX_POSITION_NOTIONAL);
        final long keyId = unnamedKeyId(call);
        final PerpetualSafeguards standard = new PerpetualSafeguards(
            PerpetualSafeguards.withoutKeys(Safeguards.standard(notionalMax).values()).values(),
            Collections.nCopies(SOURCES_MAX, keyId));
        return SafeguardFields.read(call.parameters(), listing.instrument(), standard, keyId, users);
    }

    private long unnamedKeyId(final HttpCall call) {
        return needsSeveralKeys(call) ? Safeguards.FIRST_KEY : Safeguards.ANY_KEY;
    }

    private boolean needsSeveralKeys(final HttpCall call) {
        return !IndexQuorum.isWaivedBy(call.parameters()) && AdminResource.isProduction(cluster);
    }

    private AdminResource.Changed list(final HttpCall call) {
        final PerpetualListing listing = listing(call.parameters());
        final PerpetualSafeguards safeguards = safeguards(call, listing);
        if (AdminResource.isProduction(cluster)) {
            PriceProtection.require(call.parameters());
        }
        if (needsSeveralKeys(call)) {
            IndexQuorum.of(TermFields.texts(listing.instrument(), listing.terms(), safeguards)::get).requireSeveralKeys();
        }
        consents.listPerpetual(call);
        final Outcome outcome = awaitValid(futures.requests().list(listing.definition(), listing.terms(), safeguards));
        catalogue.awaitInstrument(outcome.instrumentId());
        return AdminResource.done(outcome, "Listed Perpetual", listing.instrument().symbol());
    }

    /** New terms can liquidate open positions, so strict controls ask for consent. */
    private Done setTerms(final HttpCall call) {
        final Instrument instrument = futures.instrument(call.parameters().required("symbol"));
        futures.forget(instrument);
        final ControlledPerpetual present = futures.controlled(instrument);
        final PerpetualControls.Change change = change(call, instrument, present);
        TermFields.texts(instrument, present).forEach((name, value) -> {
            if (call.parameters().text(name) != null) {
                call.was(name, value);
            }
        });
        consents.changePerpetual(call);
        final int id = instrument.instrumentId();
        CompletableFuture<Outcome> sent = futures.requests().changeTerms(id, change, present);
        for (int i = 0; i < RACES_MAX && sent.join().code() == ResultCode.INVALID_STATE; i++) {
            final ControlledPerpetual newer = futures.requests().controlled(id).join();
            sent = futures.requests().changeTerms(id, change(call, instrument, newer), newer);
        }
        final Outcome outcome = awaitValid(sent);
        futures.forget(instrument);
        return new Done(change.effectiveNs() > outcome.timestampNs() ? "Announced Terms" : "Set Terms");
    }

    private PerpetualControls.Change change(final HttpCall call, final Instrument instrument, final ControlledPerpetual present) {
        final PerpetualTerms terms = TermFields.read(call.parameters(), instrument, present.market().terms());
        final PerpetualSafeguards safeguards =
            SafeguardFields.read(call.parameters(), instrument, present.controls().safeguards(), unnamedKeyId(call), users);
        final IndexQuorum quorum = IndexQuorum.of(TermFields.texts(instrument, terms, safeguards)::get);
        if (!quorum.equals(IndexQuorum.of(TermFields.texts(instrument, present)::get)) && needsSeveralKeys(call)) {
            quorum.requireSeveralKeys();
        }
        return new PerpetualControls.Change(terms, safeguards, ListingFields.effectiveNs(call.parameters()));
    }

    private Done payFund(final HttpCall call) {
        final Instrument instrument = futures.instrument(call.parameters().required("symbol"));
        final long amount = FuturesResource.signedAmount(call, instrument.quote());
        final UUID id = FuturesResource.idempotencyId(call, "fund", instrument.symbol());
        final String user = amount < 0 ? call.parameters().required("other_user_id") : call.parameters().text("other_user_id");
        final long accountId = user == null ? 0 : UserLookup.byId(users, UserLookup.id(user)).accountId();
        final Runnable payment =
            () -> RequestErrors.awaitOk(cluster.perpetuals().payFund(instrument.instrumentId(), accountId, amount, id));
        if (user == null || !wasPaid(id, accountId, amount)) {
            consents.payFund(call, new Command.PayFund(instrument.instrumentId(), accountId, amount, id), payment);
        }
        futures.forget(instrument);
        return new Done("Paid");
    }

    /** The repetition of an approval must not become a new proposal, as if the money had not moved. */
    private boolean wasPaid(final UUID id, final long accountId, final long amount) {
        readYourWrites.awaitAll();
        return history.transfers().find(id).filter(row ->
            row.amount() == Math.abs(amount) && accountId == (amount > 0 ? row.accountId() : row.toAccountId())).isPresent();
    }

    private Risks risks() {
        catalogue.refreshIfIncomplete();
        final List<Instrument> markets = catalogue.perpetuals();
        final MarginsAtRisk margins = markets.isEmpty() ? new MarginsAtRisk(0, List.of()) : cluster.perpetuals().atRisk().join();
        final List<Long> accountIds = margins.entries().stream().map(MarginsAtRisk.Entry::accountId).toList();
        final Map<Long, Overview.Person> people = accountIds.isEmpty() ? Map.of() : overview.people(accountIds);
        return new Risks(markets.stream().map(this::risk).toList(), margins.totalCount(), margins.entries().stream()
            .map(it -> atRisk(it, people.get(it.accountId()))).toList());
    }

    private Risk risk(final Instrument it) {
        final ControlledPerpetual controlled = futures.controlled(it);
        final Perpetual market = controlled.market();
        final Mark.Fund fund = market.mark().fund();
        final List<Source> sources = IntStream.range(0, SOURCES_MAX).filter(i -> market.terms().weights().get(i) > 0)
            .mapToObj(i -> {
            final Perpetual.Observation last = market.sources().get(i);
            return new Source(i + 1, it.priceText(last.priceTicks()), TimeUnit.NANOSECONDS.toMillis(last.timeNs()));
        }).toList();
        return new Risk(FuturesResponses.Market.of(it, controlled), market.mark().holderCount(), it.quantityText(fund.lots()),
            fund.isInDeficit(), sources,
            it.quoteText(controlled.backstops().stream().mapToLong(PerpetualControls.Backstop::notionalMax).sum()));
    }

    private AtRisk atRisk(final MarginsAtRisk.Entry it, final Overview.Person person) {
        final Asset asset = catalogue.requiredAsset(it.assetId());
        return new AtRisk(person == null ? null : person.userId().toString(), person == null ? null : person.username(),
            asset.symbol(),
            it.instrumentId() == 0 ? null : catalogue.requiredInstrument(it.instrumentId()).symbol(),
                asset.amountText(it.equity()), asset.amountText(it.maintenance()));
    }

    private static Outcome awaitValid(final CompletableFuture<Outcome> command) {
        if (command.join().code() == ResultCode.INVALID_SETTING) {
            throw TradingCode.INVALID_SETTING.error(
                "A term is out of the range that /docs gives, or min_sources exceeds the sources with a weight.");
        }
        return RequestErrors.awaitOk(command);
    }

    record Draft(String symbol, String maxPrice, String maxQuantity, Map<String, String> terms) {
    }

    record Source(int source, String price, long timestamp) {
    }

    record Risk(
        @JsonUnwrapped FuturesResponses.Market market, int holderCount, String fundQuantity, boolean isInDeficit,
        List<Source> sources, String backstopNotional) {
    }

    record AtRisk(
        @OrNull String userId, @OrNull String username, String asset, @OrNull String market, String equity,
        String maintenanceMargin) {
    }

    record Risks(List<Risk> perpetuals, int atRiskCount, List<AtRisk> atRisk) {
    }
}
