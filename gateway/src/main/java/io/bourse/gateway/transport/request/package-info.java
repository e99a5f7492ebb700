/**
 * The fields of a request, and the error that rejects it.
 * Begin with {@link io.bourse.gateway.transport.request.RequestError}.
 */
package io.bourse.gateway.transport.request;
