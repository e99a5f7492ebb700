package io.bourse.gateway.http.v1;

import io.bourse.client.Asset;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.Field;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.HttpError;
import io.bourse.gateway.http.HttpErrors;
import io.bourse.gateway.http.Json;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.http.v1.IdempotentTransfers.Transfer;
import io.bourse.persistence.WithdrawalAddresses;
import io.bourse.persistence.WithdrawalAddresses.Address;
import io.bourse.persistence.WithdrawalAddresses.Limit;
import io.bourse.persistence.WithdrawalAddresses.Verdict;
import io.bourse.schema.ResultCode;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

import static io.bourse.gateway.http.Route.Access.INSPECT;
import static io.bourse.gateway.http.Route.Access.LOGIN;
import static io.bourse.gateway.http.Route.Access.OPERATE;
import static io.bourse.gateway.http.Route.Access.WITHDRAW;

/**
 * Withdrawal addresses and daily limits. New addresses are usable after a delay, which protects against stolen keys and
 * sessions.
 */
final class WithdrawalAddressResource {
    private static final String PATH = "/api/v1/user/addresses";
    /** Begins the address of another user of this exchange. The user id follows. */
    private static final String USER_PREFIX = "user:";
    private static final AnswerSchema ADDRESS = AnswerSchema.of("address_id", "asset", "address", "name", "usable");

