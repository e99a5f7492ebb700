package io.bourse.service;

import io.bourse.engine.EngineLimits;
import io.bourse.schema.CreateAccountEncoder;
import io.bourse.schema.EndSessionEncoder;
import io.bourse.schema.GatewayLogonEncoder;
import io.bourse.schema.OpenSessionEncoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SkipWhileConnectedEncoder;
import org.junit.jupiter.api.Test;

import static io.bourse.service.ServiceBench.HEADER_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A gateway that was cut off must not move the request numbers of a client that has continued elsewhere. */
class SkipWhileConnectedTest {
    private static final long ACCOUNT = 1;
    private static final int SESSION = 7;

    private final ServiceBench bench = new ServiceBench(EngineLimits.defaults());

    SkipWhileConnectedTest() {
        final CreateAccountEncoder create = new CreateAccountEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        bench.header(create.header(), 0);
        create.masterAccountId(0).externalId().high(0).low(1);
        bench.deliver(HEADER_LENGTH + CreateAccountEncoder.BLOCK_LENGTH);
        final GatewayLogonEncoder logon = new GatewayLogonEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        logon.gatewayEpoch(1).header().inSequence(0).gatewayId(2);
        deliver(2, GatewayLogonEncoder.BLOCK_LENGTH);
        open(1);
    }

    @Test
    void shouldConsumeTheNumberOnce() {
        assertEquals(ResultCode.MALFORMED, skip(1, 50));
        assertEquals(ResultCode.ALREADY_EXECUTED, skip(1, 50));

        assertEquals(50, open(2));
    }

    @Test
    void shouldLeaveTheNumberOfASessionAtAnotherGateway() {
        open(2);
        skip(1, 50);

        assertEquals(0, bench.result().reportNumber());
        assertEquals(0, open(2));
    }

    @Test
    void shouldLeaveTheNumberAfterTheClientHasLeftTheOtherGateway() {
        open(2);
        final EndSessionEncoder end = new EndSessionEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader);
        end.sessionId(SESSION).header().inSequence(next(2)).accountId(ACCOUNT).gatewayId(2).clientSessionId(0);
        deliver(2, EndSessionEncoder.BLOCK_LENGTH);
        skip(1, 50);

        assertEquals(0, open(2));
    }

    /** Returns the last request number. */
    private long open(final int gatewayId) {
        new OpenSessionEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader).sessionId(SESSION).header()
            .inSequence(next(gatewayId)).accountId(ACCOUNT).gatewayId(gatewayId).clientSessionId(0);
        deliver(gatewayId, OpenSessionEncoder.BLOCK_LENGTH);
        assertEquals(ResultCode.OK, bench.result().resultCode());
        return bench.result().subjectId();
    }

    private ResultCode skip(final int gatewayId, final long number) {
        new SkipWhileConnectedEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader).header()
            .inSequence(next(gatewayId)).correlationId(number).accountId(ACCOUNT).gatewayId(gatewayId).clientSessionId(SESSION);
        deliver(gatewayId, SkipWhileConnectedEncoder.BLOCK_LENGTH);
        return bench.result().resultCode();
    }

    private long next(final int gatewayId) {
        return bench.engine.lastInSequence(gatewayId) + 1;
    }

    private void deliver(final int gatewayId, final int blockLength) {
        bench.principal = new byte[] {'g', 'w', '-', (byte) ('0' + gatewayId)};
        bench.deliver(HEADER_LENGTH + blockLength);
    }
}
