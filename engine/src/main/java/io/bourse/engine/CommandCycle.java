package io.bourse.engine;

/** The steps before and after every command (docs/contribute/engine.md#processing-a-command). */
final class CommandCycle {
    final CommandResult result = new CommandResult();
    /** Engine time, ns since the epoch. */
    long timestampNs;
    /** Account whose client session has sent the current request; null: none. */
    Account requester;
    /** See {@link MarginOperations#beforeResult}; null if there is none. */
    Runnable lastStep;

    private final EngineListener listener;
    private final Gateways gateways;
    private final Expiries expiries;
    private final DueWork dueWork;
    private final TriggeredStops triggered;
    private final Activations activations;
    private final Matcher matcher;

    CommandCycle(
        final EngineListener listener, final Gateways gateways, final Expiries expiries, final DueWork dueWork,
        final TriggeredStops triggered, final Activations activations, final Matcher matcher) {
        this.listener = listener;
        this.gateways = gateways;
        this.expiries = expiries;
        this.dueWork = dueWork;
        this.triggered = triggered;
        this.activations = activations;
        this.matcher = matcher;
    }

    void begin(final CommandHeader header) {
        gateways.advance(header.gatewayId, header.inSequence);
        begin(header.timestampNs);
    }

    void begin(final long headerTimestampNs) {
        advanceTime(headerTimestampNs);
        result.reset();
        dueWork.run();
    }

    void end(final CommandHeader header, final RejectReason reason) {
        triggered.activate(activations);
        if (lastStep != null) {
            lastStep.run();
            lastStep = null;
        }
        matcher.flush();
        result.rejectReason = reason;
        if (requester != null) {
            result.reportNumber = ++requester.reportCount;
            requester = null;
        }
        listener.onCommandResult(header, result);
    }

    void advanceTime(final long headerTimestampNs) {
        timestampNs = Math.max(timestampNs, headerTimestampNs);
        expiries.nowNs = timestampNs;
    }
}
