/**
 * {@code ./bourse chaos}, see docs/contribute/fault-injection.md, and code that it shares with the system tests. Begin with
 * {@code ChaosCampaign}.
 */
package io.bourse.system;
