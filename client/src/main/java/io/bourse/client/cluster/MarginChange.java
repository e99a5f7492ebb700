package io.bourse.client.cluster;

import io.bourse.client.Instrument;
import io.bourse.schema.ChangeMarginEncoder;
import io.bourse.schema.MarginAction;

import java.util.UUID;

/**
 * A change of a futures wallet or of the settings of a position.
 *
 * @param subjectId the asset of a transfer, and otherwise the instrument
 * @param value the amount in minor units, the leverage, or 0 for a margin mode
 * @param id makes a transfer idempotent
 */
public record MarginChange(MarginAction action, int subjectId, long value, UUID id) {
    /** A change in a perpetual, or a transfer of its quote asset with a new id. */
    public static MarginChange in(final Instrument perpetual, final MarginAction action, final long value) {
        return action == MarginAction.TRANSFER ? new MarginChange(action, perpetual.quote().assetId(), value, UUID.randomUUID()) :
            new MarginChange(action, perpetual.instrumentId(), value, new UUID(0, 0));
    }

    /** Writes all fields but the header. */
    public void encode(final ChangeMarginEncoder message) {
        message.idempotencyId().high(id.getMostSignificantBits()).low(id.getLeastSignificantBits());
        message.value(value).subjectId(subjectId).action(action);
    }
}
