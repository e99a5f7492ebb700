package io.bourse.client;

import io.bourse.schema.AccountsReplyDecoder;
import io.bourse.schema.ResultCode;

/**
 * The response to a command or query about users and custody. The module {@code accounts} defines both and their responses.
 *
 * @param code          OK, or why it was rejected
 * @param subjectId     of a command
 * @param count         of a command
 * @param eventSequence newest event at that time
 * @param page          of a query; otherwise empty
 */
public record AccountsReply(ResultCode code, long subjectId, int count, long eventSequence, byte[] page) {
    /** Copies a reply of the cluster. */
    public static AccountsReply of(final AccountsReplyDecoder reply) {
        final AccountsReply copy = new AccountsReply(
            reply.resultCode(), reply.subjectId(), reply.count(), reply.eventSequence(), new byte[reply.pageLength()]);
        reply.getPage(copy.page, 0, copy.page.length);
        return copy;
    }
}
