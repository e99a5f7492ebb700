package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.WaitReason;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.WalletHealth;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;

import static io.bourse.gateway.api.admin.WalletResource.PATH;
import static io.bourse.gateway.api.admin.WalletResource.network;
import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** What wallets report to operators, and what operators ask of wallets. */
public final class WalletCareResource {
    public static final String REPORT = PATH + "/report";

    private final Registry registry;
    private final StrictControls controls;

    public WalletCareResource(final Registry registry, final StrictControls controls) {
        this.registry = registry;
        this.controls = controls;
    }

    public List<Route> routes() {
        return List.of(
            WalletResource.forWallets(controls, Route.post(REPORT, CUSTODY, one(Done.class, this::report),
                Field.integer("height"), Field.integer("statement_seconds"),
                Field.objects("problems", Field.text("problem")),
                Field.objects("waits", Field.id("withdrawal_id"), Field.text("wait_reason")))),
            Route.get("/api/v1/admin/wallets", INSPECT, many(Wallet.class, call ->
                WalletHealth.read(registry).stream().map(Wallet::of).toList())),
            Route.post(PATH + "/pause", OPERATE, one(Done.class, call ->
                done("Paused Network", new Command.PauseNetwork(network(call), true)))),
            Route.delete(PATH + "/pause", OPERATE, one(Done.class, call ->
                done("Resumed Network", new Command.PauseNetwork(network(call), false)))),
            Route.post(PATH + "/rescan", OPERATE, one(Done.class, call -> done("Asked the Wallet to Rescan",
                new Command.RescanNetwork(network(call), call.parameters().number("from_height", 0)))),
                Field.integer("from_height")),
            Route.post(PATH + "/passed-blocks", OPERATE, one(Done.class, call -> done("Passed Block",
                new Command.PassBlock(network(call), number(call.parameters(), "height")))), Field.integer("height")));
    }

    private Done report(final HttpCall call) {
        final Parameters it = call.parameters();
        final List<String> problems = entries(it, "problems", Row.WalletReport.PROBLEMS_MAX).stream()
            .map(each -> each.required("problem")).toList();
        final List<Message.Wait> waits = entries(it, "waits", Row.WalletReport.WAITS_MAX).stream()
            .map(each -> new Message.Wait(withdrawalId(each), reason(each.required("wait_reason")))).toList();
        return done("Recorded Report", new Command.NoteWalletReport(new Row.WalletReport(network(call), number(it, "height"),
            (int) Math.min(number(it, "statement_seconds"), Integer.MAX_VALUE), problems, waits, Instant.EPOCH)));
    }

    private Done done(final String status, final Command command) {
        registry.execute(command);
        return new Done(status);
    }

    private static List<Parameters> entries(final Parameters parameters, final String name, final int countMax) {
        final List<Parameters> entries = parameters.optionalObjects(name);
        if (entries.size() > countMax) {
            throw RequestCode.OUT_OF_RANGE.error("The field " + name + " may have " + countMax + " entries.");
        }
        return entries;
    }

    private static long number(final Parameters parameters, final String name) {
        parameters.required(name);
        return parameters.number(name, 0);
    }

    static long withdrawalId(final Parameters entry) {
        final String id = entry.required("withdrawal_id");
        if (!id.matches("[1-9][0-9]{0,17}")) {
            throw RequestCode.BAD_NUMBER.error("The field withdrawal_id must be the id of a withdrawal.");
        }
        return Long.parseLong(id);
    }

    private static WaitReason reason(final String name) {
        return Arrays.stream(WaitReason.values()).filter(each -> each.name().equals(name)).findFirst()
            .orElseThrow(() -> RequestCode.INVALID_STATUS.error(
                "The wait_reason must be one of " + Arrays.toString(WaitReason.values()) + "."));
    }

    record Wallet(
        String network, String networkState, @OrNull Long height, @OrNull Long lastRound, List<String> problems,
        List<Wait> waits) {

        static Wallet of(final WalletHealth it) {
            final Row.WalletReport report = it.report();
            return new Wallet(it.network(), it.state().name(), report == null ? null : report.height(),
                report == null ? null : report.time().toEpochMilli(), it.problems(), it.waits().stream()
                    .map(wait -> new Wait(Long.toString(wait.withdrawalId()), wait.reason().name(), wait.reason().text()))
                    .toList());
        }
    }

    record Wait(String withdrawalId, String waitReason, String explanation) {
    }
}
