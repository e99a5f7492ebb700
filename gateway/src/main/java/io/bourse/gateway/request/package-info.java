/** The fields of a request, and its refusal. Begin with {@link io.bourse.gateway.request.RequestError}. */
package io.bourse.gateway.request;
