package io.bourse.system;

import io.bourse.client.rest.RestClient;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * An unmodified QuickFIX/J initiator that sends orders at a steady rate, also while it is disconnected. They expire at once, so
 * the exchange would not reject a repeated ClOrdID.
 */
final class FixTrader extends ApplicationAdapter implements AutoCloseable {
    private static final long INTERVAL_MS = 50;
    private static final String NOT_EXECUTED = "not executed";

    /** By ClOrdID: the ExecIDs of its acceptance, or {@link #NOT_EXECUTED}. */
    private final Map<String, Set<String>> responses = new ConcurrentHashMap<>();
    private final Map<String, String> idsByMsgSeqNum = new ConcurrentHashMap<>();
    private final Set<Long> execIds = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final SocketInitiator initiator;

    /** Connects to the gateways at a port and the next one. */
    FixTrader(final RestClient user, final int port) throws ConfigError {
        final SessionSettings settings = new SessionSettings(new ByteArrayInputStream("""
            [default]
            ConnectionType=initiator
            BeginString=FIX.4.4
            TargetCompID=BOURSE
            HeartBtInt=10
            ReconnectInterval=1
            NonStopSession=Y
            EnableNextExpectedMsgSeqNum=Y
            SocketConnectHost=127.0.0.1
            SocketConnectPort=%d
            SocketConnectHost1=127.0.0.1
            SocketConnectPort1=%d
            [session]
            SenderCompID=1
            LogonTag=553=%s
            LogonTag1=554=%s
            """.formatted(port, port + 1, user.apiKey(), user.apiSecret()).getBytes(StandardCharsets.US_ASCII)));
        initiator = new SocketInitiator(this, new MemoryStoreFactory(), settings, id -> null, new DefaultMessageFactory());
        initiator.start();
        Await.until("the FIX logon", Duration.ofSeconds(30), initiator::isLoggedOn);
        timer.scheduleWithFixedDelay(this::send, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void send() {
        final String id = "fix-" + responses.size();
        responses.put(id, ConcurrentHashMap.newKeySet());
        final Message order = new Message();
        order.getHeader().setString(35, "D");
        Map.of(11, id, 55, "SOL_USDC", 54, "1", 38, "1", 40, "2", 44, "100", 59, "3").forEach(order::setString);
        order.setUtcTimeStamp(60, LocalDateTime.now(ZoneOffset.UTC));
        Session.lookupSession(initiator.getSessions().getFirst()).send(order);
    }

    @Override
    public void toApp(final Message order, final SessionID session) {
        idsByMsgSeqNum.put(order.getHeader().getOptionalString(34).orElseThrow(), order.getOptionalString(11).orElseThrow());
    }

    @Override
    public void fromApp(final Message message, final SessionID session) throws FieldNotFound {
        if (message.isSetField(17) && !message.getHeader().isSetField(97)) {
            execIds.add(Long.valueOf(message.getString(17)));
        }
        if ("j".equals(message.getHeader().getString(35))) {
            responses.get(idsByMsgSeqNum.get(message.getString(45))).add(NOT_EXECUTED);
        } else if (List.of("0", "8").contains(message.getString(150))) {
            responses.computeIfAbsent(message.getString(11), earlier -> ConcurrentHashMap.newKeySet())
                .add("0".equals(message.getString(150)) ? message.getString(17) : NOT_EXECUTED);
        }
    }

    /** Waits for some reports that are not resent, and returns the range of their ExecIDs. */
    LongSummaryStatistics awaitExecIds(final Duration patience) {
        execIds.clear();
        Await.until("FIX reports", patience, () -> execIds.size() > 3);
        return execIds.stream().mapToLong(Long::longValue).summaryStatistics();
    }

    /** Stops sending, and checks that each order has one response and is stored once if accepted. Returns how many were. */
    int verify(final Database database, final Duration patience) {
        timer.close();
        Await.until("an answer to each FIX order", patience, () -> responses.values().stream().noneMatch(Set::isEmpty));
        assertEquals(List.of(), responses.entrySet().stream().filter(each -> each.getValue().size() > 1).toList());
        final List<String> accepted =
            responses.keySet().stream().filter(id -> !responses.get(id).contains(NOT_EXECUTED)).toList();
        final String query = "select client_order_id from orders where client_order_id like 'fix-%'";
        Await.until("the FIX orders in PostgreSQL", patience, () -> Set.copyOf(database.texts(query)).containsAll(accepted));
        assertEquals(accepted.size(), database.texts(query).size());
        return accepted.size();
    }

    @Override
    public void close() {
        timer.close();
        initiator.stop(true);
    }
}
