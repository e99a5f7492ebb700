package io.bourse.deploy;

import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One API key in 64 begins with a dash, and so looks like an option. */
class DashedValuesTest {
    static final List<String> KEYS = List.of("-hoMl4PO0-DotYEEXSWf7A", "-VoMl4PO0-DotYEEXSWf7A", "-aoMl4PO0-DotYEEXSWf7A",
        "--oMl4PO0-DotYEEXSWf7A", "AhoMl4PO0-DotYEEXSWf7A");

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @FieldSource("KEYS")
    void shouldAcceptAnyKeyInTheConfiguration(final String key) throws IOException {
        Files.writeString(temporary.resolve("sources.json"), """
            [{"market": "ETH_USDC-PERP", "source": 1, "url": "http://127.0.0.1:1/", "price": ""}]""");
        final HostFile host = HostFile.read(Files.writeString(HostFile.in(temporary), """
            [all]
            api-key = %s
            api-secret-file = secret
            exchange-url = http://127.0.0.1:1
            [index]
            sources-file = sources.json
            [wallet]
            wallet-dir = wallet
            passphrase-file = passphrase
            """.formatted(key)));
        assertDoesNotThrow(() -> HostRole.INDEX.check(host.arguments(HostRole.INDEX)));
        assertDoesNotThrow(() -> HostRole.WALLET.check(host.arguments(HostRole.WALLET)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--cluster-port-base=9100", "--help", "-h"})
    void shouldRefuseAnOptionInPlaceOfAValue(final String option) {
        final String[] arguments = {"--wallet-dir=wallet", "--passphrase-file=passphrase", "--exchange-url=http://127.0.0.1:1",
            "--api-secret-file=secret", "--api-key", option};
        final String message = assertThrows(IllegalArgumentException.class, () -> HostRole.WALLET.check(arguments)).getMessage();
        assertTrue(message.contains("--api-key") && message.contains(option), message);
    }

    @ParameterizedTest
    @FieldSource("KEYS")
    void shouldRevokeAnyKey(final String key) {
        for (final ParseResult parsed : List.of(remove(key, "--data", "folder"), remove("--data", "folder", key),
            remove("--data=folder", "--", key))) {
            assertEquals(key, parsed.matchedPositionalValue(0, ""));
            assertEquals(Path.of("folder"), parsed.matchedOptionValue("--data", Path.of("")));
            assertFalse(parsed.isUsageHelpRequested() || parsed.isVersionHelpRequested());
        }
    }

    @Test
    void shouldStillReadTheOptionsOfARemoval() {
        assertTrue(remove("-h").isUsageHelpRequested());
        assertThrows(CommandLine.ParameterException.class, () -> remove("alice", "--force"));
    }

    private static ParseResult remove(final String... arguments) {
        return new CommandLine(new Bourse()).parseArgs(Stream.concat(Stream.of("operator", "remove"), Stream.of(arguments))
            .toArray(String[]::new)).subcommand().subcommand();
    }
}
