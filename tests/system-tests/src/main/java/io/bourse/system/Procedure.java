package io.bourse.system;

import java.util.Locale;

/** The procedures of the manual that a recovery campaign runs. */
enum Procedure {
    BACKUP, VERIFY, REPAIR_STORE, RESTORE, RESTORE_TO_TIME, ROTATE_KEY, REPLACE_MEMBER, REPLACE_HOST, ADD_GATEWAY,
    /** The steps of a rolling upgrade, with the same version. */
    ROLLING_RESTART,
    /** The standby is away until the members have purged the log that it needs. */
    STANDBY_AWAY,
    /** The active site is lost, and becomes the second site afterwards. */
    PROMOTE,
    /** The sites change their parts as planned, which loses nothing. */
    SWITCH_SITES;

    /** Name on the command line, such as {@code rotate-key}. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
