package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.client.Asset;
import io.bourse.gateway.business.bank.BankAccount;
import io.bourse.gateway.business.bank.BookingReview;
import io.bourse.gateway.business.bank.StatementImport;
import io.bourse.gateway.business.bank.StatementRemoval;
import io.bourse.gateway.business.sheets.Source;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.persistence.query.Overview;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.CUSTODY;

/** Stores the bookings of a bank statement. The route for deposits then credits each, once. */
public final class BankStatementResource {
    private static final String PATH = "/api/v1/admin/assets/{symbol}/bank-statement";
    private static final int UNPACKED_LENGTH_MAX = 8 << 20;
    /** More could not be stored and reviewed within the deadline of a response. */
    private static final int ENTRIES_MAX = 2_000;
    private static final int STATEMENTS_MAX = 100;
    private static final int NOTES_MAX = 500;
    private static final String TOO_LARGE = "Export fewer days, or use the command bourse import statement.";

    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final Overview overview;
    private final ReadYourWrites readYourWrites;

    public BankStatementResource(
        final Catalogue catalogue, final Registry registry, final Users users, final Overview overview,
        final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.overview = overview;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        return List.of(
            Route.post(PATH, CUSTODY, one(Review.class, this::review), Field.data("file"), Field.text("decimal"),
                Field.text("date_order"), Field.text("column"), Field.text("ignore"), Field.text("encoding")),
            Route.delete(PATH, CUSTODY, one(Removed.class, this::remove), Field.text("from_day"), Field.text("to_day")));
    }

    private Removed remove(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("symbol"));
        final LocalDate from = day(call.parameters(), "from_day");
        final LocalDate to = day(call.parameters(), "to_day");
        if (to.isBefore(from) || !to.isBefore(from.plusDays(StatementRemoval.DAYS_MAX))) {
            throw RequestCode.OUT_OF_RANGE.error("From from_day to to_day must be 1 to " + StatementRemoval.DAYS_MAX + " days.");
        }
        BankAccount.terms(registry, asset);
        final StatementRemoval removal = StatementRemoval.of(registry, asset, from, to);
        return new Removed(removal.voidedCount(), removal.keptCount());
    }

    private static LocalDate day(final Parameters parameters, final String name) {
        return day(parameters.required(name))
            .orElseThrow(() -> RequestCode.OUT_OF_RANGE.error("The field " + name + " must be a date such as 2026-03-04."));
    }

    /** Parses a date of this century. */
    static Optional<LocalDate> day(final String text) {
        try {
            return text.startsWith("20") ? Optional.of(LocalDate.parse(text)) : Optional.empty();
        } catch (final DateTimeParseException wrong) {
            return Optional.empty();
        }
    }

    private Review review(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("symbol"));
        final Upload upload = new Upload(unpacked(call.parameters().data("file")), new ArrayList<>());
        final StatementImport statement;
        try {
            statement = new StatementImport(registry, asset, upload, spellings(call.parameters()));
        } catch (final IllegalArgumentException wrong) {
            throw AccountCode.BAD_FILE.error("The statement cannot be read: " + wrong.getMessage() + ".");
        }
        if (statement.entries().size() > ENTRIES_MAX || statement.statementCount() > STATEMENTS_MAX) {
            throw AccountCode.BAD_FILE.error("The file has more than " + ENTRIES_MAX + " bookings or " + STATEMENTS_MAX +
                " separate statements. " + TOO_LARGE);
        }
        readYourWrites.awaitAll();
        final List<StatementImport.Imported> imported = statement.store(overview.holdings()::users);
        final BookingReview review = new BookingReview(registry, users, asset);
        return new Review(upload.notes, imported.stream().map(it -> new Reviewed(it.entry().line(),
            it.booking() == null ? ShownBooking.omitted(asset, it) : ShownBooking.of(asset, it.booking(), review))).toList());
    }

    private static Spellings spellings(final Parameters parameters) {
        final Spellings spellings = new Spellings();
        spellings.encoding = encoding(parameters.text("encoding"));
        spellings.decimal = word(parameters, "decimal", List.of(Spellings.Mark.values()));
        spellings.dateOrder = word(parameters, "date_order", List.of(Spellings.DateOrder.values()));
        Optional.ofNullable(parameters.text("column")).ifPresent(text -> spellings.columns = List.of(text.split(",")));
        Optional.ofNullable(parameters.text("ignore")).ifPresent(text -> spellings.ignored = List.of(text.split(",")));
        return spellings;
    }

    private static Charset encoding(final String name) {
        try {
            return name == null ? null : Charset.forName(name);
        } catch (final IllegalArgumentException unknown) {
            throw RequestCode.OUT_OF_RANGE.error("The field encoding must name an encoding, such as windows-1252.");
        }
    }

    static <E extends Enum<E>> E word(final Parameters parameters, final String name, final List<E> words) {
        final String text = parameters.text(name);
        return text == null ? null : words.stream().filter(each -> each.name().equalsIgnoreCase(text)).findFirst()
            .orElseThrow(() -> RequestCode.OUT_OF_RANGE.error("The field " + name + " must be one of " + words + "."));
    }

    private static byte[] unpacked(final byte[] file) {
        if (file.length < 2 || (file[0] & 0xFF | (file[1] & 0xFF) << Byte.SIZE) != GZIPInputStream.GZIP_MAGIC) {
            return file;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(file))) {
            final byte[] content = in.readNBytes(UNPACKED_LENGTH_MAX + 1);
            if (content.length > UNPACKED_LENGTH_MAX) {
                throw AccountCode.BAD_FILE.error("The statement is larger than 8 MiB. " + TOO_LARGE);
            }
            return content;
        } catch (final IOException damaged) {
            throw AccountCode.BAD_FILE.error("The file cannot be unpacked. Send it again.");
        }
    }

    private record Upload(byte[] content, List<String> notes) implements Source {
        @Override
        public InputStream open() {
            return new ByteArrayInputStream(content);
        }

        @Override
        public int lengthMax() {
            return UNPACKED_LENGTH_MAX;
        }

        @Override
        public void print(final String line) {
            if (notes.size() < NOTES_MAX) {
                notes.add(line);
            }
        }
    }

    record Removed(int voidedBookings, int keptBookings) {
    }

    record Reviewed(long line, @JsonUnwrapped ShownBooking booking) {
    }

    record Review(List<String> columns, List<Reviewed> bookings) {
    }
}
