/** Public responses that are encoded once for all readers. Begin with {@link io.bourse.gateway.transport.cache.ResponseCache}. */
package io.bourse.gateway.transport.cache;
