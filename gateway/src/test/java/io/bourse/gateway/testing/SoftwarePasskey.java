package io.bourse.gateway.testing;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/** Simulates a browser and an authenticator. Tests modify the public fields to produce invalid responses. */
public final class SoftwarePasskey {
    public static final int USER_PRESENT = 0x01;
    public static final int USER_VERIFIED = 0x04;
    private static final int HAS_CREDENTIAL = 0x40;

    public String origin;
    public String domain;
    public int flags = USER_PRESENT | USER_VERIFIED;
    public long signCount = 1;
    public byte[] userHandle;
    public byte[] id = new byte[16];
    public KeyPair keys;

    public SoftwarePasskey(final String origin) throws Exception {
        this.origin = origin;
        this.domain = URI.create(origin).getHost();
        new SecureRandom().nextBytes(id);
        this.keys = newKeys();
    }

    public static KeyPair newKeys() throws Exception {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /** Response to creation options, as POST /user/passkeys takes it. */
    public Map<String, String> create(final JsonNode options) throws Exception {
        userHandle = Base64.getUrlDecoder().decode(options.path("user").path("id").asString());
        final ByteArrayOutputStream attestation = new ByteArrayOutputStream();
        attestation.write(hex("a363666d74646e6f6e656761747453746d74a068617574684461746159"));
        final byte[] data = authenticatorData(flags | HAS_CREDENTIAL, credential());
        attestation.write(ByteBuffer.allocate(2).putShort((short) data.length).array());
        attestation.write(data);
        final Map<String, String> response = new LinkedHashMap<>();
        response.put("client_data", base64(clientData("webauthn.create", options)));
        response.put("attestation", base64(attestation.toByteArray()));
        return response;
    }

    /** Response to request options, as POST /session takes it. */
    public Map<String, String> use(final JsonNode options) throws Exception {
        signCount = signCount == 0 ? 0 : signCount + 1;
        return sign(authenticatorData(flags, new byte[0]), clientData("webauthn.get", options));
    }

    /** Signs any data. */
    public Map<String, String> sign(final byte[] authenticatorData, final byte[] clientData) throws Exception {
        final Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(keys.getPrivate());
        signer.update(authenticatorData);
        signer.update(sha256(clientData));
        final Map<String, String> response = new LinkedHashMap<>();
        response.put("credential_id", base64(id));
        response.put("client_data", base64(clientData));
        response.put("authenticator_data", base64(authenticatorData));
        response.put("signature", base64(signer.sign()));
        if (userHandle != null) {
            response.put("user_handle", base64(userHandle));
        }
        return response;
    }

    /** Client data of a ceremony. */
    public byte[] clientData(final String type, final JsonNode options) {
        return ("{\"type\":\"" + type + "\",\"challenge\":\"" + options.path("challenge")
            .asString() + "\",\"origin\":\"" + origin +
            "\",\"crossOrigin\":false}").getBytes(StandardCharsets.UTF_8);
    }

    private byte[] authenticatorData(final int allFlags, final byte[] credential) throws Exception {
        return ByteBuffer.allocate(37 + credential.length).put(sha256(domain.getBytes(StandardCharsets.US_ASCII)))
            .put((byte) allFlags).putInt((int) signCount).put(credential).array();
    }

    /** Model of the authenticator, identifier, and the public key in COSE's form. */
    private byte[] credential() {
        final ECPublicKey key = (ECPublicKey) keys.getPublic();
        return ByteBuffer.allocate(16 + 2 + id.length + 77).put(new byte[16]).putShort((short) id.length).put(id)
            .put(hex("a5010203262001215820")).put(coordinate(key.getW().getAffineX()))
            .put(hex("225820")).put(coordinate(key.getW().getAffineY())).array();
    }

    private static byte[] coordinate(final BigInteger number) {
        final byte[] bytes = number.toByteArray();
        final int length = Math.min(bytes.length, 32);
        final byte[] coordinate = new byte[32];
        System.arraycopy(bytes, bytes.length - length, coordinate, 32 - length, length);
        return coordinate;
    }

    private static byte[] hex(final String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static byte[] sha256(final byte[] bytes) throws Exception {
        return MessageDigest.getInstance("SHA-256").digest(bytes);
    }

    private static String base64(final byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
