package io.bourse.node.campaign;

/** What happens to the member that walks into a {@link Trap}. */
enum Fault {
    /** Its consensus module, archive and media driver stand still. */
    PAUSE,
    /** Its process ends without closing anything, and is started again. */
    KILL,
    /** Its packets to the members that the trap names are lost. */
    DROP_OUT,
    /** The packets of those members to it are lost. */
    DROP_IN,
    /** Its packets to those members arrive late. */
    DELAY_OUT,
    /** The packets of those members to it arrive late. */
    DELAY_IN
}