    private static final AnswerSchema LIMIT =
        AnswerSchema.of("asset").optional("per_day", "approval_above", "deposit_approval_above");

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
                Field.decimal("approval_above"), Field.decimal("deposit_approval_above")).answering(LIMIT.and("status")),
            Route.get("/api/v1/admin/withdrawal-limits", INSPECT, this::limits)
                .answering(LIMIT.as(AnswerSchema.Form.LIST)));
    }

    private HttpAnswer list(final HttpCall call) {
        return HttpAnswer.ok(services.users().withdrawalAddresses()
            .list(call.principal().user().userId()).stream().map(WithdrawalAddressResource::text).toList());
    }

    private HttpAnswer add(final HttpCall call) {
        final String address = call.parameters().required("address");
        final String name = call.parameters().text("name", "");
        if (!address.matches("[!-~]{1,128}") || !name.matches("[ -~]{0,64}")) {
            throw HttpError.badRequest("BAD_ADDRESS", "An address must have 1 to 128 ASCII characters without spaces, its name " +
                "up to 64.");
        }
        final Asset asset = services.catalogue().asset(call.parameters().required("asset"));
        return HttpAnswer.ok(text(services.users().withdrawalAddresses()
            .add(call.principal().user().userId(), asset.symbol(), address, name, services.addressDelay())
            .orElseThrow(() -> HttpError.conflict("TOO_MANY_ADDRESSES", "A user can have at most " +
                WithdrawalAddresses.ADDRESSES_MAX + " addresses; remove one first."))));
    }

    private HttpAnswer remove(final HttpCall call) {
        final long addressId = id(call.parameters().required("id"));
        if (!services.users().withdrawalAddresses().remove(call.principal().user().userId(), addressId)) {
            throw unknown();
        }
        return HttpAnswer.ok(Json.object("status", "Removed Address", "address_id", Long.toString(addressId)));
    }

    private HttpAnswer limit(final HttpCall call) {
        final Asset asset = services.catalogue().asset(call.parameters().required("symbol"));
        final Limit changes = new Limit(asset.symbol(), amount(call, asset, "per_day"), amount(call, asset, "approval_above"),
            amount(call, asset, "deposit_approval_above"));
        if (changes.perDay() == null && changes.approvalAbove() == null && changes.depositApprovalAbove() == null) {
            throw HttpError.badRequest("MISSING_FIELD", "Give per_day, approval_above or deposit_approval_above.");
        }
        text(asset, services.users().withdrawalAddresses().limit(asset.symbol())).forEach(call::was);
        services.users().withdrawalAddresses().set(changes);
        final Map<String, Object> answer = Json.object("status", "Set Withdrawal Limit");
        answer.putAll(text(asset, services.users().withdrawalAddresses().limit(asset.symbol())));
        return HttpAnswer.ok(answer);
    }

    private HttpAnswer limits(final HttpCall call) {
        return HttpAnswer.ok(services.users().withdrawalAddresses().limits().stream()
            .map(limit -> text(services.catalogue().asset(limit.asset()), limit)).toList());
    }

    private static Map<String, Object> text(final Asset asset, final Limit limit) {
        return Json.object("asset", asset.symbol(),
            "per_day", limit.perDay() == null ? null : asset.amountText(limit.perDay()),
            "approval_above", limit.approvalAbove() == null ? null : asset.amountText(limit.approvalAbove()),
            "deposit_approval_above",
            limit.depositApprovalAbove() == null ? null : asset.amountText(limit.depositApprovalAbove()));
    }

    /** The amount in minor units; null if the field is missing. */
    private static Long amount(final HttpCall call, final Asset asset, final String name) {
        final String text = call.parameters().text(name);
        if (text != null && text.startsWith("-")) {
            throw HttpError.badRequest("INVALID_AMOUNT", "The " + name + " must not be negative.");
        }
        try {
            return text == null ? null : (Long) asset.parseAmount(text);
        } catch (final NumberFormatException ex) {
            throw HttpError.badRequest("INVALID_AMOUNT", "The " + name + " is not possible: " + ex.getMessage() + ".");
        }
    }

    /** The caller's address outside of the exchange with this id; 404 if there is none. */
    static Address external(final Services services, final HttpCall call, final String addressId) {
        return services.users().withdrawalAddresses().list(call.principal().user().userId()).stream()
            .filter(each -> each.addressId() == id(addressId) && !each.address().startsWith(USER_PREFIX))
            .findFirst().orElseThrow(WithdrawalAddressResource::unknown);
    }

    /** The caller's address for transfers of an asset to another user; 404 if there is none. */
    static Address ofUser(final Services services, final HttpCall call, final UUID toUserId, final Asset asset) {
        final String address = USER_PREFIX + toUserId;
        return services.users().withdrawalAddresses().list(call.principal().user().userId()).stream()
            .filter(each -> each.address().equals(address) && each.asset().equals(asset.symbol()))
            .findFirst().orElseThrow(() -> HttpError.notFound("UNKNOWN_ADDRESS", "Save the address " + address +
                " for this asset first: POST " + PATH + ". A sub-account transfers to other users through its master."));
    }

    /**
     * Reserves a withdrawal or transfer to an address; blocks.
     *
     * @return whether two operators have to approve it
     * @throws HttpError if the address is unknown or too new, or the daily limit is exceeded
     */
    static boolean reserve(final Services services, final HttpCall call, final Transfer transfer, final Address address) {
        final Supplier<Verdict> check = () -> services.users().withdrawalAddresses().reserve(
            transfer.id(), call.principal().user().userId(), address.addressId(), transfer.asset().symbol(), transfer.amount());
        Verdict verdict = check.get();
        if (verdict == Verdict.DAILY_LIMIT) {
            // The history may not yet show that an earlier withdrawal was rejected.
            ReadYourWrites.awaitAccount(services, transfer.accountId());
            verdict = check.get();
        }
        return switch (verdict) {
            case OK -> false;
            case APPROVAL_NEEDED -> true;
            case IDEMPOTENCY_MISMATCH -> throw HttpErrors.of(ResultCode.IDEMPOTENCY_MISMATCH);
            case UNKNOWN_ADDRESS -> throw unknown();
            case ADDRESS_TOO_NEW -> throw HttpError.conflict("ADDRESS_TOO_NEW",
                "Payments to this address are not allowed yet: see its field 'usable'.");
            case DAILY_LIMIT -> throw HttpError.of(422, "DAILY_LIMIT",
                "The quantity would exceed the user's limit for this asset in 24 hours.");
        };
    }

    private static long id(final String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw unknown();
        }
        return Long.parseLong(text);
    }

    private static HttpError unknown() {
        return HttpError.notFound("UNKNOWN_ADDRESS", "There is no such address of this user for this asset.");
    }

    private static Map<String, Object> text(final Address address) {
        return Json.object("address_id", Long.toString(address.addressId()), "asset", address.asset(),
            "address", address.address(), "name", address.name(), "usable", address.usable().toEpochMilli());
    }
}
