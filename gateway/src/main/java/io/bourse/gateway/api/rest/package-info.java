/** The routes and streams of {@code /api/v1} for users. Begin with {@link io.bourse.gateway.api.rest.OrderResource}. */
package io.bourse.gateway.api.rest;
