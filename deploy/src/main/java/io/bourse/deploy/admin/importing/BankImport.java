package io.bourse.deploy.admin.importing;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.client.Asset;
import io.bourse.deploy.process.StartupException;
import io.bourse.gateway.business.bank.Entry;
import io.bourse.gateway.business.bank.StatementImport;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.persistence.query.Overview;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;

/** Stores a bank statement as the back office does, without the limits of a request. */
record BankImport(Batches batches, Overview overview, String symbol) {
    /** Returns the summary. */
    String run(final Path file, final Spellings spellings, final boolean isDryRun) {
        final Asset asset = overview.assets().stream().filter(each -> each.symbol().equals(symbol)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("there is no asset " + symbol));
        try {
            final StatementImport statement = new StatementImport(batches.registry(), asset, new LocalFile(file), spellings);
            final long sum = statement.entries().stream().filter(Entry::isBooked).mapToLong(Entry::amount).sum();
            final String read = statement.statementCount() > 1
                ? String.format(Locale.ROOT, "The %,d statements have %,d lines, and may repeat each other.",
                    statement.statementCount(), statement.entries().size())
                : String.format(Locale.ROOT, "The statement has %,d lines, which change the balance by %s %s.",
                    statement.entries().size(), asset.amountText(sum), symbol);
            if (isDryRun) {
                return read + " Nothing was stored.";
            }
            final long waiting = statement.store(overview.holdings()::users).stream().map(StatementImport.Imported::booking)
                .filter(Objects::nonNull).filter(Booking::isWaiting).count();
            return String.format(Locale.ROOT, "%s %,d of them wait under Bank in the back office.", read, waiting);
        } catch (final RefusedException | RequestError refused) {
            throw new StartupException(file + ": " + RequestErrors.of(refused).getMessage(), refused);
        }
    }
}
