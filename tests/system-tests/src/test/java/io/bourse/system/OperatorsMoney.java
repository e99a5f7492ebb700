package io.bourse.system;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.bourse.client.rest.RestClient;
import io.bourse.system.PageVenue.Customer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Base64;
import java.util.Map;
import java.util.function.IntConsumer;

import static io.bourse.system.MoneyAction.count;
import static io.bourse.system.OperatorPage.review;

/** The rows of {@link MoneyAction} for the operator's page. Each has its own customer, and its own asset where it needs one. */
final class OperatorsMoney {
    enum Name { CREDIT, CORRECTION, FEES, BOOKING, INTO_FUND, OUT_OF_FUND, APPROVE, SETTLE, REJECT, EXPORT, SETTLE_BATCH }

    private static final String ADMIN = "/api/v1/admin/";
    private static final String DONE = "Done.";

    private final ExchangeProcess exchange;
    private final RestClient first;
    private final RestClient second;
    private final Customer user;
    private final String userId;
    private final String asset;
    private final String fund;
    private final Page page;

    OperatorsMoney(final PageVenue venue, final String perpetual) {
        exchange = venue.exchange;
        first = exchange.operator();
        second = exchange.operators().second();
        user = venue.customer(perpetual);
        userId = user.client().userId();
        asset = "A" + Integer.toUnsignedString(userId.hashCode());
        fund = "perpetuals/" + perpetual + "/fund?other_user_id=" + userId;
        try {
            page = OperatorPage.asAdmin(venue.chromium, exchange);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        page.locator("nav").waitFor();
    }

    MoneyAction open(final Name name) {
        return switch (name) {
            case CREDIT -> new MoneyAction(page, "admin/users/*/deposit", round -> review(view("user?id=" + userId),
                "Credit a deposit", "asset", "USDC", "quantity", "20", "reference", userId + round),
                () -> transfers("DEPOSIT"), "20 USDC credited to");
            case CORRECTION -> new MoneyAction(page, "admin/users/*/corrections", round -> {
                send(second, "users/" + userId + "/corrections?direction=DEBIT&asset=USDC&quantity=2&reason=r&reference=" +
                    asset + round);
                review(row("corrections", asset + round), "Approve");
            }, () -> transfers("CORRECTION_DEBIT"), DONE);
            case FEES -> {
                user.post("order?side=BUY&type=MARKET&quantity=20&market=" + MoneyAction.SPOT);
                user.post("order?side=SELL&type=MARKET&quantity=20&market=" + MoneyAction.SPOT);
                yield new MoneyAction(page, "admin/users/*/fees", round -> review(view("user?id=" + userId),
                    "Pay collected fees", "asset", "USDC", "quantity", "0.01", "reference", userId + round),
                    () -> transfers("TRANSFER_IN"), DONE);
            }
            case BOOKING -> booking();
            case INTO_FUND -> new MoneyAction(page, "admin/perpetuals/*/fund",
                _ -> review(row("perpetuals", user.market()), "Pay in or out", "amount", "20", "other_user_id", userId),
                () -> transfers("TRANSFER_OUT"), DONE);
            case OUT_OF_FUND -> {
                send(first, fund + "&amount=100&idempotency_key=" + asset);
                yield new MoneyAction(page, "admin/perpetuals/*/fund*", round -> {
                    second.post(ADMIN + fund + "&amount=-2&idempotency_key=" + asset + round, Map.of()).refused(409);
                    review(row("proposals", asset + round), "Approve");
                }, () -> transfers("TRANSFER_IN"), DONE);
            }
            case APPROVE -> withdrawal("approvals", "Approve", "WAITING");
            case SETTLE -> withdrawal("withdrawals", "Settle", "SETTLED", "transaction_id", "paid");
            case REJECT -> withdrawal("withdrawals", "Reject", "REJECTED", "reason", "wrong");
            case EXPORT -> {
                final IntConsumer withdraw = bankWithdrawals();
                yield new MoneyAction(page, "admin/assets/*/bank-batches/*/payment-file", round -> {
                    withdraw.accept(round);
                    review(row("bank", "Holder of " + asset), "Export withdrawals", "file_format", "CSV");
                }, () -> count(user, "user/withdrawals", "withdrawal_status", "PAYING"), "Withdrawals in the file: 1.");
            }
            case SETTLE_BATCH -> {
                final IntConsumer withdraw = bankWithdrawals();
                yield new MoneyAction(page, "admin/assets/*/bank-batches/*/settlement", round -> {
                    withdraw.accept(round);
                    send(first, "assets/" + asset + "/bank-batches?batch=" + asset + "-" + round);
                    review(row("bank", asset + "-" + round), "Settle", "transaction_id", "paid");
                }, () -> count(user, "user/withdrawals", "withdrawal_status", "SETTLED"), "Withdrawals settled: 1.");
            }
        };
    }

    private MoneyAction booking() {
        send(first, "assets?decimals=2&symbol=" + asset);
        send(first, "assets/" + asset + "/bank?account_holder=Bourse&account_number=1");
        final String reference = user.get("user/bank-details?asset=" + asset).path("personal_reference").asString();
        return new MoneyAction(page, "admin/users/*/deposit", round -> {
            final String statement = "Booking date,Amount,Payer,Reference\n%s,%d,%s,%s"
                .formatted(LocalDate.of(2026, 3, 1 + round), 20 + round, asset + round, reference);
            first.post(ADMIN + "assets/" + asset + "/bank-statement",
                Map.of("file", Base64.getUrlEncoder().encodeToString(statement.getBytes(StandardCharsets.UTF_8)))).ok();
            review(row("bank", asset + round), "Credit");
        }, () -> transfers("DEPOSIT"), asset + " credited to");
    }

    /** Returns what requests the withdrawal of a round, which then waits for its export. */
    private IntConsumer bankWithdrawals() {
        send(first, "assets?decimals=2&symbol=" + asset);
        send(first, "assets/" + asset + "/bank?account_number=1&account_holder=Holder+of+" + asset);
        send(first, "users/" + userId + "/deposit?quantity=900&reference=first&asset=" + asset);
        final String address = BackOfficeCases.saveAddress(exchange, user.client(), asset, "NL91ABNA0417164300");
        return round -> user.post("user/withdraw?asset=%s&address_id=%s&quantity=%d&idempotency_key=%<d"
            .formatted(asset, address, 20 + round));
    }

    private MoneyAction withdrawal(final String route, final String button, final String status, final String... fields) {
        send(first, "assets?decimals=2&symbol=" + asset);
        send(first, "assets/" + asset + "/withdrawal-limit?approval_above=0");
        send(first, "users/" + userId + "/deposit?quantity=900&reference=first&asset=" + asset);
        final String address = BackOfficeCases.saveAddress(exchange, user.client(), asset, "outside");
        return new MoneyAction(page, "admin/" + route + "/*", round -> {
            final int quantity = 20 + round;
            final String approval = "approvals/" + user.post(
                "user/withdraw?asset=%s&address_id=%s&quantity=%d&idempotency_key=%<d"
                .formatted(asset, address, quantity)).path("withdrawal_id").asString();
            send(second, approval);
            if ("Settle".equals(button)) {
                send(first, approval);
            }
            review(row("payments", quantity + " " + asset), button, fields);
        }, () -> count(user, "user/withdrawals", "withdrawal_status", status), DONE);
    }

    /** Goes to a view, and reads it again. */
    private Locator view(final String place) {
        page.evaluate("(place) => { location.hash = place; dispatchEvent(new Event('hashchange')); }", place);
        return page.locator("main");
    }

    private Locator row(final String place, final String text) {
        return view(place).locator("tr:has-text('" + text + "')");
    }

    private long transfers(final String type) {
        return count(user, "user/transfers", "transfer_type", type);
    }

    private static void send(final RestClient operator, final String request) {
        operator.post(ADMIN + request, Map.of()).ok();
    }
}
