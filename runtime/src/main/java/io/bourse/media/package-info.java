/**
 * Use of Aeron's media driver: its settings ({@link io.bourse.media.MediaDriverSettings}), and how agents wait for work
 * ({@link io.bourse.media.AgentGroup}).
 */
package io.bourse.media;
