/** The protocols of clients, one in each package below. {@link io.bourse.gateway.api.Api} combines the routes of REST. */
package io.bourse.gateway.api;
