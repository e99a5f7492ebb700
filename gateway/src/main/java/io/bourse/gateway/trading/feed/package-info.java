/** The event feed for reporting jobs, docs/clients/event-feed.md. Begin with {@link io.bourse.gateway.trading.feed.EventFeed}. */
package io.bourse.gateway.trading.feed;
