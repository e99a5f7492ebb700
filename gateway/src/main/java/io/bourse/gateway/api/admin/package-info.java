/** The routes of operators, custodians and feeders, below {@code /api/v1/admin}. */
package io.bourse.gateway.api.admin;
