package io.bourse.deploy.coins;

import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.wallet.WalletFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code ./bourse wallet}. */
@Command(name = "wallet", mixinStandardHelpOptions = true, description =
    "Makes or restores the keys of the wallet (docs/operate/wallet.md).")
public final class WalletCommand implements Callable<Integer> {
    private static final int INPUT_LENGTH_MAX = 4_096;

    private enum Action { INIT, RESTORE }

    @Parameters(paramLabel = "init|restore",
        description = "init creates keys and shows their recovery phrase once. restore reads that phrase from standard input.")
    private Action action;

    @Mixin
    private TargetOption target;

    @Override
    public Integer call() throws IOException {
        try {
            final Optional<HostFile> host = target.host();
            final Path path =
                host.map(file -> file.file(HostRole.WALLET, "wallet-dir")).orElseGet(() -> target.folder().wallet());
            final Path passphrase = host.map(file -> file.file(HostRole.WALLET, "passphrase-file"))
                .orElseGet(() -> new Secrets(target.folder().secrets()).walletPassphraseFile());
            final WalletFolder folder = new WalletFolder(path, passphrase);
            if (action == Action.INIT) {
                System.out.println(folder.createKeys());
                System.err.println("Write this recovery phrase down and keep it offline: whoever has it has the coins.");
            } else {
                System.err.println("Enter the recovery phrase, and then Ctrl-D.");
                folder.restoreKeys(new String(System.in.readNBytes(INPUT_LENGTH_MAX), StandardCharsets.UTF_8));
            }
            System.err.println("The keys are in " + path + ", encrypted with the passphrase in " + passphrase +
                ". Describe the networks in " + path.resolve(WalletFolder.CHAINS) + ".");
            return 0;
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        }
    }
}
