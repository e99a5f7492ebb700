/**
 * Users and custody as a gateway and an operator's tool see them: these classes hash, encrypt and check secrets, and the cluster
 * holds the facts. Begin with {@link io.bourse.gateway.business.users.Users}.
 */
package io.bourse.gateway.business.users;
