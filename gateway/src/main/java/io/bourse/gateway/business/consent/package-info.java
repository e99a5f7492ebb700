/** What a sensitive request needs: a second operator (see {@code Consents}), a login, or the user's present credentials. */
package io.bourse.gateway.business.consent;
