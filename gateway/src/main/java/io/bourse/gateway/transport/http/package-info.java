/** The HTTP server. Begin with {@link io.bourse.gateway.transport.http.Router}. */
package io.bourse.gateway.transport.http;
