package io.bourse.gateway.trading;

import io.bourse.client.cluster.ClientSessionListener;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.books.MarketFeed;
import io.bourse.gateway.trading.reports.Frame;
import io.bourse.gateway.trading.reports.Recordings;
import io.bourse.gateway.trading.reports.ReportAdapter;
import io.bourse.gateway.trading.reports.ReportLog;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.trading.sessions.SessionRegistry;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.FeeRatesChangedDecoder;
import io.bourse.schema.InstrumentChangedDecoder;
import io.bourse.schema.InstrumentStateChangedDecoder;
import io.bourse.schema.MarkSetDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SkipWhileConnectedDecoder;
import io.bourse.trading.InstrumentState;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Passes the events of the cluster to the {@link ReportLog}, the {@link MarketFeed} and the connections.
 * Runs on the cluster agent's thread.
 */
final class SessionEvents implements ClientSessionListener, ReportAdapter.Listener {
    /** A request that waits for the next reports of an account. */
    record Waiter(long accountId, Thread thread) {
    }

    /** The number of workers bounds the size. */
    final List<Waiter> waiters = new CopyOnWriteArrayList<>();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private final InstrumentStateChangedDecoder stateChanged = new InstrumentStateChangedDecoder();
    private final InstrumentChangedDecoder rulesChanged = new InstrumentChangedDecoder();
    private final FeeRatesChangedDecoder feesChanged = new FeeRatesChangedDecoder();
    private final ReportAdapter reports = new ReportAdapter(this);
    /** Accounts with reports in this duty cycle. The limits of its polls bound the size. */
    private final LongArrayList reported = new LongArrayList();
    private final ReportLog log;
    private final Recordings recordings;
    private final SessionRegistry sessions;
    private final MarketFeed markets;
    private final int gatewayId;

    SessionEvents(
        final ReportLog log, final Recordings recordings, final SessionRegistry sessions, final MarketFeed markets,
        final int gatewayId) {
        this.log = log;
        this.recordings = recordings;
        this.sessions = sessions;
        this.markets = markets;
        this.gatewayId = gatewayId;
    }

    @Override
    public void onStreamEvent(final DirectBuffer buffer, final int offset) {
        recordings.onEvent(EventFrame.eventSequence(buffer, offset), EventFrame.timestampNs(buffer, offset));
        reports.onEvent(buffer, offset);
        markets.onEvent(buffer, offset);
        final int templateId = EventFrame.templateId(buffer, offset);
        if (templateId == InstrumentStateChangedDecoder.TEMPLATE_ID) {
            stateChanged.wrapAndApplyHeader(buffer, offset, header);
            final int instrumentId = stateChanged.instrumentId();
            final InstrumentState state = InstrumentState.get(stateChanged.stateRaw());
            final long timeNs = stateChanged.header().timestampNs();
            wakeReaders();
            sessions.all().forEach(session -> session.onInstrumentStatus(timeNs, instrumentId, state));
        } else if (templateId == PositionChangedDecoder.TEMPLATE_ID) {
            for (final ClientConnection session : sessions.of(position.wrapAndApplyHeader(buffer, offset, header).accountId())) {
                session.onFuturesEntry(FuturesEntry.of(position));
            }
        } else if (templateId == MarkSetDecoder.TEMPLATE_ID) {
            final Mark mark = Mark.of(new MarkSetDecoder().wrapAndApplyHeader(buffer, offset, header));
            sessions.all().forEach(session -> session.onMark(mark));
        } else if (templateId == CommandResultDecoder.TEMPLATE_ID) {
            onResult(result.wrapAndApplyHeader(buffer, offset, header));
        }
    }

    private void onResult(final CommandResultDecoder event) {
        if (event.commandTemplateId() == OpenSessionDecoder.TEMPLATE_ID) {
            onSessionOpened(event);
        } else if (event.commandTemplateId() == SkipWhileConnectedDecoder.TEMPLATE_ID && event.reportNumber() != 0) {
            for (final ClientConnection session : sessions.of(event.accountId())) {
                if (session.sessionId() == event.clientSessionId()) {
                    session.onSkipped(event.correlationId());
                }
            }
        }
    }

    /** An event of the stream, after the catalogue has applied it. */
    void onCatalogueEvent(final DirectBuffer buffer, final int offset, final int length) {
        final int instrumentId = switch (EventFrame.templateId(buffer, offset)) {
            case InstrumentChangedDecoder.TEMPLATE_ID -> rulesChanged.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            case FeeRatesChangedDecoder.TEMPLATE_ID ->
                feesChanged.wrapAndApplyHeader(buffer, offset, header).feeTier() == 0 ? feesChanged.instrumentId() : 0;
            default -> 0;
        };
        if (instrumentId != 0) {
            sessions.all().forEach(session -> session.onRulesChanged(instrumentId));
        }
    }

    @Override
    public int doWork(final long nowNs) {
        wakeReaders();
        return markets.doWork(nowNs);
    }

    @Override
    public void onEventsLost() {
        log.clear();
        markets.onEventsLost();
        sessions.all().forEach(ClientConnection::onReportsLost);
    }

    @Override
    public void onNotSent(final long accountId, final int clientSessionId, final long request) {
        wakeReaders();
        for (final ClientConnection session : sessions.of(accountId)) {
            if (session.sessionId() == clientSessionId) {
                session.onNotSent(request);
            }
        }
    }

    @Override
    public boolean wants(final long accountId, final long number) {
        return number > log.newestNumber(accountId);
    }

    @Override
    public void onReport(final long accountId, final long number, final Frame frame, final int tailLength) {
        // After a restore the numbers jump. A reader must not go on across that.
        log.onKnown(accountId, number - 1);
        log.append(accountId, number, frame.buffer(), frame.length(), tailLength);
        reported.addLong(accountId);
    }

    /** Runs after each duty cycle, so that the reports of a connection share one write, and before notices that follow them. */
    private void wakeReaders() {
        for (int i = 0; i < reported.size(); i++) {
            for (final ClientConnection session : sessions.of(reported.getLong(i))) {
                session.wake();
            }
        }
        if (!reported.isEmpty() && !waiters.isEmpty()) {
            waiters.stream().filter(it -> reported.containsLong(it.accountId)).forEach(it -> LockSupport.unpark(it.thread));
        }
        reported.clear();
    }

    private void onSessionOpened(final CommandResultDecoder event) {
        wakeReaders();
        final boolean isOpen = event.resultCode() == ResultCode.OK;
        if (isOpen) {
            log.onKnown(event.accountId(), event.reportNumber());
        }
        if (event.gatewayId() == gatewayId) {
            final ClientConnection session = sessions.takeLogon(event.correlationId());
            if (session != null) {
                session.onOpened(event.resultCodeRaw(), event.subjectId(), event.reportNumber());
            }
        } else if (isOpen) {
            sessions.onOpenedElsewhere(event.accountId(), event.count());
            for (final ClientConnection session : sessions.of(event.accountId())) {
                if (session.sessionId() == event.count()) {
                    session.onOpenedElsewhere();
                }
            }
        }
    }
}
