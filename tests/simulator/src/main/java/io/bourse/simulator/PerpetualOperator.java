package io.bourse.simulator;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.MarginChange;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.cluster.PerpetualRequests;
import io.bourse.client.perpetual.PerpetualControls;
import io.bourse.client.perpetual.PerpetualSafeguard;
import io.bourse.client.perpetual.PerpetualSafeguards;
import io.bourse.client.perpetual.PerpetualTerm;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.derivatives.Safeguards;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.schema.MarginAction;
import io.bourse.simulator.client.Market;
import io.bourse.simulator.client.Workload;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.JdkCalls;
import io.bourse.simulator.host.Scheduler;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Lists the perpetual, gives customers their first margin, and feeds its index. */
final class PerpetualOperator {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** The first is lost in a few trades, and the last lasts. */
    private static final List<Long> MARGINS = List.of(60_000L, 300_000L, 100_000_000L);
    private static final long FUND = 3_000;
    private static final long KEY_ID = 7;
    /** One of this many accounts is a backstop maker. */
    private static final int BACKSTOP_EVERY = 5;

    private final Scheduler scheduler;
    private final Host host;
    private final ClusterRequests requests;
    private long jumpTicks;
    private int outageCount;
    private PerpetualRequests controls;
    private PerpetualTerms terms;

    PerpetualOperator(final Scheduler scheduler, final Host host, final ClusterRequests requests) {
        this.scheduler = scheduler;
        this.host = host;
        this.requests = requests;
    }

    void list(final OperatorRequests.InstrumentDefinition definition) {
        final Map<PerpetualTerm, Long> values = new EnumMap<>(PerpetualTerm.class);
        for (final PerpetualTerm term : PerpetualTerm.values()) {
            values.put(term, switch (term) {
                case MAX_POSITION_NOTIONAL, MAX_OPEN_INTEREST -> 100_000_000L;
                case MIN_SOURCES, FUNDING_HOURS -> 1L;
                case RESUME_MS, LIQUIDATION_FEE_PPM -> 2_000L;
                case IMPACT_NOTIONAL, FUND_SALE_PPM -> 200_000L;
                case MARK_CLAMP_BPS -> 11L;
                case FUND_SALE_BPS -> 0L;
                case FUND_MAX_QUANTITY, FUND_SALE_MAX_QUANTITY, FUND_SALE_ALL_QUANTITY -> 30L;
            });
        }
        terms = new PerpetualTerms(values, List.of(1),
            List.of(new PerpetualTerms.Bracket(0, 50, 10_000), new PerpetualTerms.Bracket(500_000, 40, 12_000)));
        controls = requests.perpetuals();
        RequestErrors.awaitOk(controls.list(definition, terms, safeguards(false)));
        host.threads().start(this::feed);
    }

    /** Leaves the spot balance as it is. */
    void fund(final long accountId) {
        final long margin = scheduler.pick(MARGINS);
        RequestErrors.awaitOk(requests.deposit(accountId, Market.QUOTE_ASSET_ID, margin + FUND, JdkCalls.randomUUID()));
        RequestErrors.awaitOk(requests.perpetuals().payFund(Market.PERPETUAL.id(), accountId, FUND, JdkCalls.randomUUID()));
        change(accountId, MarginAction.TRANSFER, Market.QUOTE_ASSET_ID, margin);
        change(accountId, MarginAction.SET_LEVERAGE, Market.PERPETUAL.id(), 40);
        change(accountId, scheduler.chance(0.5) ? MarginAction.USE_ISOLATED : MarginAction.USE_CROSS, Market.PERPETUAL.id(), 0);
        if (accountId % BACKSTOP_EVERY == 0) {
            RequestErrors.awaitOk(controls.offerBackstop(accountId, Market.PERPETUAL.id(), MARGINS.getFirst()));
        }
    }

    /** Moves the index by up to 6 %, until the result is run. */
    Runnable jump() {
        final long ticks = scheduler.random().nextLong(-60, 61);
        jumpTicks += ticks;
        return () -> jumpTicks -= ticks;
    }

    /** Stops the feeder until the result is run. */
    Runnable stopFeeder() {
        outageCount++;
        return () -> outageCount--;
    }

    /** Keeps positions from growing in one of two ways, until the result is run. */
    Runnable restrict() {
        final int id = Market.PERPETUAL.id();
        final Consumer<Boolean> restriction = scheduler.chance(0.5) ? isOn -> controls.setReduceOnly(id, isOn) :
            isOn -> announce(new PerpetualControls.Change(terms, safeguards(isOn), host.timeNs() + INTERVAL_NS));
        host.threads().start(() -> restriction.accept(true));
        return () -> host.threads().start(() -> restriction.accept(false));
    }

    private void announce(final PerpetualControls.Change change) {
        final int id = Market.PERPETUAL.id();
        controls.controlled(id).thenAccept(present -> controls.changeTerms(id, change, present));
    }

    /** The waits are short, so that a jump of a few seconds reaches the fund and deleveraging. */
    private static PerpetualSafeguards safeguards(final boolean isIsolatedOnly) {
        final Map<PerpetualSafeguard, Long> values = new EnumMap<>(
            PerpetualSafeguards.withoutKeys(Safeguards.standard(MARGINS.getLast()).values()).values());
        values.put(PerpetualSafeguard.REOPEN_MS, 2_000L);
        values.put(PerpetualSafeguard.LIQUIDATION_WAIT_MS, 1_000L);
        values.put(PerpetualSafeguard.ISOLATED_ONLY, isIsolatedOnly ? 1L : 0L);
        return new PerpetualSafeguards(values, List.of(Safeguards.FIRST_KEY));
    }

    private void change(final long accountId, final MarginAction action, final int subjectId, final long value) {
        RequestErrors.awaitOk(requests.perpetuals().change(accountId, new MarginChange(action, subjectId, value,
            JdkCalls.randomUUID())));
    }

    private void feed() {
        while (true) {
            if (outageCount == 0) {
                controls.observe(Market.PERPETUAL.id(), 0, KEY_ID, Workload.MIDDLE + jumpTicks,
                    TimeUnit.MILLISECONDS.toNanos(host.timeMs()));
            }
            host.sleep(INTERVAL_NS);
        }
    }
}
