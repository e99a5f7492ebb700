package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** The users who run the exchange. Their usernames have a prefix that no trader can sign up with. */
public final class Operators {
    /** Start of the username of an operator. */
    public static final String PREFIX = "operator:";

    private final Registry registry;
    private final Users users;

    Operators(final Registry registry, final Users users) {
        this.registry = registry;
        this.users = users;
    }

    /** @param username null for the user of keys that belong to no person */
    public record Operator(UUID userId, String username, Users.Role role, boolean hasPassword) {
    }

    /** The id follows from the name, so that an operator who is removed and added again cannot approve a withdrawal twice. */
    public static UUID userId(final String name) {
        return UUID.nameUUIDFromBytes(Row.User.keyOf(PREFIX + name).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Adds an operator, or one who was removed.
     *
     * @return false if the operator exists
     * @throws IllegalArgumentException if the name is not 1 to 48 letters, digits or {@code _.@-}, or the role is USER
     */
    public boolean add(final String name, final Users.Role role, final String password) {
        if (!name.matches("[A-Za-z0-9_.@-]{1,48}")) {
            throw new IllegalArgumentException("the name of an operator must have 1 to 48 letters, digits or _.@-");
        }
        if (role == Users.Role.USER) {
            throw new IllegalArgumentException("the role of an operator must be operator, custodian or viewer");
        }
        if (users.user(userId(name)).isEmpty()) {
            users.create(userId(name), PREFIX + name, password, role);
            return true;
        }
        return registry.executeUnless(
            Refusal.ALREADY_KNOWN, new Command.ReturnOperator(userId(name), users.hash(password), role.name()));
    }

    /** Ends password, sessions, keys and second factor; false for an unknown name. The user stays, for the audit log. */
    public boolean remove(final String name) {
        return registry.executeUnless(Refusal.UNKNOWN_USER, new Command.RemoveOperator(userId(name)));
    }

    /** All operators by name, including removed ones. */
    public List<Operator> list() {
        return registry.list(Row.User.class, Index.OPERATOR.path()).stream()
            .sorted(Comparator.comparing(Row.User::usernameKey, Comparator.nullsLast(Comparator.naturalOrder())))
            .map(row -> new Operator(row.userId(), row.username(), Users.Role.valueOf(row.role()), row.passwordHash() != null))
            .toList();
    }
}
