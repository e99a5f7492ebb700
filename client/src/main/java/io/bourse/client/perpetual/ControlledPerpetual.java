package io.bourse.client.perpetual;

import java.util.List;

/** A perpetual and its controls at the same moment. */
public record ControlledPerpetual(Perpetual market, PerpetualControls controls) {
    /** Its backstop makers, in the order in which they are asked. */
    public List<PerpetualControls.Backstop> backstops() {
        return controls.backstops();
    }
}
