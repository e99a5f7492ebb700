package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.PersonalReference;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.custody.Banks;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Refusals;

import java.util.List;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.READ;

/** The assets that move through a bank: their terms, and the instructions for a deposit. */
public final class BankResource {
    private final Catalogue catalogue;
    private final Users users;
    private final Banks banks;

    public BankResource(final Catalogue catalogue, final Users users, final Banks banks) {
        this.catalogue = catalogue;
        this.users = users;
        this.banks = banks;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/banks", PUBLIC, many(Terms.class, _ -> terms())),
            Route.get("/api/v1/user/bank-details", READ, one(Instructions.class, this::instructions), Field.text("asset")));
    }

    private List<Terms> terms() {
        return banks.all().stream().map(row -> Terms.of(catalogue.asset(row.asset()), row)).toList();
    }

    private Instructions instructions(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        final Row.BankTerms terms = banks.terms(asset);
        final Users.User user = UserLookup.byId(users, call.principal().user().userId());
        if (!user.level().mayDeposit()) {
            throw Refusals.of(Refusal.LEVEL_TOO_LOW);
        }
        return new Instructions(Details.of(asset, terms), PersonalReference.of(user.userId(), user.accountId()).text());
    }

    record Terms(String asset, String addressFormat, String minDeposit, String minWithdrawal, String withdrawalFee) {
        static Terms of(final Asset asset, final Row.BankTerms row) {
            return new Terms(row.asset(), Iban.hasForm(row.accountNumber()) ? "iban" : "text", asset.amountText(row.minDeposit()),
                asset.amountText(row.minWithdrawal()), asset.amountText(row.withdrawalFee()));
        }
    }

    public record Details(
        @JsonUnwrapped Terms terms, String accountHolder, String accountNumber, String bankCode, String instructions) {

        public static Details of(final Asset asset, final Row.BankTerms row) {
            return new Details(
                Terms.of(asset, row), row.accountHolder(), row.accountNumber(), row.bankCode(), row.instructions());
        }
    }

    record Instructions(@JsonUnwrapped Details details, String personalReference) {
    }
}
