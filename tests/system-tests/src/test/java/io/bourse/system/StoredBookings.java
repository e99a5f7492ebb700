package io.bourse.system;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The part of a {@link StoredExchange} with the bookings of statements. It uses the bank account of {@link StoredBank}. */
final class StoredBookings implements StoredExchange.Part {
    private static final String API = "/api/v1";
    private static final String BANK = "/admin/assets/EUR";
    private static final LocalDate FIRST_DAY = LocalDate.of(2026, 3, 4);
    private static final String ALL_BOOKINGS = BANK + "/bank-bookings?from_day=" + FIRST_DAY;
    /** The outcomes of the three lines of each statement. */
    private static final List<String> OUTCOMES = List.of("CREDITED", "OPEN", "OWN");

    private final RestClient operator;
    private final RestClient customer;
    private final String personalReference;
    private final List<String> statements = new ArrayList<>();

    StoredBookings(final RestClient operator, final RestClient customer) {
        this.operator = operator;
        this.customer = customer;
        personalReference = customer.get(API + "/user/bank-details?asset=EUR").ok().text("personal_reference");
    }

    /** Reads the statement of another day, credits one payment, leaves one open, and books a fee as own money. */
    @Override
    public void trade(final ExchangeProcess exchange) {
        final int balance = 535 * statements.size();
        statements.add("""
            Date,Amount,Payer,Reference,Balance
            %1$s,500,Carol,%2$s,%3$d
            %1$s,40,Ben,top up,%4$d
            %1$s,-5,The bank,fee,%5$d
            """.formatted(FIRST_DAY.plusDays(statements.size()), personalReference, balance + 500, balance + 540, balance + 535));
        final JsonNode bookings = upload(exchange, statements.getLast());
        credit(exchange, bookings.get(0));
        operator.at(exchange.url()).post(API + BANK + "/bank-bookings/" + bookings.get(2).path("booking_id").asString(),
            Map.of("booking_outcome", "OWN")).ok();
    }

    @Override
    public void read(final BiConsumer<RestClient, String> ask) {
        ask.accept(operator, ALL_BOOKINGS);
        ask.accept(operator, BANK + "/bank-reconciliation");
    }

    @Override
    public void assertStored(final ExchangeProcess exchange) {
        final List<String> stored = operator.at(exchange.url()).get(API + ALL_BOOKINGS).ok().json()
            .findValuesAsString("booking_outcome");
        assertEquals(Collections.nCopies(statements.size(), OUTCOMES).stream().flatMap(List::stream).sorted().toList(),
            stored.stream().sorted().toList());
    }

    /** Each statement is recognised, its payment is not credited twice, and its open booking can be assigned. */
    @Override
    public void assertGoesOn(final ExchangeProcess exchange) {
        final RestClient user = customer.at(exchange.url());
        for (final String statement : statements) {
            final JsonNode balances = user.get(API + "/user/balances").ok().json();
            final JsonNode bookings = upload(exchange, statement);
            assertEquals(OUTCOMES, bookings.findValuesAsString("booking_outcome"));
            credit(exchange, bookings.get(0));
            assertEquals(balances, user.get(API + "/user/balances").ok().json());

            credit(exchange, bookings.get(1));
            assertEquals(List.of("CREDITED", "CREDITED", "OWN"),
                upload(exchange, statement).findValuesAsString("booking_outcome"));
        }
    }

    private JsonNode upload(final ExchangeProcess exchange, final String statement) {
        final String file = Base64.getUrlEncoder().encodeToString(statement.getBytes(StandardCharsets.UTF_8));
        return operator.at(exchange.url()).post(API + BANK + "/bank-statement", Map.of("file", file)).ok().json()
            .path("bookings");
    }

    private void credit(final ExchangeProcess exchange, final JsonNode booking) {
        operator.at(exchange.url()).post(API + "/admin/users/" + customer.userId() + "/deposit", Map.of("asset", "EUR",
            "quantity", booking.path("quantity").asString(), "reference", booking.path("booking_id").asString())).ok();
    }
}
