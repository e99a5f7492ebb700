package io.bourse.gateway.api.rest;

import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.RequestError;

import java.util.UUID;

/** Finds users by their id in the API. */
public final class UserLookup {
    private UserLookup() {
    }

    /** Parses a user id; 404 UNKNOWN_USER if the text is not one. */
    public static UUID id(final String text) {
        if (!isUuid(text)) {
            throw unknown();
        }
        return UUID.fromString(text);
    }

    public static boolean isUuid(final String text) {
        return text.matches("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    }

    /** Finds a user with an account; else 404 UNKNOWN_USER. */
    public static Users.User byId(final Users users, final UUID userId) {
        return users.user(userId).filter(user -> user.accountId() > 0).orElseThrow(UserLookup::unknown);
    }

    private static RequestError unknown() {
        return AccountCode.UNKNOWN_USER.error("There is no such user.");
    }
}
