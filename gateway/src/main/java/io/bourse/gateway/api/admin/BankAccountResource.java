package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.api.rest.BankResource.Details;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.custody.Banks;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.RequestCode;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** The routes with which operators enter the bank account of an asset, and export its withdrawals. */
public final class BankAccountResource {
    private static final String OF_ASSET = "/api/v1/admin/assets/{symbol}";

    private final Catalogue catalogue;
    private final Banks banks;

    public BankAccountResource(final Catalogue catalogue, final Banks banks) {
        this.catalogue = catalogue;
        this.banks = banks;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/admin/banks", INSPECT, many(Details.class, _ -> banks.all().stream().map(this::details).toList())),
            Route.post(OF_ASSET + "/bank", OPERATE, one(Details.class, call -> details(banks.set(call, asset(call)))),
                Field.text("account_holder"), Field.text("account_number"), Field.text("bank_code"), Field.text("instructions"),
                Field.decimal("min_deposit"), Field.decimal("min_withdrawal"), Field.decimal("withdrawal_fee")),
            Route.post(OF_ASSET + "/bank-batches", CUSTODY, many(Transfer.class, this::export), Field.text("batch")),
            Route.get(OF_ASSET + "/bank-batches/{batch}", CUSTODY, many(Transfer.class, this::transfers)),
            Route.get(OF_ASSET + "/bank-batches/{batch}/payment-file", CUSTODY, one(Document.class, this::paymentFile),
                Field.text("file_format"), Field.text("execution_date")));
    }

    private Details details(final Row.BankTerms row) {
        return Details.of(catalogue.asset(row.asset()), row);
    }

    private List<Transfer> export(final HttpCall call) {
        banks.terms(asset(call));
        banks.export(call, asset(call), batch(call));
        return transfers(call);
    }

    private List<Transfer> transfers(final HttpCall call) {
        final Asset asset = asset(call);
        return banks.batch(asset, batch(call)).stream().map(it -> Transfer.of(asset, it)).toList();
    }

    private Document paymentFile(final HttpCall call) {
        final String format = call.parameters().text("file_format", PaymentFile.Version.V09.title());
        final PaymentFile.Version version = Stream.of(PaymentFile.Version.values()).filter(it -> it.title().equals(format))
            .findFirst()
            .orElseThrow(() -> RequestCode.OUT_OF_RANGE.error("The file_format must be pain.001.001.09 or pain.001.001.03."));
        final LocalDate date = executionDate(call);
        final PaymentFile file = new PaymentFile(banks.terms(asset(call)), batch(call), banks.payable(asset(call), batch(call)));
        return new Document(file.xml(version, date, Instant.now()));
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

    record Document(String xml) {
    }

    record Transfer(
        String withdrawalId, @OrNull String accountHolder, String accountNumber, String netQuantity, String asset,
        @OrMissing String transferWarning) {

        static Transfer of(final Asset asset, final Banks.Exported exported) {
            final PaymentFile.Payment it = exported.payment();
            return new Transfer(it.withdrawalId(), it.holder(), it.accountNumber(), it.amount().toPlainString(), asset.symbol(),
                Objects.toString(exported.warning(), null));
        }
    }
}
