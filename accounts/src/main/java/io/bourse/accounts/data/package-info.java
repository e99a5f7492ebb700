/**
 * What members, gateways and persistence exchange about users and custody. Begin with {@link io.bourse.accounts.data.Row} and
 * {@link io.bourse.accounts.data.Command}.
 */
package io.bourse.accounts.data;
