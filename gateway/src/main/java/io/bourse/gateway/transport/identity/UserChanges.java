package io.bourse.gateway.transport.identity;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.schema.AccountChangedDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.RowChangedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.RowEvents;
import org.agrona.DirectBuffer;

/** Makes an {@link Authenticator} forget what the event stream shows to have changed, at whichever gateway. */
public final class UserChanges implements ClusterEventListener {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AccountChangedDecoder accountChanged = new AccountChangedDecoder();
    private final RowEvents rows = new RowEvents();
    private final Authenticator authenticator;
    private long lastEventSequence;

    /** Creates the listener. */
    public UserChanges(final Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long eventSequence = EventFrame.eventSequence(buffer, offset);
        if (eventSequence != lastEventSequence + 1) {
            // The stream was lost and joined again.
            rows.reset();
            authenticator.forgetIf(user -> true);
        }
        lastEventSequence = eventSequence;
        final int templateId = EventFrame.templateId(buffer, offset);
        if (templateId == AccountChangedDecoder.TEMPLATE_ID) {
            final long accountId = accountChanged.wrapAndApplyHeader(buffer, offset, header).accountId();
            authenticator.forgetIf(user -> user.accountId() == accountId);
        } else if (templateId == RowChangedDecoder.TEMPLATE_ID) {
            final byte[] row = rows.onEvent(buffer, offset);
            if (row != null) {
                onRow(Codec.decode(row, Row.class));
            }
        }
    }

    private void onRow(final Row row) {
        if (row instanceof final Row.Key key) {
            authenticator.forgetKey(key.apiKey());
        } else if (row instanceof Row.Level) {
            authenticator.forgetIf(user -> true);
        } else if (row instanceof final Row.Verification verified) {
            authenticator.forgetIf(user -> user.masterAccountId() == verified.accountId());
        } else if (row instanceof Row.User || row instanceof Row.Session && rows.isRemoved()) {
            authenticator.forgetUser(row.userId());
        }
    }
}
