package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Sub-accounts. Each is a user without a log-in that belongs to a master user. The engine limits their number. */
public final class SubAccounts {
    private final Registry registry;

    SubAccounts(final Registry registry) {
        this.registry = registry;
    }

    /** Whether a text is a valid name. */
    public static boolean isName(final String name) {
        return name.matches("[A-Za-z0-9_-]{1,32}");
    }

    /** The user id of a sub-account. It is derived, so that a repeated request creates no second account. */
    public static UUID userId(final UUID masterUserId, final String name) {
        return UUID.nameUUIDFromBytes((masterUserId + "/" + name).getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a sub-account unless it exists. Refused with NO_MASTER for operators and sub-accounts. */
    public void add(final UUID masterUserId, final String name) {
        registry.execute(new Command.CreateSubAccount(masterUserId, userId(masterUserId, name), name));
    }

    /** Finds a sub-account of a user by name. */
    public Optional<Users.User> find(final UUID masterUserId, final String name) {
        return isName(name) ? registry.owned(Index.SUB_ACCOUNT.path(masterUserId, name)).map(Users::user) : Optional.empty();
    }

    /** The names of a user's sub-accounts, sorted. */
    public List<String> names(final UUID masterUserId) {
        return registry.list(Row.User.class, Index.SUB_ACCOUNT.path(masterUserId)).stream()
            .map(Row.User::subAccountName).sorted().toList();
    }
}
