package io.bourse.engine;

import java.util.EnumSet;
import java.util.Set;

/** The reasons that an engine without perpetuals gives. The tests of the module derivatives cover the others. */
public final class SpotReasons {
    public static final Set<RejectReason> REJECTS = EnumSet.complementOf(EnumSet.range(RejectReason.INVALID_ORDER_FLAGS,
        RejectReason.MARK_CLAMP_TOO_WIDE));
    public static final Set<CloseReason> CLOSES =
        EnumSet.complementOf(EnumSet.range(CloseReason.REDUCE_ONLY, CloseReason.STALE_INDEX));

    private SpotReasons() {
    }
}
