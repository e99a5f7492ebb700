/** Authentication and permissions. Begin with {@link io.bourse.gateway.transport.identity.Authenticator}. */
package io.bourse.gateway.transport.identity;
