package io.bourse.gateway.api.rest;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.users.SubAccounts;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.persistence.query.History;
import io.bourse.schema.SelfTradePrevention;

import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Sub-accounts, the fee asset and the default self-trade prevention of the caller. */
public final class AccountResource {
    private static final String PREVENTION = "/api/v1/user/self-trade-prevention";

    private final ClusterRequests cluster;
    private final Users users;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public AccountResource(
        final ClusterRequests cluster, final Users users, final History history, final ReadYourWrites readYourWrites) {
        this.cluster = cluster;
        this.users = users;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        return List.of(
            Route.post("/api/v1/sub-accounts", TRADE, one(Created.class, this::create), Field.text("name")),
            Route.get("/api/v1/sub-accounts", READ, many(SubAccount.class, this::list)),
            Route.post("/api/v1/user/fee-asset", TRADE, one(Done.class, this::setFeeAsset), Field.flag("in_quote")),
            Route.get(PREVENTION, READ, one(Prevention.class, this::prevention)),
            Route.post(PREVENTION, TRADE, one(Done.class, this::setPrevention), Field.text("stp_mode")));
    }

    private Created create(final HttpCall call) {
        final String name = call.parameters().required("name");
        if (!SubAccounts.isName(name)) {
            throw AccountCode.BAD_NAME.error("The name of a sub-account must have 1 to 32 letters, digits, _ or -.");
        }
        final UUID master = call.principal().user().userId();
        final UUID userId = SubAccounts.userId(master, name);
        users.subAccounts().add(master, name);
        return new Created("Created Sub-Account", name, userId.toString());
    }

    private List<SubAccount> list(final HttpCall call) {
        final UUID master = call.principal().user().userId();
        return users.subAccounts().names(master).stream()
            .map(name -> new SubAccount(name, SubAccounts.userId(master, name).toString())).toList();
    }

    private Done setFeeAsset(final HttpCall call) {
        final boolean isInQuote = Boolean.parseBoolean(call.parameters().required("in_quote"));
        awaitOk(cluster.setFeeAsset(call.principal().accountId(), isInQuote));
        return new Done("Set Fee Asset");
    }

    private Prevention prevention(final HttpCall call) {
        final long accountId = call.principal().accountId();
        readYourWrites.awaitAccount(accountId);
        return new Prevention(history.selfTradePrevention(accountId).orElseThrow());
    }

    private Done setPrevention(final HttpCall call) {
        final SelfTradePrevention mode = RequestedOrder.preventionMode(call.parameters().required("stp_mode"));
        awaitOk(cluster.setSelfTradePrevention(call.principal().accountId(), mode));
        return new Done("Set Self-Trade Prevention");
    }

    record Prevention(String stpMode) {
    }

    record SubAccount(String name, String userId) {
    }

    record Created(String status, String name, String userId) {
    }
}
