package io.bourse.wallet;

import io.bourse.config.FileSync;
import io.bourse.config.SecretFile;
import io.bourse.wallet.chain.BitcoinChain;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.Problem;
import org.bouncycastle.crypto.generators.SCrypt;
import org.web3j.crypto.MnemonicUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The files of a wallet: {@code chains.json}, the encrypted {@code keys.json}, the records of each network and the passphrases
 * of nodes. Its methods throw {@link IllegalArgumentException} with a message for the operator.
 */
public final class WalletFolder {
    /** The file whose presence makes a wallet start. */
    public static final String CHAINS = "chains.json";

    /** What to do about a network that keeps all coins online. */
    public static final String COLD_ADVICE = "in " + CHAINS + ", give it a cold_address whose key is offline, and each of its " +
        "assets a hot_max; for a trial, set \"unsafe_all_coins_online\": true instead";

    private static final String KEYS = "keys.json";
    private static final int ENTROPY_LENGTH = 32;
    private static final int PASSPHRASE_LENGTH_MIN = 12;
    /** The cost of scrypt: 64 MiB. */
    private static final int COST = 1 << 16;
    private static final int SCRYPT_BLOCK_SIZE = 8;
    private static final int NONCE_LENGTH = 12;
    private static final int TAG_BITS = 128;
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT).enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private final Path path;
    private final String passphrase;
    private String words;

    /** @param passphraseFile has the passphrase in its first line */
    public WalletFolder(final Path path, final Path passphraseFile) {
        this.path = path;
        passphrase = readPassphrase(passphraseFile);
    }

    private static String readPassphrase(final Path file) {
        final String text = SecretFile.readTyped(file);
        if (text.length() < PASSPHRASE_LENGTH_MIN) {
            throw new IllegalArgumentException(
                "the passphrase in " + file + " must have at least " + PASSPHRASE_LENGTH_MIN + " characters");
        }
        return text;
    }

    /** The networks by name. */
    public Map<String, ChainSettings> chains() {
        final Path file = path.resolve(CHAINS);
        try {
            final Map<String, ChainSettings> chains = JSON.readValue(Files.readAllBytes(file), new TypeReference<>() { });
            if (chains == null || chains.isEmpty() || chains.containsValue(null) ||
                !chains.keySet().stream().allMatch(name -> name.matches("[A-Z0-9]{1,16}"))) {
                throw new IllegalArgumentException(file + " needs networks with names of up to 16 capitals and digits");
            }
            // They would have the same addresses, and credit each deposit twice.
            if (chains.values().stream().map(each -> each.chain() + each.addressFormat()).distinct().count() < chains.size()) {
                throw new IllegalArgumentException(file + " has the same chain twice");
            }
            return chains;
        } catch (final JacksonException ex) {
            final String cause = ex instanceof final UnrecognizedPropertyException unknown
                ? "there is no field " + unknown.getPropertyName()
                : ex instanceof ValueInstantiationException ? ex.getCause().getMessage() : ex.getOriginalMessage();
            throw new IllegalArgumentException(file + ", line " + ex.getLocation().getLineNr() + ": " + cause, ex);
        } catch (final IOException ex) {
            throw new IllegalArgumentException("cannot read " + file + ": " + ex, ex);
        }
    }

    /** Refuses a new network that would keep all coins online. One that has run before must go on paying withdrawals. */
    void requireColdAddress(final String network, final ChainSettings settings) {
        if (isNew(network) && settings.keepsAllCoinsOnline() && !settings.unsafeAllCoinsOnline()) {
            throw new IllegalArgumentException(network + " would keep all coins online: " + COLD_ADVICE);
        }
    }

    /** Makes new keys, and returns the 24 words from which they can be restored. */
    public String createKeys() {
        final String created = MnemonicUtils.generateMnemonic(random(ENTROPY_LENGTH));
        restoreKeys(created);
        return created;
    }

    /** Writes the keys of 24 words. It never replaces keys. */
    public void restoreKeys(final String text) {
        final String given = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", " ").strip();
        if (!MnemonicUtils.validateMnemonic(given) || MnemonicUtils.generateEntropy(given).length != ENTROPY_LENGTH) {
            throw new IllegalArgumentException(
                "this is not a recovery phrase: one of its 24 words is missing, misspelt or out of order");
        }
        final Path file = path.resolve(KEYS);
        try {
            final byte[] salt = random(ENTROPY_LENGTH);
            final byte[] nonce = random(NONCE_LENGTH);
            final byte[] content = JSON.writeValueAsBytes(
                new Sealed(salt, nonce, cipher(Cipher.ENCRYPT_MODE, salt, nonce).doFinal(MnemonicUtils.generateEntropy(given))));
            Files.createDirectories(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.write(
                Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
                content, StandardOpenOption.SYNC);
            FileSync.sync(path);
        } catch (final FileAlreadyExistsException ex) {
            throw new IllegalArgumentException(file + " exists, and keys are never replaced", ex);
        } catch (final IOException | GeneralSecurityException ex) {
            throw new IllegalArgumentException("cannot write " + file + ": " + ex, ex);
        }
    }

    synchronized String words() {
        final Path file = path.resolve(KEYS);
        try {
            if (words == null) {
                final Sealed sealed = JSON.readValue(Files.readAllBytes(file), Sealed.class);
                words = MnemonicUtils.generateMnemonic(
                    cipher(Cipher.DECRYPT_MODE, sealed.salt(), sealed.nonce()).doFinal(sealed.entropy()));
            }
            return words;
        } catch (final AEADBadTagException ex) {
            throw new IllegalArgumentException("the passphrase does not open " + file, ex);
        } catch (final IOException | JacksonException | GeneralSecurityException ex) {
            throw new IllegalArgumentException(
                "cannot read " + file + ": make keys with \"bourse wallet init\", or restore them with \"bourse wallet restore\"",
                ex);
        }
    }

    /**
     * Whether a Bitcoin node receives the passphrase of the keys. An earlier release has begun such a network, and the node's
     * wallet opens with nothing else until {@link #encryptNode} changes that.
     */
    public boolean sharesPassphrase(final String network, final ChainSettings settings) {
        return !settings.isEvm() && settings.passphraseFile() == null && !isNew(network) &&
            Files.notExists(nodePassphraseFile(network, settings));
    }

    /**
     * Encrypts the wallet of a Bitcoin node with the network's own passphrase, or changes to that from the one of the keys. It
     * can be repeated after a failure.
     *
     * @return the file with that passphrase
     * @throws Problem if the node fails, or its wallet has another passphrase
     */
    public Path encryptNode(final String network) {
        final ChainSettings settings = chains().get(network);
        if (settings == null || settings.isEvm()) {
            throw new IllegalArgumentException(path.resolve(CHAINS) + " has no network " + network + " of the kind bitcoin");
        }
        if (sharesPassphrase(network, settings)) {
            final String own = derivedPassphrase(network);
            BitcoinChain.encryptWallet(settings, own, Optional.of(passphrase));
            keep(nodePassphraseFile(network, settings), own);
        } else {
            BitcoinChain.encryptWallet(settings, nodePassphrase(network, settings), Optional.empty());
        }
        return nodePassphraseFile(network, settings);
    }

    /** The passphrase that is sent to a Bitcoin node. A new network gets its file here, before it has records. */
    String nodePassphrase(final String network, final ChainSettings settings) {
        if (sharesPassphrase(network, settings)) {
            return passphrase;
        }
        final Path file = nodePassphraseFile(network, settings);
        if (settings.passphraseFile() == null && Files.notExists(file)) {
            keep(file, derivedPassphrase(network));
        }
        final String own = readPassphrase(file);
        if (own.equals(passphrase)) {
            throw new IllegalArgumentException(
                file + " has the passphrase of " + KEYS + ", which the node must not learn: choose another");
        }
        return own;
    }

    Path records(final String network) {
        return path.resolve(network + ".sqlite");
    }

    private boolean isNew(final String network) {
        return Files.notExists(records(network));
    }

    private Path nodePassphraseFile(final String network, final ChainSettings settings) {
        return path.resolve(Objects.requireNonNullElse(settings.passphraseFile(), Path.of(network + ".passphrase")));
    }

    /** It is not random, so that a lost folder does not lock the coins of a node away. It reveals no more than keys.json. */
    private String derivedPassphrase(final String network) {
        return HexFormat.of().formatHex(stretch(("node of " + network).getBytes(StandardCharsets.UTF_8)));
    }

    private void keep(final Path file, final String secret) {
        try {
            SecretFile.createIfAbsent(file, (secret + "\n").getBytes(StandardCharsets.UTF_8));
            FileSync.sync(path);
        } catch (final IOException ex) {
            throw new IllegalArgumentException("cannot write " + file + ": " + ex, ex);
        }
    }

    private byte[] stretch(final byte[] salt) {
        return SCrypt.generate(passphrase.getBytes(StandardCharsets.UTF_8), salt, COST, SCRYPT_BLOCK_SIZE, 1, ENTROPY_LENGTH);
    }

    private Cipher cipher(final int mode, final byte[] salt, final byte[] nonce) throws GeneralSecurityException {
        final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(stretch(salt), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }

    private static byte[] random(final int length) {
        final byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /** The content of the key file. */
    private record Sealed(byte[] salt, byte[] nonce, byte[] entropy) {
    }
}
