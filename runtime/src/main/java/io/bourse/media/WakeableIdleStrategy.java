package io.bourse.media;

import org.agrona.concurrent.IdleStrategy;

/** An idle strategy whose sleep another thread can end. */
public interface WakeableIdleStrategy extends IdleStrategy {
    /** Ends the sleep of the agent, or prevents its next one. Any thread may call it. */
    void wake();
}
