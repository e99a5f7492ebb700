package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.api.rest.BankResource.Details;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.business.bank.Payer;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.custody.Banks;
import io.bourse.gateway.business.custody.Batches;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.RequestCode;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** The routes with which operators enter the bank account of an asset, and export and settle its withdrawals. */
public final class BankAccountResource {
    private static final String OF_ASSET = "/api/v1/admin/assets/{symbol}";
    private static final String OF_BATCH = OF_ASSET + "/bank-batches/{batch}";
    private static final String CSV = "CSV";

    private final Catalogue catalogue;
    private final Banks banks;
    private final Batches batches;

    public BankAccountResource(final Catalogue catalogue, final Banks banks, final Batches batches) {
        this.catalogue = catalogue;
        this.banks = banks;
        this.batches = batches;
    }

    public List<Route> routes() {
        final Field[] ofFile = {Field.text("file_format"), Field.text("execution_date")};
        return List.of(
            Route.get("/api/v1/admin/banks", INSPECT, many(Account.class, _ -> banks.all().stream().map(this::account).toList())),
            Route.post(OF_ASSET + "/bank", OPERATE, one(Account.class, call -> account(banks.set(call, asset(call)))),
                Field.text("account_holder"), Field.text("account_number"), Field.text("bank_code"), Field.text("instructions"),
                Field.decimal("min_deposit"), Field.decimal("min_withdrawal"), Field.decimal("withdrawal_fee"),
                Field.text("street"), Field.text("building_number"), Field.text("post_code"), Field.text("town"),
                Field.text("country")),
            Route.post(OF_ASSET + "/bank-batches", CUSTODY, many(ShownTransfer.class, this::export), Field.text("batch")),
            Route.get(OF_BATCH, CUSTODY, many(ShownTransfer.class, this::transfers)),
            Route.post(OF_BATCH + "/payment-file", CUSTODY, one(Document.class, this::exportFile), ofFile).optionalBody(),
            Route.get(OF_BATCH + "/payment-file", CUSTODY, one(Document.class, call ->
                writer(call).apply(batches.items(asset(call), batch(call)))), ofFile),
            Route.post(OF_BATCH + "/settlement", CUSTODY, one(Done.class, this::settle),
                Field.objects("withdrawals", Field.id("withdrawal_id")), Field.text("transaction_id")));
    }

    private Account account(final Row.BankTerms row) {
        final Row.PostalAddress it = banks.address(row.asset()).orElse(new Row.PostalAddress(row.asset(), "", "", "", "", ""));
        return new Account(Details.of(catalogue.asset(row.asset()), row), it.street(), it.buildingNumber(), it.postCode(),
            it.town(), it.country());
    }

    private List<ShownTransfer> export(final HttpCall call) {
        banks.terms(asset(call));
        batches.export(asset(call), batch(call), _ -> { });
        return transfers(call);
    }

    private List<ShownTransfer> transfers(final HttpCall call) {
        return ShownTransfer.of(batches.items(asset(call), batch(call)));
    }

    /** The file is written once on trial, so that no batch comes into being without it. */
    private Document exportFile(final HttpCall call) {
        final Function<List<Batches.Item>, Document> writer = writer(call);
        final List<Batches.Item> held = batches.export(asset(call), batch(call), writer::apply);
        return writer.apply(Stream.concat(batches.items(asset(call), batch(call)).stream(), held.stream()).toList());
    }

    /** Checks the format and the date. The caller of the route makes a CSV file from the withdrawals of the response. */
    private Function<List<Batches.Item>, Document> writer(final HttpCall call) {
        final String format = call.parameters().text("file_format", PaymentFile.Version.V09.title());
        final Optional<PaymentFile.Version> version =
            Stream.of(PaymentFile.Version.values()).filter(it -> it.title().equals(format)).findFirst();
        if (version.isEmpty() && !CSV.equals(format)) {
            throw RequestCode.OUT_OF_RANGE.error("The file_format must be pain.001.001.09, pain.001.001.03 or CSV.");
        }
        if (version.isEmpty() && call.parameters().text("execution_date") != null) {
            throw RequestCode.UNKNOWN_FIELD.error("Only pain.001 has an execution_date.");
        }
        final LocalDate date = executionDate(call);
        final String batch = batch(call);
        final Payer payer = batches.payer(asset(call));
        return items -> {
            final List<PaymentFile.Payment> payments = Batches.payable(items);
            return new Document(
                version.map(it -> new PaymentFile(payer, batch, payments).xml(it, date, Instant.now())).orElse(null),
                ShownTransfer.of(items));
        };
    }

    private Done settle(final HttpCall call) {
        final List<Long> ids =
            call.parameters().objects("withdrawals").stream().map(WalletCareResource::withdrawalId).distinct().toList();
        if (ids.isEmpty() || ids.size() > Row.Payout.PER_BATCH_MAX) {
            throw RequestCode.OUT_OF_RANGE.error(
                "The field withdrawals must have 1 to " + Row.Payout.PER_BATCH_MAX + " entries.");
        }
        call.was("withdrawal_ids", ids.stream().map(String::valueOf).collect(Collectors.joining(",")));
        batches.settle(asset(call), batch(call), ids, call.parameters().text("transaction_id"));
        return new Done("Settled Withdrawals");
    }

    /** Yesterday in UTC may still be today at the bank. */
    private static LocalDate executionDate(final HttpCall call) {
        final LocalDate today = LocalDate.now(ZoneOffset.UTC);
        return BankStatementResource.day(call.parameters().text("execution_date", today.toString()))
            .filter(day -> !day.isBefore(today.minusDays(1)) && day.isBefore(today.plusYears(1))).orElseThrow(() ->
                RequestCode.OUT_OF_RANGE.error("The execution_date must be a day within the next year, such as " + today + "."));
    }

    private static String batch(final HttpCall call) {
        final String batch = call.parameters().required("batch");
        if (!batch.matches("[A-Za-z0-9_-]{1,64}")) {
            throw AccountCode.BAD_NAME.error("A batch has 1 to 64 letters a to z, digits, hyphens or underscores.");
        }
        return batch;
    }

    private Asset asset(final HttpCall call) {
        return catalogue.asset(call.parameters().required("symbol"));
    }

    record Account(
        @JsonUnwrapped Details details, String street, String buildingNumber, String postCode, String town, String country) {
    }

    record Document(@OrMissing String xml, List<ShownTransfer> withdrawals) {
    }
}
