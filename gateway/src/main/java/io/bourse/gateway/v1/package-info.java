/** The routes of {@code /api/v1} and its streams. Begin with {@link io.bourse.gateway.v1.Api}. */
package io.bourse.gateway.v1;
