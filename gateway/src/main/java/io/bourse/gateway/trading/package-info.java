/**
 * What the protocols share of trading. {@code ClientSessions} connects the packages below for FIX and the binary protocol, and
 * {@code SessionEvents} passes the events of the cluster to them.
 */
package io.bourse.gateway.trading;
