package io.bourse.simulator.custody;

import io.bourse.accounts.data.Row;
import io.bourse.net.Deadline;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.WalletHistory;
import io.bourse.simulator.loader.Replaces;
import org.sqlite.SQLiteConfig;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** The stand-ins for what the wallet calls outside its process, and for the one query of the history that it causes. */
public final class WalletCalls {
    private static World world;

    private WalletCalls() {
    }

    static void use(final World ofRun) {
        world = ofRun;
    }

    /** The simulated connections have timeouts of their own. */
    @Replaces(Deadline.class)
    public static <T> T of(final Duration limit, final Callable<T> call) throws Exception {
        return call.call();
    }

    /** The wallet can crash before a request arrives, and before its response does. */
    @Replaces(HttpClient.class)
    public static <T> HttpResponse<T> send(
        final HttpClient client, final HttpRequest request, final HttpResponse.BodyHandler<T> handler) throws IOException {
        world.wallet.onStep();
        final HttpMessages.Reply reply = request.uri().getHost().equals(World.NODE_HOST)
            ? world.nodeLink.send(HttpMessages.body(request)) : HttpMessages.send(world.exchange(), request);
        world.wallet.onStep();
        return HttpMessages.response(request, reply, handler);
    }

    /** The wallet can crash before each change of its records. */
    @Replaces(PreparedStatement.class)
    public static int executeUpdate(final PreparedStatement statement) throws SQLException {
        world.wallet.onStep();
        return statement.executeUpdate();
    }

    /** The records are a real file, but no real power is lost. */
    @Replaces(SQLiteConfig.class)
    public static void setSynchronous(final SQLiteConfig config, final SQLiteConfig.SynchronousMode mode) {
        config.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
    }

    @Replaces(Overview.class)
    public static WalletHistory wallets(final Overview overview) {
        return null;
    }

    @Replaces(WalletHistory.class)
    public static List<Row.Payout> payoutsOf(final WalletHistory history, final String network, final String transactionId) {
        return world.books().historyOf(transactionId);
    }
}
