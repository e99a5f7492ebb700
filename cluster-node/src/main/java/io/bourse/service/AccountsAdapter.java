package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import io.bourse.accounts.Accounts;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.schema.AccountsCommandDecoder;
import io.bourse.schema.AccountsReplyEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.QueryAccountsDecoder;
import io.bourse.schema.ResultCode;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** Passes commands and queries about users and custody to {@link Accounts}, and sends the replies. */
final class AccountsAdapter {
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final byte[] NOTHING = {};

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final AccountsReplyEncoder reply = new AccountsReplyEncoder();
    private final Accounts accounts;
    private final EventFrames events;
    private final Egress egress;

    AccountsAdapter(final Accounts accounts, final EventFrames events, final Egress egress) {
        this.accounts = accounts;
        this.events = events;
        this.egress = egress;
    }

    static boolean isOfAccounts(final int templateId) {
        return templateId == AccountsCommandDecoder.TEMPLATE_ID || templateId == QueryAccountsDecoder.TEMPLATE_ID;
    }

    /** Executes the command of a gateway, which gets the result like that of any other. */
    void execute(final CommandHeader header, final DirectBuffer message, final int blockLength) {
        accounts.execute(header, data(message, blockLength));
    }

    /** Executes the command of an operator's tool. It has no sequence number and is never sent again. */
    void executeAndReply(
        final ClientSession session, final CommandHeader header, final DirectBuffer message, final int blockLength) {
        events.begin(header.logPosition);
        final CommandResult result = accounts.execute(header, data(message, blockLength));
        events.end();
        begin(header, result.rejectReason == null ? ResultCode.OK : ResultCode.get(result.rejectReason.code()))
            .subjectId(result.subjectId).count(result.count);
        send(session, NOTHING);
    }

    void find(final ClientSession session, final CommandHeader header, final DirectBuffer message, final int blockLength) {
        final byte[] page = accounts.find(data(message, blockLength), header.timestampNs);
        final boolean isValid = page != null && page.length <= Egress.MAX_LENGTH - HEADER_LENGTH -
            AccountsReplyEncoder.BLOCK_LENGTH - AccountsReplyEncoder.pageHeaderLength();
        begin(header, isValid ? ResultCode.OK : ResultCode.MALFORMED).subjectId(0).count(0);
        send(session, isValid ? page : NOTHING);
    }

    private AccountsReplyEncoder begin(final CommandHeader header, final ResultCode code) {
        return reply.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(header.correlationId).eventSequence(events.eventSequence()).resultCode(code);
    }

    private void send(final ClientSession session, final byte[] page) {
        reply.putPage(page, 0, page.length);
        egress.send(session, buffer, HEADER_LENGTH + reply.encodedLength());
    }

    /** The data after the block; nothing, which is malformed, if the message ends before it. */
    private static byte[] data(final DirectBuffer message, final int blockLength) {
        final int start = HEADER_LENGTH + blockLength + AccountsCommandDecoder.commandHeaderLength();
        final int length = start > message.capacity() ? 0
            : Short.toUnsignedInt(message.getShort(HEADER_LENGTH + blockLength, AccountsCommandDecoder.BYTE_ORDER));
        if (length == 0 || length > message.capacity() - start) {
            return NOTHING;
        }
        final byte[] data = new byte[length];
        message.getBytes(start, data);
        return data;
    }
}
