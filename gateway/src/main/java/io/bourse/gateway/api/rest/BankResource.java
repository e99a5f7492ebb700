package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PersonalReference;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.bank.BankAccount;
import io.bourse.gateway.business.bank.Payees;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.custody.NetworkTerms;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Answering.many;
import static io.bourse.gateway.transport.http.Answering.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.READ;

/** The assets that move through a bank: their terms, the instructions for a deposit, and the export of withdrawals. */
public final class BankResource {
    private static final String OF_ASSET = "/api/v1/admin/assets/{symbol}";

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Users users;
    private final Registry registry;
    private final StrictControls controls;

    public BankResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final Users users,
        final StrictControls controls) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.users = users;
        this.registry = registry;
        this.controls = controls;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/banks", PUBLIC, many(Terms.class, _ -> all().map(this::terms).toList())),
            Route.get("/api/v1/user/bank-details", READ, one(Instructions.class, this::instructions), Field.text("asset")),
            Route.get("/api/v1/admin/banks", INSPECT, many(Details.class, _ -> all().map(this::details).toList())),
            Route.post(OF_ASSET + "/bank", OPERATE, one(Details.class, this::set), Field.text("account_holder"),
                Field.text("account_number"), Field.text("bank_code"), Field.text("instructions"), Field.decimal("min_deposit"),
                Field.decimal("min_withdrawal"), Field.decimal("withdrawal_fee")),
            Route.post(OF_ASSET + "/bank-batches", CUSTODY, many(Transfer.class, this::export), Field.text("batch")),
            Route.get(OF_ASSET + "/bank-batches/{batch}", CUSTODY, many(Transfer.class, this::transfers)),
            Route.get(OF_ASSET + "/bank-batches/{batch}/payment-file", CUSTODY, one(Document.class, this::paymentFile),
                Field.text("file_format"), Field.text("execution_date")));
    }

    private Instructions instructions(final HttpCall call) {
        final Row.BankTerms terms = BankAccount.terms(registry, catalogue.asset(call.parameters().required("asset")));
        final Users.User user = UserLookup.byId(users, call.principal().user().userId());
        if (!user.level().mayDeposit()) {
            throw Refusals.of(Refusal.LEVEL_TOO_LOW);
        }
        return new Instructions(details(terms), PersonalReference.of(user.userId(), user.accountId()).text());
    }

    private Details set(final HttpCall call) {
        final Asset asset = asset(call);
        if (NetworkTerms.read(registry).all().stream().anyMatch(each -> each.asset().equals(asset.symbol()))) {
            throw TradingCode.INVALID_STATE.error("A wallet moves " + asset.symbol() + ", so it cannot have a bank.");
        }
        final Parameters given = call.parameters();
        final String number = given.required("account_number");
        if (Iban.hasForm(number) && !Iban.isValid(number)) {
            throw AccountCode.BAD_ADDRESS.error("This IBAN has a typing error.");
        }
        final long step = new AssetTerms(cluster, registry, asset).limit().step();
        final long fee = amount(call, asset, "withdrawal_fee", 0);
        final long least = amount(call, asset, "min_withdrawal", fee + step);
        if (least <= fee) {
            throw TradingCode.INVALID_AMOUNT.error("The min_withdrawal must be above the withdrawal_fee.");
        }
        if (fee % step != 0) {
            throw new AssetTerms(cluster, registry, asset).offStep();
        }
        final Row.BankTerms terms = new Row.BankTerms(asset.symbol(), given.required("account_holder"),
            Iban.hasForm(number) ? Iban.plain(number) : number, given.text("bank_code", ""), given.text("instructions", ""),
            amount(call, asset, "min_deposit", 0), least, fee);
        registry.get(Row.BankTerms.class, Index.BANK_TERMS.path(asset.symbol()))
            .ifPresent(was -> call.was("account_number", was.accountNumber()));
        controls.execute(call, new Command.SetBankTerms(asset.assetId(), terms));
        return details(terms);
    }

    private List<Transfer> export(final HttpCall call) {
        BankAccount.terms(registry, asset(call));
        Refusals.explain(Refusal.NOT_DUE,
            () -> TradingCode.INVALID_STATE.error("Withdrawals are paused after a restore. Compare them with the bank."),
            () -> controls.execute(call, new Command.ExportPayouts(asset(call).assetId(), batch(call))));
        return transfers(call);
    }

    private List<Transfer> transfers(final HttpCall call) {
        final Asset asset = asset(call);
        // A rejection that is approved between the two queries must not leave its withdrawal in the list without the mark.
        final List<Row.Proposal> proposals = registry.list(Row.Proposal.class, Index.PROPOSAL.path());
        return registry.list(Row.Payout.class, Index.BANK_PAYOUT.path(asset.symbol(), batch(call))).stream()
            .map(it -> new Transfer(Long.toString(it.withdrawalId()), it.memo(), it.address(),
                asset.amountText(it.amount() - it.fee()), asset.symbol(), warning(it, proposals))).toList();
    }

    private static String warning(final Row.Payout payout, final List<Row.Proposal> proposals) {
        if (proposals.stream().anyMatch(it -> it.rejects(payout.withdrawalId()))) {
            return Warning.REJECTION_WAITS.name();
        }
        return Payees.isName(payout.memo()) ? null : Warning.NO_HOLDER.name();
    }

    private Document paymentFile(final HttpCall call) {
        final String format = call.parameters().text("file_format", PaymentFile.Version.V09.title());
        final PaymentFile.Version version = Stream.of(PaymentFile.Version.values()).filter(it -> it.title().equals(format))
            .findFirst()
            .orElseThrow(() -> RequestCode.OUT_OF_RANGE.error("The file_format must be pain.001.001.09 or pain.001.001.03."));
        final LocalDate date = executionDate(call);
        final Row.BankTerms terms = BankAccount.terms(registry, asset(call));
        final List<PaymentFile.Payment> payments = transfers(call).stream()
            .filter(it -> !Warning.REJECTION_WAITS.name().equals(it.transferWarning))
            .map(it -> new PaymentFile.Payment(it.withdrawalId, it.accountHolder, it.accountNumber,
                new BigDecimal(it.netQuantity)))
            .toList();
        return new Document(new PaymentFile(terms, batch(call), payments).xml(version, date, Instant.now()));
    }

    /** Yesterday in UTC may still be today at the bank. */
    private static LocalDate executionDate(final HttpCall call) {
        final LocalDate today = LocalDate.now(ZoneOffset.UTC);
        final String given = call.parameters().text("execution_date", today.toString());
        return today.minusDays(1).datesUntil(today.plusYears(1)).filter(day -> day.toString().equals(given)).findFirst()
            .orElseThrow(() ->
                RequestCode.OUT_OF_RANGE.error("The execution_date must be a day within the next year, such as " + today + "."));
    }

    private static String batch(final HttpCall call) {
        final String batch = call.parameters().required("batch");
        if (!batch.matches("[A-Za-z0-9_-]{1,64}")) {
            throw AccountCode.BAD_NAME.error("A batch has 1 to 64 letters a to z, digits, hyphens or underscores.");
        }
        return batch;
    }

    private static long amount(final HttpCall call, final Asset asset, final String name, final long otherwise) {
        return Objects.requireNonNullElse(WithdrawalAddressResource.amount(call, asset, name), otherwise);
    }

    private Asset asset(final HttpCall call) {
        return catalogue.asset(call.parameters().required("symbol"));
    }

    private Stream<Row.BankTerms> all() {
        return registry.list(Row.BankTerms.class, Index.BANK_TERMS.path()).stream();
    }

    private Terms terms(final Row.BankTerms row) {
        final Asset asset = catalogue.asset(row.asset());
        return new Terms(row.asset(), Iban.hasForm(row.accountNumber()) ? "iban" : "text", asset.amountText(row.minDeposit()),
            asset.amountText(row.minWithdrawal()), asset.amountText(row.withdrawalFee()));
    }

    private Details details(final Row.BankTerms row) {
        return new Details(terms(row), row.accountHolder(), row.accountNumber(), row.bankCode(), row.instructions());
    }

    record Terms(String asset, String addressFormat, String minDeposit, String minWithdrawal, String withdrawalFee) {
    }

    record Details(@JsonUnwrapped Terms terms, String accountHolder, String accountNumber, String bankCode, String instructions) {
    }

    record Instructions(@JsonUnwrapped Details details, String personalReference) {
    }

    /** Why a withdrawal of a batch needs attention. */
    enum Warning { REJECTION_WAITS, NO_HOLDER }

    record Document(String xml) {
    }

    record Transfer(
        String withdrawalId, @OrNull String accountHolder, String accountNumber, String netQuantity, String asset,
        @OrMissing String transferWarning) {
    }
}
