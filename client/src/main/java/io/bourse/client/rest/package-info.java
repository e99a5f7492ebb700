/** The client of the REST API that the demo, the command line and all tests use. It needs jackson-databind 3. */
package io.bourse.client.rest;
