package io.bourse.client.examples;

import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.CloseReason;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.ResultCode;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Prints the reports of all orders of an account, whoever has entered them. After a restart it continues with the next
 * report. It needs a running exchange ({@code ./bourse up}) and a key from {@code bourse-data/demo-credentials.json}:
 *
 * <pre>{@code
 * java @jvm.options -cp 'deploy/target/lib/*' io.bourse.client.examples.DropCopy \
 *     127.0.0.1:9080 API_KEY API_SECRET next-report.txt
 * }</pre>
 *
 * <p>A ledger would store the number of the next report together with its entries, in one transaction. It then has each
 * report exactly once, even after a crash. This example may print a report again after a crash.
 */
public final class DropCopy implements TradingListener {
    /** Different from the sessions of programs that trade for the same account. */
    private static final int SESSION_ID = 100;

    private DropCopy() {
    }

    /** Arguments: gateways separated by commas, API key, API secret, file for the number of the next report. */
    public static void main(final String[] arguments) throws IOException {
        final Path file = Path.of(arguments[3]);
        final long nextReport = Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 1;
        final TradingClientConfiguration configuration = new TradingClientConfiguration(
            List.of(arguments[0].split(",")), arguments[1], arguments[2], SESSION_ID, nextReport);
        final IdleStrategy idle = new BackoffIdleStrategy();
        final DropCopy printer = new DropCopy();
        try (TradingClient client = new TradingClient(configuration)) {
            long stored = nextReport;
            while (!client.isClosed()) {
                idle.idle(client.poll(printer));
                if (client.nextReport() != stored) {
                    stored = client.nextReport();
                    Files.writeString(file, Long.toString(stored));
                }
            }
        }
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder report) {
        System.out.println(report.report() + ": order " + report.orderId() + ", " + report.side() + " " + report.quantity() +
            " at " + report.price());
    }

    @Override
    public void onFill(final FillDecoder report) {
        System.out.println(report.report() + ": order " + report.orderId() + " has traded " + report.quantity() + " at " +
            report.price() + ", " + report.remaining() + " left");
    }

    @Override
    public void onOrderClosed(final OrderClosedDecoder report, final CloseReason reason) {
        System.out.println(report.report() + ": order " + report.orderId() + " " + report.status() + " with " +
            report.remaining() + " left");
    }

    @Override
    public void onDisconnected(final ResultCode code, final String reason) {
        System.out.println("disconnected: " + reason);
    }
}
