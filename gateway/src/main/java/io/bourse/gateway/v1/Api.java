package io.bourse.gateway.v1;

import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.identity.Access;
import io.bourse.gateway.identity.Audit;
import io.bourse.gateway.identity.Principal;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.users.AuditLog;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The route table of {@code /api/v1}, combined from the resources. */
public final class Api {
    /** What the operator's port has of this API. */
    private static final Pattern OF_OPERATORS =
        Pattern.compile("/api/v1/(admin/.*|markets|assets|networks|levels|order|sessions?|user/password|user/second-factor)");

    private Api() {
    }

    /** The routes of the public port. Operators can use their keys here, but not their sessions. */
    public static List<Route> routes(final Services services) {
        return all(services, false).stream()
            .map(route -> onlyFor(route, caller -> !caller.isOperator() || caller.apiKey() != null)).toList();
    }

    /** The routes of the operator's port. */
    public static List<Route> operatorRoutes(final Services services, final OverviewResource overview) {
        final List<Route> all = all(services, true);
        return Stream.of(all.stream().filter(route -> OF_OPERATORS.matcher(route.path()).matches()).toList(), overview.routes(),
            new BackOfficeResource(services).routes(all)).flatMap(List::stream)
            .map(route -> onlyFor(route, Principal::isOperator)).toList();
    }

    private static Route onlyFor(final Route route, final Predicate<Principal> isAdmitted) {
        return route.access() == Access.PUBLIC ? route : route.with(call -> {
            if (!isAdmitted.test(call.principal())) {
                throw RequestError.notAuthenticated();
            }
            return route.handler().handle(call);
        });
    }

    private static List<Route> all(final Services services, final boolean isForOperators) {
        final List<Route> routes = new ArrayList<>();
        routes.addAll(new StatusResource(services).routes());
        routes.addAll(new CatalogueResource(services).routes());
        routes.addAll(new MarketResource(services).routes());
        routes.addAll(new SignUpResource(services).routes());
        routes.addAll(new UserResource(services, isForOperators).routes());
        routes.addAll(new KeyResource(services).routes());
        routes.addAll(new SecurityResource(services).routes());
        routes.addAll(new PasskeyResource(services).routes());
        routes.addAll(new MailResource(services).routes());
        routes.addAll(new LevelResource(services).routes());
        routes.addAll(new ReservesResource(services).routes());
        routes.addAll(new WithdrawalAddressResource(services).routes());
        routes.addAll(new FundsResource(services).routes());
        routes.addAll(new CustodyResource(services).routes());
        routes.addAll(new NetworkResource(services).routes());
        routes.addAll(new BankResource(services).routes());
        routes.addAll(new BankStatementResource(services).routes());
        routes.addAll(new WalletResource(services).routes());
        routes.addAll(new ApprovalResource(services).routes());
        routes.addAll(new CorrectionResource(services).routes());
        routes.addAll(new ProposalResource(services).routes());
        routes.addAll(new OrderResource(services).routes());
        routes.addAll(new OrderListResource(services).routes());
        routes.addAll(new OrderBatchResource(services).routes());
        routes.addAll(new QuoteResource(services).routes());
        routes.addAll(new AccountResource(services).routes());
        routes.addAll(new OrdersResource(services).routes());
        routes.addAll(new StatementResource(services).routes());
        routes.addAll(new AssetResource(services).routes());
        routes.addAll(new AdminResource(services).routes());
        routes.addAll(new LimitResource(services).routes());
        routes.addAll(new AdminUserResource(services).routes());
        routes.addAll(new WalletCareResource(services.registry()).routes());
        routes.addAll(new AuditResource(services).routes());
        routes.addAll(new OpenApi(List.copyOf(routes)).routes());
        return routes.stream().map(route -> isNeverAudited(route) ? route :
            route.with(call -> route.isAudited() || call.principal().isOperator() ?
                audited(services, route, call) : route.handler().handle(call))).toList();
    }

    /** The report of a wallet changes nothing that matters later, and would fill the audit log. */
    private static boolean isNeverAudited(final Route route) {
        return "GET".equals(route.method()) || route.access() == Access.PUBLIC || route.path().equals(WalletCareResource.REPORT);
    }

    private static HttpAnswer audited(final Services services, final Route route, final HttpCall call) {
        final Map<String, String> shown = call.parameters().shown(route.fields());
        final Principal principal = call.principal();
        final Map<String, Object> before = new LinkedHashMap<>();
        return services.audit().around(new Audit.Demand(
            new AuditLog.Actor(principal.user().userId(), principal.apiKey(), call.request().remoteAddress()),
            route.method() + ' ' + route.path(), subject(shown, principal), shown), before,
            () -> route.handler().handle(new HttpCall(call.request(), call.parameters(), principal, before)));
    }

    /** The field {@code id} or {@code symbol} of the request, else the caller. */
    private static String subject(final Map<String, String> shown, final Principal principal) {
        return shown.getOrDefault("id", shown.getOrDefault("symbol", principal.userId()));
    }
}
