package io.bourse.gateway.transport.identity;

import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticationRequest;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.RegistrationRequest;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.attestation.statement.NoneAttestationStatement;
import com.webauthn4j.data.client.CollectedClientData;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.verifier.exception.MaliciousCounterValueException;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.Passkeys;
import io.bourse.gateway.business.users.Passkeys.Passkey;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestError;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Verifies passkeys as specified by <a href="https://www.w3.org/TR/webauthn-3/">Web Authentication</a>. A challenge carries its
 * expiry time and a message authentication code, so that every gateway can check it and nothing is stored before it is used.
 * All methods except those for options may wait for the cluster.
 */
public final class PasskeyVerifier {
    private static final int CHALLENGE_RANDOM_BYTES = 16;
    /** Subject of challenges for a log-in without a password; others have the id of the user. */
    private static final String ANYBODY = "anybody";

    private final SecureRandom random = new SecureRandom();
    private final Users users;
    private final LongSupplier clockMs;

    /** Creates a verifier with a clock in ms since the epoch. */
    public PasskeyVerifier(final Users users, final LongSupplier clockMs) {
        this.users = users;
        this.clockMs = clockMs;
    }

    /**
     * Response of a browser to a challenge.
     *
     * @param userHandle id of the user as stored by the authenticator; null for none
     */
    public record Assertion(
        byte[] credentialId, byte[] clientData, byte[] authenticatorData, byte[] signature, byte[] userHandle) {
    }

    /** Initialised with the first passkey, so that the start of a gateway does not wait for it. */
    private static final class Library {
        private static final ObjectConverter CONVERTER = new ObjectConverter();
        private static final AttestedCredentialDataConverter CREDENTIALS = new AttestedCredentialDataConverter(CONVERTER);
        private static final WebAuthnManager MANAGER = WebAuthnManager.createNonStrictWebAuthnManager(CONVERTER);
        private static final List<PublicKeyCredentialParameters> ALGORITHMS =
            List.of(COSEAlgorithmIdentifier.ES256, COSEAlgorithmIdentifier.EdDSA, COSEAlgorithmIdentifier.RS256).stream()
                .map(algorithm -> new PublicKeyCredentialParameters(PublicKeyCredentialType.PUBLIC_KEY, algorithm)).toList();
    }

    /** Options for {@code navigator.credentials.create()}, in the JSON form of the specification. */
    public CreationOptions creationOptions(final Users.User user, final List<Passkey> existing) {
        return new CreationOptions(Json.object("name", "Bourse"),
            Json.object("id", base64(handle(user)), "name", user.username(), "displayName", user.username()),
            newChallenge(user.userId().toString()),
            Library.ALGORITHMS.stream().map(each -> Json.object("type", "public-key", "alg", each.getAlg().getValue())).toList(),
            Row.Challenge.LIFE.toMillis(), descriptors(existing),
            Json.object("residentKey", "preferred", "userVerification", "preferred"), "none");
    }

    /** Options for {@code navigator.credentials.get()}, to log in without a password. */
    public LogInOptions logInOptions() {
        return new LogInOptions(newChallenge(ANYBODY), Row.Challenge.LIFE.toMillis(), "required");
    }

    /** Options for {@code navigator.credentials.get()}, to confirm a log-in with one of these passkeys of the user. */
    public Map<String, Object> secondFactorOptions(final Users.User user, final List<Passkey> passkeys) {
        return Json.object("challenge", newChallenge(user.userId().toString()),
            "timeout", Row.Challenge.LIFE.toMillis(), "userVerification", "discouraged",
            "allowCredentials", descriptors(passkeys));
    }

    /**
     * Verifies and stores a new passkey.
     *
     * @param host        Host header of the request; the passkey must have been created by a page of this host
     * @param clientData  client data as JSON
     * @param attestation attestation object
     * @return its identifier for display
     * @throws RequestError if it is invalid, already stored, or one too many
     */
    public UUID create(
        final Users.User user, final String name, final String host, final byte[] clientData, final byte[] attestation) {
        final RegistrationData data =
            verified(() -> Library.MANAGER.parse(new RegistrationRequest(attestation, clientData)));
        final CollectedClientData client = data.getCollectedClientData();
        final String challenge = checkedChallenge(client, user.userId().toString());
        verified(() -> Library.MANAGER.verify(data, new RegistrationParameters(
            server(client, Set.of(new Origin("https://" + host), new Origin("http://" + host))),
            Library.ALGORITHMS, false, true)));
        final var authenticatorData = data.getAttestationObject().getAuthenticatorData();
        final AttestedCredentialData credential = authenticatorData.getAttestedCredentialData();
        final UUID passkeyId = UUID.randomUUID();
        try {
            users.passkeys().add(user.userId(), passkeyId, name, new Passkeys.Credential(
                credential.getCredentialId(), Library.CREDENTIALS.convert(credential), client.getOrigin().toString(),
                authenticatorData.getSignCount()), challenge);
            return passkeyId;
        } catch (final RefusedException refused) {
            throw switch (refused.refusal()) {
                case USED -> challengeExpired();
                case ALREADY_KNOWN -> AccountCode.PASSKEY_KNOWN.error("This passkey is already in use.");
                case TOO_MANY -> AccountCode.TOO_MANY_PASSKEYS.error(
                    "A user can have at most " + Row.Passkey.PER_USER_MAX + " passkeys; remove one first.");
                case null, default -> refused;
            };
        }
    }

