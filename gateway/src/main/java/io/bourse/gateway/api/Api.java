package io.bourse.gateway.api;

import io.bourse.gateway.api.admin.BackOfficeResource;
import io.bourse.gateway.api.admin.OverviewResource;
import io.bourse.gateway.api.admin.WalletCareResource;
import io.bourse.gateway.api.rest.OpenApi;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.identity.Audit;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.RequestError;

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
        Pattern.compile(
        "/api/v1/(admin/.*|markets|perpetuals|assets|networks|levels|order|sessions?|user/password|user/second-factor)");

    private Api() {
    }

    /** The routes of the public port. Operators can use their keys here, but not their sessions. */
    public static List<Route> routes(final Audit audit, final List<Route> ofResources) {
        return all(audit, ofResources).stream()
            .map(route -> onlyFor(route, caller -> !caller.isOperator() || caller.apiKey() != null)).toList();
    }

    /** The routes of the operator's port. */
    public static List<Route> operatorRoutes(
        final Audit audit, final List<Route> ofResources, final OverviewResource overview, final BackOfficeResource backOffice) {
        final List<Route> all = all(audit, ofResources);
        return Stream.of(all.stream().filter(route -> OF_OPERATORS.matcher(route.path()).matches()).toList(), overview.routes(),
            backOffice.routes(all)).flatMap(List::stream)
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

    private static List<Route> all(final Audit audit, final List<Route> ofResources) {
        final List<Route> routes = new ArrayList<>(ofResources);
        routes.addAll(new OpenApi(List.copyOf(routes)).routes());
        return routes.stream().map(route -> isNeverAudited(route) ? route :
            route.with(call -> route.isAudited() || call.principal().isOperator() ?
                audited(audit, route, call) : route.handler().handle(call))).toList();
    }

    /** The report of a wallet changes nothing that matters later, and would fill the audit log. Index prices are sampled. */
    private static boolean isNeverAudited(final Route route) {
        return "GET".equals(route.method()) || route.access() == Access.PUBLIC || route.access() == Access.INDEX ||
            route.path().equals(WalletCareResource.REPORT);
    }

    private static HttpResponse audited(final Audit audit, final Route route, final HttpCall call) {
        final Map<String, String> shown = call.parameters().shown(route.fields());
        final Principal principal = call.principal();
        final Map<String, Object> before = new LinkedHashMap<>();
        return audit.around(new Audit.Demand(
            new AuditLog.Actor(principal.user().userId(), principal.apiKey(), call.request().remoteAddress()),
            route.method() + ' ' + route.path(), subject(shown, principal), shown), before,
            () -> route.handler().handle(new HttpCall(call.request(), call.parameters(), principal, before)));
    }

    /** The field {@code id} or {@code symbol} of the request, else the caller. */
    private static String subject(final Map<String, String> shown, final Principal principal) {
        return shown.getOrDefault("id", shown.getOrDefault("symbol", principal.userId()));
    }
}
