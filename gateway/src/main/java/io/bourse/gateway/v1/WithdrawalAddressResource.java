package io.bourse.gateway.v1;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row.Address;
import io.bourse.accounts.data.Row.Limit;
import io.bourse.client.Asset;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.Refusals;
import io.bourse.gateway.request.RequestError;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import static io.bourse.gateway.identity.Access.INSPECT;
import static io.bourse.gateway.identity.Access.LOGIN;
import static io.bourse.gateway.identity.Access.OPERATE;
import static io.bourse.gateway.identity.Access.WITHDRAW;

/**
 * Withdrawal addresses and daily limits. New addresses are usable after a delay, which protects against stolen keys and
 * sessions.
 */
final class WithdrawalAddressResource {
    static final String PATH = "/api/v1/user/addresses";
    private static final AnswerSchema ADDRESS = AnswerSchema.of("address_id", "asset", "address", "name", "usable");

    private static final AnswerSchema LIMIT =
        AnswerSchema.of("asset").optional("per_day", "approval_above", "deposit_approval_above", "transfer_step");

    private final Services services;

    WithdrawalAddressResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.get(PATH, WITHDRAW, this::list).answering(ADDRESS.as(AnswerSchema.Form.LIST)),
            Route.post(PATH, LOGIN, this::add, Field.text("asset"), Field.text("address"), Field.text("name"))
                .answering(ADDRESS),
            Route.delete(PATH + "/{id}", LOGIN, this::remove).answering(AnswerSchema.of("status", "address_id")),
            Route.post("/api/v1/admin/assets/{symbol}/withdrawal-limit", OPERATE, this::limit, Field.decimal("per_day"),
                Field.decimal("approval_above"), Field.decimal("deposit_approval_above"), Field.decimal("transfer_step"))
                .answering(LIMIT.and("status")),
            Route.get("/api/v1/admin/withdrawal-limits", INSPECT, this::limits)
                .answering(LIMIT.as(AnswerSchema.Form.LIST)));
    }

    private HttpAnswer list(final HttpCall call) {
        return HttpAnswer.ok(services.registry().list(Address.class, Index.ADDRESS.path(call.principal().user().userId()))
            .stream().map(WithdrawalAddressResource::text).toList());
    }

    private HttpAnswer add(final HttpCall call) {
        final String address = call.parameters().required("address");
        final String name = call.parameters().text("name", "");
        if (!address.matches("[!-~]{1,128}") || !name.matches("[ -~]{0,64}")) {
            throw RequestError.badRequest("BAD_ADDRESS",
                "An address must have 1 to 128 ASCII characters without spaces, its name " +
                "up to 64.");
        }
        final Asset asset = services.catalogue().asset(call.parameters().required("asset"));
        final UUID userId = call.principal().user().userId();
        final Command add = new Command.AddAddress(userId, asset.assetId(), address, name, services.addressDelay().toMillis());
        final Outcome added = Refusals.explain(Refusal.TOO_MANY, () -> RequestError.conflict("TOO_MANY_ADDRESSES",
            "A user can have at most " + Address.PER_USER_MAX + " addresses; remove one first."),
            () -> services.registry().execute(add));
        return HttpAnswer.ok(text(services.registry().get(Address.class, Index.ADDRESS.path(userId, added.subjectId()))
            .orElseThrow(() -> Refusals.of(Refusal.UNKNOWN_ADDRESS))));
    }

    private HttpAnswer remove(final HttpCall call) {
        final long addressId = id(call.parameters().required("id"));
        services.registry().execute(new Command.RemoveAddress(call.principal().user().userId(), addressId));
        return HttpAnswer.ok(Json.object("status", "Removed Address", "address_id", Long.toString(addressId)));
    }

    private HttpAnswer limit(final HttpCall call) {
        final Asset asset = services.catalogue().asset(call.parameters().required("symbol"));
        final Command.SetLimit changes = new Command.SetLimit(asset.assetId(), amount(call, asset, "per_day"),
            amount(call, asset, "approval_above"), amount(call, asset, "deposit_approval_above"),
            amount(call, asset, "transfer_step"));
        if (changes.perDay() == null && changes.approvalAbove() == null && changes.depositApprovalAbove() == null &&
            changes.transferStep() == null) {
            throw RequestError.badRequest("MISSING_FIELD",
                "Give per_day, approval_above, deposit_approval_above or transfer_step.");
        }
        text(asset, new AssetTerms(services, asset).limit()).forEach(call::was);
        services.registry().execute(changes);
        final Map<String, Object> answer = Json.object("status", "Set Withdrawal Limit");
        answer.putAll(text(asset, new AssetTerms(services, asset).limit()));
        return HttpAnswer.ok(answer);
    }

    private HttpAnswer limits(final HttpCall call) {
        return HttpAnswer.ok(services.registry().list(Limit.class, Index.LIMIT.path()).stream()
            .sorted(Comparator.comparing(Limit::asset)).map(limit -> text(services.catalogue().asset(limit.asset()), limit))
                .toList());
    }

    private static Map<String, Object> text(final Asset asset, final Limit limit) {
        return Json.object("asset", asset.symbol(),
            "per_day", limit.perDay() == null ? null : asset.amountText(limit.perDay()),
            "approval_above", limit.approvalAbove() == null ? null : asset.amountText(limit.approvalAbove()),
            "deposit_approval_above",
            limit.depositApprovalAbove() == null ? null : asset.amountText(limit.depositApprovalAbove()),
            "transfer_step", limit.transferStep() == null ? null : asset.amountText(limit.transferStep()));
    }

    /** The amount in minor units; null if the field is missing. */
    private static Long amount(final HttpCall call, final Asset asset, final String name) {
        final String text = call.parameters().text(name);
        if (text != null && text.startsWith("-")) {
            throw RequestError.badRequest("INVALID_AMOUNT", "The " + name + " must not be negative.");
        }
        try {
            return text == null ? null : (Long) asset.parseAmount(text);
        } catch (final NumberFormatException ex) {
            throw RequestError.badRequest("INVALID_AMOUNT", "The " + name + " is not possible: " + ex.getMessage() + ".");
        }
    }

    /** Parses the id of an address; 404 if the text is not one. */
    static long id(final String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw Refusals.of(Refusal.UNKNOWN_ADDRESS);
        }
        return Long.parseLong(text);
    }

    private static Map<String, Object> text(final Address address) {
        return Json.object("address_id", Long.toString(address.addressId()), "asset", address.asset(),
            "address", address.address(), "name", address.name(), "usable", address.usable().toEpochMilli());
    }
}