    /**
     * Verifies a log-in without a password. The authenticator must have verified its user, by a PIN or biometrics.
     *
     * @param found passkey with the identifier of the assertion
     * @return its owner
     * @throws RequestError 401 if the assertion is not accepted
     */
    public Users.User logIn(final Assertion assertion, final Optional<Passkey> found) {
        final Passkey passkey = found.filter(each -> assertion.userHandle != null).orElseThrow(PasskeyVerifier::wrong);
        verify(assertion, passkey, ANYBODY, true);
        return passkey.user();
    }

    /**
     * Verifies a passkey as the second factor after the password.
     *
     * @throws RequestError 401 if the assertion is not accepted, or if the passkey belongs to another user
     */
    public void confirm(final Assertion assertion, final Users.User user) {
        final Passkey passkey = users.passkeys().find(assertion.credentialId)
            .filter(each -> each.user().userId().equals(user.userId())).orElseThrow(PasskeyVerifier::wrong);
        verify(assertion, passkey, user.userId().toString(), false);
    }

    private void verify(
        final Assertion assertion, final Passkey passkey, final String subject, final boolean isUserVerified) {
        if (assertion.userHandle != null && !Arrays.equals(assertion.userHandle, handle(passkey.user()))) {
            throw wrong();
        }
        final AuthenticationData data = verified(() -> Library.MANAGER.parse(new AuthenticationRequest(
            assertion.credentialId, assertion.userHandle, assertion.authenticatorData, assertion.clientData,
            assertion.signature)));
        final String challenge = checkedChallenge(data.getCollectedClientData(), subject);
        final Passkeys.Credential credential = passkey.credential();
        verified(() -> Library.MANAGER.verify(data, new AuthenticationParameters(
            server(data.getCollectedClientData(), Set.of(new Origin(credential.origin()))),
            new CredentialRecordImpl(new NoneAttestationStatement(), null, null, null, credential.signCount(),
                Library.CREDENTIALS.convert(credential.credentialData()), null, null, null, null),
            null, isUserVerified, true)));
        if (!users.passkeys().use(passkey, data.getAuthenticatorData().getSignCount(), challenge)) {
            throw challengeExpired();
        }
    }

    /** What the library compares with the client data. Its challenge was checked before. */
    private static ServerProperty server(final CollectedClientData client, final Set<Origin> origins) {
        return ServerProperty.builder().origins(origins).rpId(origins.iterator().next().getHost())
            .challenge(client.getChallenge()).build();
    }

    private static <T> T verified(final Supplier<T> step) {
        try {
            return step.get();
        } catch (final MaliciousCounterValueException copied) {
            throw AccessCode.PASSKEY_COPIED.error(
                "The passkey's signature counter is too low, so it may have been cloned. Remove it.");
        } catch (final RuntimeException refused) {
            // The library lets exceptions of its JSON and CBOR parsers pass. All are caused by what the client has sent.
            throw wrong();
        }
    }

    /** Creates a challenge in Base64url: expiry time in ms, random bytes and authentication code, separated by dots. */
    private String newChallenge(final String subject) {
        final byte[] bytes = new byte[CHALLENGE_RANDOM_BYTES];
        random.nextBytes(bytes);
        final String content = clockMs.getAsLong() + Row.Challenge.LIFE.toMillis() + "." + base64(bytes);
        return base64((content + '.' + tag(subject, content)).getBytes(StandardCharsets.US_ASCII));
    }

    private String checkedChallenge(final CollectedClientData client, final String subject) {
        final String challenge = verified(() -> new String(client.getChallenge().getValue(), StandardCharsets.US_ASCII));
        final String content = challenge.substring(0, Math.max(0, challenge.lastIndexOf('.')));
        final boolean isOurs = MessageDigest.isEqual((content + '.' + tag(subject, content)).getBytes(StandardCharsets.US_ASCII),
            challenge.getBytes(StandardCharsets.US_ASCII));
        if (!isOurs || Long.parseLong(content.substring(0, content.indexOf('.'))) < clockMs.getAsLong()) {
            throw challengeExpired();
        }
        return challenge;
    }

    /** The spaces keep it different from every listen key. */
    private String tag(final String subject, final String content) {
        return users.tag("passkey " + subject + ' ' + content);
    }

    private static List<Map<String, Object>> descriptors(final List<Passkey> passkeys) {
        return passkeys.stream().map(passkey ->
            Json.object("type", "public-key", "id", base64(passkey.credential().credentialId()))).toList();
    }

    private static byte[] handle(final Users.User user) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(user.userId().getMostSignificantBits())
            .putLong(user.userId().getLeastSignificantBits()).array();
    }

    private static String base64(final byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static RequestError challengeExpired() {
        return AccessCode.CHALLENGE_EXPIRED.error(
            "The challenge is older than 5 minutes, was used before, or is not for this request; ask for another one.");
    }

    private static RequestError wrong() {
        return AccessCode.WRONG_PASSKEY.error(
            "The passkey is unknown or was removed, or its response is not valid for this page and user.");
    }

    /** PublicKeyCredentialCreationOptions of Web Authentication. */
    @JsonNaming(LowerCamelCaseStrategy.class)
    public record CreationOptions(
        Map<String, Object> rp, Map<String, Object> user, String challenge, List<?> pubKeyCredParams, long timeout,
        List<?> excludeCredentials, Map<String, Object> authenticatorSelection, String attestation) {
    }

    /** PublicKeyCredentialRequestOptions of Web Authentication. */
    @JsonNaming(LowerCamelCaseStrategy.class)
    public record LogInOptions(String challenge, long timeout, String userVerification) {
    }
}
