package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Passkeys of users, and the challenges that were used. The gateways verify the signatures. Nothing here is a secret. */
public final class Passkeys {
    private final Registry registry;
    private final long delayMs;

    Passkeys(final Registry registry, final long delayMs) {
        this.registry = registry;
        this.delayMs = delayMs;
    }

    /**
     * What is stored when a passkey is created.
     *
     * @param credentialId   identifier chosen by the authenticator
     * @param credentialData attested credential data: identifier and public key
     * @param origin         of the web page that created it
     * @param signCount      value of its signature counter
     */
    public record Credential(byte[] credentialId, byte[] credentialData, String origin, long signCount) {
    }

    /**
     * A passkey of a user.
     *
     * @param passkeyId identifier for display; does not grant access
     * @param used      time of the last log-in with it; null for none
     */
    public record Passkey(UUID passkeyId, Users.User user, String name, Credential credential, Instant created, Instant used) {
    }

    /** The passkeys of a user, newest first. */
    public List<Passkey> list(final Users.User user) {
        return registry.list(Row.Passkey.class, Index.PASSKEY_OF_USER.path(user.userId())).reversed().stream()
            .map(row -> passkey(row, user)).toList();
    }

    /** Finds a passkey by the identifier that its authenticator has chosen. */
    public Optional<Passkey> find(final byte[] credentialId) {
        return registry.owned(Index.PASSKEY.path(credentialId))
            .map(page -> passkey((Row.Passkey) page.rows().getFirst(), Users.user(page)));
    }

    /** Adds a passkey to a user and marks the challenge as used. Refusals: USED, ALREADY_KNOWN, TOO_MANY. */
    public void add(
        final UUID userId, final UUID passkeyId, final String name, final Credential credential, final String challenge) {
        registry.execute(new Command.AddPasskey(userId, passkeyId, name, credential.credentialId, credential.credentialData,
            credential.origin, credential.signCount, challenge, delayMs));
    }

    /**
     * Marks the challenge as used and stores the new value of the signature counter. Returns false if the challenge was
     * used before, or if the stored value is the same or higher, unless the passkey does not count.
     */
    public boolean use(final Passkey passkey, final long signCount, final String challenge) {
        return registry.executeUnless(Refusal.USED,
            new Command.UsePasskey(passkey.credential.credentialId, signCount, challenge));
    }

    /** Removes a passkey; false if the user has no such passkey. */
    public boolean remove(final UUID userId, final UUID passkeyId) {
        return registry.executeUnless(Refusal.UNKNOWN, new Command.RemovePasskey(userId, passkeyId, delayMs));
    }

    private static Passkey passkey(final Row.Passkey row, final Users.User user) {
        return new Passkey(row.passkeyId(), user, row.name(),
            new Credential(row.credentialId(), row.credentialData(), row.origin(), row.signCount()), row.created(), row.used());
    }
}
