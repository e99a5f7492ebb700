package io.bourse.service;

import io.aeron.cluster.client.AeronCluster;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.CommandHeaderEncoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.CreateAccountEncoder;
import io.bourse.schema.LivePacketDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.QueryBalancesEncoder;
import io.bourse.schema.QueryOrderEncoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.WithDeadlineEncoder;
import io.bourse.schema.WithNonceEncoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketWriter;
import io.bourse.wire.MessageBatch;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Log entries that hold more than one thing: batches, and commands with a nonce or a deadline. */
class BatchTest {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ENVELOPE = HEADER + WithNonceEncoder.BLOCK_LENGTH;

    private final ServiceBench bench = new ServiceBench(EngineLimits.defaults());
    private final List<DirectBuffer> answers = new ArrayList<>();

    BatchTest() {
        bench.onAnswer = answers::add;
    }

    @Test
    void shouldGiveTheStateOfSingleEntriesAndOneAnswer() {
        final ServiceBench single = new ServiceBench(EngineLimits.defaults());
        LongStream.rangeClosed(1, 5).forEach(id -> single.deliver(createAccount(single, id)));

        deliver(bench, batchOf(bench, 5), Integer.MAX_VALUE);

        assertEquals(single.engine.stateHash(), bench.engine.stateHash());
        assertEquals(single.eventCount, bench.eventCount);
        assertEquals(1, answers.size());
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), subjects());
    }

    @Test
    void shouldSplitTheEventsOfALongEntryIntoPacketsThatFitATunnel() {
        deliver(bench, batchOf(bench, 100), Integer.MAX_VALUE);

        assertEquals(2, answers.size());
        assertTrue(answers.stream().allMatch(
            answer -> AeronCluster.SESSION_HEADER_LENGTH + answer.capacity() <= EventPacketWriter.TUNNEL_LENGTH));
        assertEquals(LongStream.rangeClosed(1, 100).boxed().toList(), subjects());
    }

    @Test
    void shouldAnswerAQueryAfterTheCommandsBeforeIt() {
        final MessageBatch batch = batchOf(bench, 1);
        new QueryBalancesEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader).header().accountId(1);
        batch.add(bench.message, 0, HEADER + QueryBalancesEncoder.BLOCK_LENGTH);

        deliver(bench, batch, Integer.MAX_VALUE);

        assertEquals(List.of(LivePacketDecoder.TEMPLATE_ID, io.bourse.schema.BalancesReplyDecoder.TEMPLATE_ID),
            answers.stream().map(answer -> EventFrame.templateId(answer, 0)).toList());
    }

    @Test
    void shouldStopAReplayWithinABatch() {
        deliver(bench, batchOf(bench, 5), 2);

        assertEquals(2, bench.engine.accountCount());
    }

    @Test
    void shouldDropABatchThatIsCutOrThatOlderMembersWouldDrop() {
        final MessageBatch batch = batchOf(bench, 3);
        for (int length = 0; length < batch.length(); length++) {
            bench.deliver(batch.buffer(), length, () -> true);
        }
        final ServiceBench older = new ServiceBench(EngineLimits.defaults(), RuleLevel.V0_8);
        deliver(older, batchOf(older, 3), Integer.MAX_VALUE);

        assertEquals(List.of(0L, 0L), List.of(bench.engine.accountCount(), older.engine.accountCount()));
        assertEquals(List.of(), answers);
    }

    @Test
    void shouldExecuteACommandOnlyWithANewNonce() {
        bench.deliver(withNonce(7, createAccount(bench, 1)));
        assertEquals(ResultCode.OK, bench.result().resultCode());
        assertEquals(CreateAccountEncoder.TEMPLATE_ID, bench.result().commandTemplateId());

        bench.deliver(withNonce(7, createAccount(bench, 2)));
        assertEquals(ResultCode.ALREADY_EXECUTED, bench.result().resultCode());
        assertEquals(1, bench.engine.accountCount());
    }

    @Test
    void shouldKeepANonceUnusedIfNoWholeCommandFollows() {
        for (int length = ENVELOPE; length < ENVELOPE + HEADER + CreateAccountEncoder.BLOCK_LENGTH; length++) {
            withNonce(7, createAccount(bench, 1));
            bench.deliver(length);
            assertEquals(ResultCode.MALFORMED, bench.result().resultCode());
        }
        bench.deliver(withNonce(7, withNonce(8, createAccount(bench, 1))));
        assertEquals(ResultCode.MALFORMED, bench.result().resultCode());

        bench.deliver(withNonce(7, createAccount(bench, 1)));
        assertEquals(ResultCode.OK, bench.result().resultCode());
    }

    @Test
    void shouldRejectALateCommandAndLeaveItsNonceForARetry() {
        bench.deliver(withDeadline(bench, bench.timestampNs, withNonce(7, createAccount(bench, 1))));
        assertEquals(ResultCode.DEADLINE_EXCEEDED, bench.result().resultCode());
        assertEquals(CreateAccountEncoder.TEMPLATE_ID, bench.result().commandTemplateId());
        assertEquals(0, bench.engine.accountCount());

        bench.deliver(withDeadline(bench, bench.timestampNs + 1, withNonce(7, createAccount(bench, 1))));
        assertEquals(ResultCode.OK, bench.result().resultCode());
        bench.deliver(withDeadline(bench, bench.timestampNs + 1, withNonce(7, createAccount(bench, 2))));
        assertEquals(ResultCode.ALREADY_EXECUTED, bench.result().resultCode());
        assertEquals(1, bench.engine.accountCount());
    }

    @Test
    void shouldKeepADeadlineInThePastOnceAnOrderWasLookedUp() {
        bench.timestampNs = 9_000;
        bench.message.setMemory(0, bench.message.capacity(), (byte) 0);
        new QueryOrderEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader).orderId(1).header().gatewayId(1);
        bench.deliver(HEADER + QueryOrderEncoder.BLOCK_LENGTH);

        bench.timestampNs = 2_000;
        bench.deliver(withDeadline(bench, 9_000, createAccount(bench, 1)));
        assertEquals(ResultCode.DEADLINE_EXCEEDED, bench.result().resultCode());
    }

    @Test
    void shouldRejectEnvelopesThatAreCutOrInAnotherOrder() {
        final int envelope = HEADER + WithDeadlineEncoder.BLOCK_LENGTH;
        for (int length = envelope; length < envelope + HEADER + CreateAccountEncoder.BLOCK_LENGTH; length++) {
            withDeadline(bench, Long.MAX_VALUE, createAccount(bench, 1));
            bench.deliver(length);
            assertEquals(ResultCode.MALFORMED, bench.result().resultCode());
        }
        bench.deliver(withNonce(7, withDeadline(bench, Long.MAX_VALUE, createAccount(bench, 1))));
        assertEquals(ResultCode.MALFORMED, bench.result().resultCode());
        bench.deliver(withDeadline(bench, Long.MAX_VALUE, withDeadline(bench, Long.MAX_VALUE, createAccount(bench, 1))));
        assertEquals(ResultCode.MALFORMED, bench.result().resultCode());
    }

    @Test
    void shouldDropACommandWithADeadlineAsMembersOfRelease09Do() {
        final ServiceBench older = new ServiceBench(EngineLimits.defaults(), RuleLevel.V0_9);
        final long hash = older.engine.stateHash();
        older.deliver(withDeadline(older, Long.MAX_VALUE, createAccount(older, 1)));

        assertEquals(hash, older.engine.stateHash());
    }

    private static int withDeadline(final ServiceBench service, final long deadlineNs, final int length) {
        final int envelope = HEADER + WithDeadlineEncoder.BLOCK_LENGTH;
        final byte[] command = new byte[length];
        service.message.getBytes(0, command);
        service.message.putBytes(envelope, command);
        new WithDeadlineEncoder().wrapAndApplyHeader(service.message, 0, service.messageHeader).deadlineNs(deadlineNs);
        return envelope + length;
    }

    /** Wraps the message in the buffer of the bench. */
    private int withNonce(final long nonce, final int length) {
        final byte[] command = new byte[length];
        bench.message.getBytes(0, command);
        bench.message.putBytes(ENVELOPE, command);
        bench.message.putBytes(HEADER, command, HEADER, CommandHeaderEncoder.ENCODED_LENGTH);
        new WithNonceEncoder().wrapAndApplyHeader(bench.message, 0, bench.messageHeader)
            .nonceAccountId(0).nonce(nonce).timestampMs(1);
        return ENVELOPE + length;
    }

    private List<Long> subjects() {
        return answers.stream().flatMap(answer -> LiveEvents.of(answer).stream())
            .filter(frame -> EventFrame.templateId(frame, 0) == CommandResultDecoder.TEMPLATE_ID)
            .map(frame -> new CommandResultDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).subjectId())
            .toList();
    }

    private static void deliver(final ServiceBench service, final MessageBatch batch, final int messagesMax) {
        final int[] asked = {0};
        service.deliver(new UnsafeBuffer(batch.buffer(), batch.offset(), batch.length()), batch.length(),
            () -> asked[0]++ < messagesMax);
    }

    private static MessageBatch batchOf(final ServiceBench service, final int accountCount) {
        final MessageBatch batch = new MessageBatch();
        for (int id = 1; id <= accountCount; id++) {
            assertTrue(batch.add(service.message, 0, createAccount(service, id)));
        }
        return batch;
    }

    private static int createAccount(final ServiceBench service, final long externalId) {
        final CreateAccountEncoder command =
            new CreateAccountEncoder().wrapAndApplyHeader(service.message, 0, service.messageHeader);
        service.header(command.header(), 0);
        command.masterAccountId(0).externalId().high(0).low(externalId);
        return HEADER + CreateAccountEncoder.BLOCK_LENGTH;
    }
}
