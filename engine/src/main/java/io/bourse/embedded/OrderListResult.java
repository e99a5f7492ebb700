package io.bourse.embedded;

import java.util.List;

/**
 * What has become of a list of orders.
 *
 * @param orderIds in the order of the list; empty if it was rejected
 * @param first    the result of its first order, with the rejection of any of them
 */
public record OrderListResult(List<Long> orderIds, OrderResult first) {
}
