/** Authentication and permissions. Begin with {@link io.bourse.gateway.identity.Authenticator}. */
package io.bourse.gateway.identity;
